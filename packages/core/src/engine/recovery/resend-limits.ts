import { blockedMs, maxResends } from '../../commands/resend-policy.ts';
import { isClosed, type Connection } from '../connection.ts';
import type { Exchange } from '../exchange.ts';
import { argsOf, type Request } from '../protocol/request.ts';
import { controlsServer } from '../side-effects.ts';
import type { Engine } from '../state.ts';

/*
 * A command can end its own connection: it crashes the server, or its reply exceeds `client-output-buffer-limit`. After
 * two lost connections, the commands that were in flight are resent one at a time, so that only that one fails.
 */

const losses = { sentAlone: 2, max: 3 } as const;

/** Whether a command that may have run is resent. If the stream does not continue, the client library decides. */
export function mayRepeat({ options }: Engine, request: Request, continues: boolean): boolean {
  if ((request.retry?.attempts ?? 0) >= maxResends) return false;
  if (!continues) return true;
  const isAllowed =
    options.inFlight === 'resend' &&
    options.isResendable?.(request.command.name, () => argsOf(request).slice(1)) !== false;
  return isAllowed && !controlsServer(request);
}

/** How many connections in a row have broken while the command had no reply, including this one. */
export function lossesOf(
  { request, reply, batch }: Exchange,
  connection: Connection | undefined,
  now: number,
): number {
  if (reply?.isComplete || (request.command.isBlocking && now - batch.sentAt > blockedMs)) return 0;
  const isBroken = connection !== undefined && isClosed(connection) && connection.traffic !== 'moved';
  return (request.retry?.losses ?? 0) + (isBroken ? 1 : 0);
}

export function exceedsLosses(count: number): boolean {
  return count >= losses.max;
}

export function isSentAlone({ retry }: Request): boolean {
  return retry !== undefined && (retry.losses ?? 0) >= losses.sentAlone;
}

/** Whether a command in flight was also in flight when the previous connection broke. */
export function hasRepeatedLoss({ reader }: Connection): boolean {
  return reader.inFlight.toArray().some(({ request }) => (request.retry?.losses ?? 0) > 0);
}
