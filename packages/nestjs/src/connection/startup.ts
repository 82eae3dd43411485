import { formatAddress, SwitchmasterError, type Resolver } from '@switchmaster/core';
import { withTimeout } from '../timeout.ts';
import type { ManagedClient } from './managed-client.ts';

/**
 * Resolves when the master is known and the client, if any, is ready.
 *
 * @throws SwitchmasterError With the cause, `timeoutMs` after `startedAt`, or as soon as a password is rejected.
 */
export async function untilReady(
  resolver: Resolver,
  client: ManagedClient | undefined,
  timeoutMs: number,
  startedAt: number = performance.now(),
): Promise<void> {
  const remainingMs = (): number => Math.max(1, Math.ceil(timeoutMs - (performance.now() - startedAt)));
  // Wait for the resolver first, because its errors are more precise. At startup, the sentinels may not know the name
  // yet.
  const signal = AbortSignal.timeout(remainingMs());
  const master = await resolver.master({ signal, waitForName: true }).catch((error: unknown) => {
    const reason = signal.aborted ? resolver.diagnose() : undefined;
    throw reason ? expiredError(reason, timeoutMs) : error;
  });
  if (!client) return;
  const timeoutError = (): Error => {
    const last = client.lastError === undefined ? '' : `: ${messageOf(client.lastError)}`;
    const message = `The client did not connect to the master ${formatAddress(master)} within \`startupTimeoutMs\` (${timeoutMs})${last}`;
    return new SwitchmasterError('TIMED_OUT', message);
  };
  await withTimeout(client.connected, remainingMs(), timeoutError);
}

function expiredError(
  { code, message, cause, permanent }: SwitchmasterError,
  timeoutMs: number,
): SwitchmasterError {
  const expired = `\`startupTimeoutMs\` (${timeoutMs}) expired`;
  // Without a failed connection, the sentinels may be healthy: a busy event loop has not read their replies.
  const isPending = code === 'SENTINELS_UNREACHABLE' && cause === undefined;
  const text = isPending
    ? `${expired} while still connecting to the sentinels. Raise it if the application is busy at startup.`
    : `${message} ${expired}.`;
  return new SwitchmasterError(code, text, { cause, permanent });
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message || error.name : String(error);
}
