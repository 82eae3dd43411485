import type { Exchange } from './exchange.ts';
import { argsOf, type Request } from './protocol/request.ts';

/*
 * What happens to a client's commands after it has ended its side of the stream. The client may have exited, so they
 * must not run much later, or take an item that nobody receives.
 */

/** How long queued commands wait for a server. */
export const endTimeoutMs = 500;

const roundTripMarginMs = 25;

/** Whether the queued commands may wait for a server. */
export function mayWaitAfterEnd(queued: readonly Request[]): boolean {
  return queued.length > 0 && !queued.some(({ command }) => command.isBlocking && command.effect === 'write');
}

/**
 * Returns when to half-close the server connection, which cancels the command that is blocked on it. That also cancels
 * the `WAIT` of a durable write, so such a command first gets the time to return an item at once.
 */
export function cancelBlockedAt({ sent, durable, batch }: Exchange, slowestMs: number): number {
  const endsByItself = sent.command.kind === 'wait' && argsOf(sent).at(-1) !== '0';
  if (endsByItself) return Infinity;
  return durable ? batch.sentAt + roundTripMarginMs + 2 * slowestMs : -Infinity;
}
