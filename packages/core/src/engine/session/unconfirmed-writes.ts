import type { Offsets } from '../exchange.ts';
import { argsOf, type Request } from '../protocol/request.ts';
import type { RequestQueue } from '../sending/request-queue.ts';

/**
 * Keeps `WAIT` and `WAITAOF` from confirming a write that may have been lost with an earlier connection. The new master
 * knows nothing of that write, and would confirm it regardless.
 *
 * A `WAIT` fails if it follows a lost write, and the client sent it before the loss, or sent no other write or `WAIT`
 * since the loss.
 */
export class UnconfirmedWrites {
  /** Whether the next `WAIT` fails. */
  isLatestLost = false;
  /** When the client's latest write was acknowledged. `undefined` if it has none that a failover could lose. */
  acknowledgedAt: number | undefined;
  /** The offsets around that write, if it has any. */
  offsets: Offsets | undefined;
  /** Whether a write was acknowledged since the last `WAIT` that succeeded. */
  #hasUnconfirmed = false;
  /** The `WAIT` commands that fail, also when they are resent. */
  readonly #failedWaits = new WeakSet<Request>();
  /** Lost writes whose replies are queued behind a resent command. They count when their turn comes. */
  readonly #lostWrites = new WeakSet<Request>();

  /** Records that a write was acknowledged to the client. */
  acknowledged(at: number, offsets?: Offsets): void {
    this.offsets = offsets;
    this.acknowledgedAt = at;
    this.#hasUnconfirmed = true;
  }

  /** Records that every replica that could be promoted has the writes so far. */
  replicated(): void {
    this.acknowledgedAt = undefined;
    this.#hasUnconfirmed = false;
  }

  /** Records the reply to a `WAIT` or `WAITAOF`. It confirms the writes only if it has the requested counts, and a replica. */
  waited(wait: Request, reply: Buffer): void {
    const counts = [...reply.toString('latin1').matchAll(/:(\d+)/g)].map(([, count]) => Number(count));
    const requested = argsOf(wait).slice(1, -1).map(Number);
    if (counts.at(-1) && requested.every((count, at) => (counts[at] ?? 0) >= count))
      this.#hasUnconfirmed = false;
  }

  /** Records that acknowledged writes may have been lost. Each queued `WAIT` that would cover one will fail. */
  lost(queued: Pick<RequestQueue, 'forEach'> = []): void {
    let isLost = this.#hasUnconfirmed;
    this.isLatestLost ||= isLost;
    queued.forEach((request) => {
      if (isAnsweredWrite(request)) this.#lostWrites.add(request);
      isLost ||= this.#lostWrites.has(request);
      if (request.command.kind === 'wait' && isLost) this.#failedWaits.add(request);
    });
  }

  /** Whether a `WAIT` behind the queued commands would follow a lost write. */
  hasLost(queued: readonly Request[]): boolean {
    return this.isLatestLost || queued.some((request) => this.#lostWrites.has(request));
  }

  /** Whether this `WAIT` must fail if it is sent now. */
  mustFail(wait: Request): boolean {
    return this.isLatestLost || this.#failedWaits.has(wait);
  }

  /** Records a request that is sent. */
  sent(request: Request, isInTransaction: boolean = false): void {
    if (request.retry) this.isLatestLost ||= this.#lostWrites.has(request);
    if (isInTransaction) return;
    const { kind, effect } = request.command;
    if (kind === 'wait' && this.isLatestLost) this.#failedWaits.add(request);
    // A resend is not a new write: the client sent it before the loss.
    if (kind === 'wait' || (effect === 'write' && !request.retry)) this.isLatestLost = false;
  }
}

/** Whether the request is a write of an earlier connection, whose reply the client is still to receive. */
export function isAnsweredWrite({ command, retry }: Request): boolean {
  return command.effect === 'write' && retry?.reply !== undefined;
}
