import { formatAddress, isSwitchmasterError, SwitchmasterError, type Resolver } from '@switchmaster/core';
import { withTimeout } from '../timeout.ts';
import type { ManagedClient } from './managed-client.ts';

/**
 * Resolves when the master is known and the client, if there is one, can be used.
 * @throws SwitchmasterError That says what is wrong: after `timeoutMs`, or at once where a password is refused.
 */
export async function untilReady(
  resolver: Resolver,
  client: ManagedClient | undefined,
  timeoutMs: number,
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  // The resolver has the best explanation. At a start, the name may be about to be set up.
  const master = await resolver.master({ signal: AbortSignal.timeout(timeoutMs), waitForName: true });
  if (!client) return;
  const timeoutError = (): Error => {
    const last = client.lastError === undefined ? '' : `: ${messageOf(client.lastError)}`;
    const message = `the master is ${formatAddress(master)}, and the client is not ready after ${timeoutMs} ms${last}`;
    return new SwitchmasterError('TIMED_OUT', message);
  };
  await withTimeout(client.connected, Math.max(1, deadline - performance.now()), timeoutError);
}

const lasting: ReadonlySet<string> = new Set([
  'INVALID_OPTION',
  'NAME_UNKNOWN',
  'AUTH_REFUSED',
  'PROTOCOL_ERROR',
]);

/** Whether only a change of the options can end the error. */
export function isLasting(error: unknown): boolean {
  return isSwitchmasterError(error) && lasting.has(error.code);
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message || error.name : String(error);
}
