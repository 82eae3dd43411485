import type { Request } from '../protocol/request.ts';
import { isResp2Subscriber } from '../session/session.ts';
import { mainConnection, type Engine } from '../state.ts';

/** Whether a replica should answer the request. */
export function goesToReplica(engine: Engine, { command, masterOnly, retry }: Request): boolean {
  const { reads, options } = engine;
  if (!reads || masterOnly || retry || (reads.state.kind === 'none' && engine.now < reads.state.retryAt))
    return false;
  if (command.effect !== 'read' && options.replicaCommands?.includes(command.name) !== true) return false;
  const session = mainConnection(engine)?.reader.predict() ?? engine.session;
  const { transaction, watch, mode, settings } = session;
  const isPlain = !transaction && watch === 'none' && mode === 'commands' && !settings.isTracking;
  return isPlain && !isResp2Subscriber(session) && !reads.recentWrites.areRecent;
}

/** Whether the request may run before or after a read on the replica, with the same result for both. */
export function isIndependent({ command: { kind, effect, isBlocking } }: Request): boolean {
  return kind === 'data' && effect !== 'write' && !isBlocking;
}

/** Whether the request may be sent while the master rejects writes. A transaction is not begun, because it may write. */
export function passesWriteHold({ command: { kind, effect }, retry }: Request): boolean {
  if (retry?.reply || kind === 'client') return true;
  return (effect === 'read' || effect === 'none') && kind !== 'multi' && kind !== 'wait';
}
