import { argsOf, type Request } from '../protocol/request.ts';

/**
 * Keeps `WAIT` and `WAITAOF` from confirming a write that may have been lost with an earlier connection. The new master
 * knows nothing of that write, and would confirm it regardless.
 */
export class UnconfirmedWrites {
  /** Whether the client's latest write may have been lost, and no `WAIT` has reported that yet. */
  isLatestLost = false;
  #exist = false;
  /** The commands that were pending when the writes before them were lost. */
  readonly #failedWaits = new WeakSet<Request>();
  /** The writes that were lost while their replies waited behind a resent command. */
  readonly #lostWrites = new WeakSet<Request>();

  /** Records that a write was acknowledged to the client. */
  acknowledged(): void {
    this.#exist = true;
  }

  /** Records the reply to a `WAIT` or `WAITAOF`. It confirms the writes only if it has the requested counts. */
  waited(wait: Request, reply: Buffer): void {
    const counts = [...reply.toString('latin1').matchAll(/:(\d+)/g)].map(([, count]) => Number(count));
    const requested = argsOf(wait).slice(1, -1).map(Number);
    if (counts.some(Boolean) && requested.every((count, at) => (counts[at] ?? 0) >= count))
      this.#exist = false;
  }

  /** Records that acknowledged writes may have been lost. Each queued `WAIT` that would cover one will fail. */
  lost(queued: readonly Request[] = []): void {
    let isLost = this.#exist;
    this.isLatestLost ||= isLost;
    for (const request of queued) {
      const { kind, effect } = request.command;
      if (effect === 'write' && request.retry?.reply) this.#lostWrites.add(request);
      isLost ||= this.#lostWrites.has(request);
      if (kind === 'wait' && isLost) this.#failedWaits.add(request);
    }
  }

  /** To be called for each request that is sent. Returns whether it is a `WAIT` that must fail. */
  sending(request: Request, isInTransaction: boolean = false): boolean {
    if (request.retry) this.isLatestLost ||= this.#lostWrites.has(request);
    if (isInTransaction) return false;
    const { kind, effect } = request.command;
    const mustFail = kind === 'wait' && (this.isLatestLost || this.#failedWaits.has(request));
    if (mustFail) this.#failedWaits.add(request);
    // A resend is not a new write: the client sent it before the loss.
    if (kind === 'wait' || (effect === 'write' && !request.retry)) this.isLatestLost = false;
    return mustFail;
  }
}
