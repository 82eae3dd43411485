import { isSwitchmasterError } from '../../errors.ts';
import { isDialing, type Connection, type Dial } from '../connection.ts';
import { close, closeConnection, dial } from '../effects.ts';
import { beginRestore } from '../session/restore.ts';
import type { Engine } from '../state.ts';
import { rejectQueued } from '../waiting.ts';

export const retryMs = 100;

/** Opens a main connection. Unless `mayFail` is set, the attempt waits for a master in spite of the option `failFast`. */
export function connect(
  e: Engine,
  { mayFail, ...others }: { readonly mayFail: boolean } & Partial<Dial>,
): Connection {
  const { role, connectTimeoutMs } = e.options;
  const failFast = mayFail && e.options.failFast === true;
  return dial(e, {
    role,
    failFast,
    timeoutMs: failFast || !e.lastReady ? connectTimeoutMs : undefined,
    ...others,
  });
}

export function stepConnecting(e: Engine, next: Connection): void {
  if (isDialing(next)) return;
  if (next.peer) return void (e.state = { kind: 'restoring', restore: beginRestore(e, next, 'session') });
  const error = next.error ?? new Error('The connection attempt failed.');
  if (isFinal(e, next, error)) return close(e, error);
  rejectQueued(e, error);
  if (e.state.kind === 'closed') return;
  closeConnection(e, next);
  e.state = { kind: 'connecting', next: dial(e, { ...next.dial, delayMs: retryMs }) };
}

function isFinal({ options, lastReady }: Engine, { status }: Connection, error: Error): boolean {
  if (isSwitchmasterError(error) && error.code === 'CLOSED') return true;
  if (status === 'aborted') return false;
  return !options.reconnect || (!lastReady && options.connectTimeoutMs !== undefined);
}
