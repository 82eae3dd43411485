/** What the reply check needs to know about the event loop and the resolver. */
export interface ReplyCheckFacts {
  /** Until this time, no promotion can have happened without the resolver knowing. */
  knownThrough(): number;
  /**
   * Returns the earliest time of the promotion for which traffic is held, or `Infinity`. The resolver records that a write
   * may be acknowledged at `readAt`, and its `lossless` depends on that, so the result must not be cached.
   */
  checkReply(readAt: number): number;
}

/**
 * - `safe`: no replica can have been promoted before the reply was read.
 * - `needs-poll`: unread sentinel events may show a promotion. Check again after the next I/O poll.
 * - `unsafe`: a promotion may have happened.
 */
export type Verdict = 'safe' | 'needs-poll' | 'unsafe';

/** The reply check of one connection: whether the master ran a write before any replica was promoted. */
export class ReplyCheck {
  #safeThrough = -Infinity;

  /** Whether a reply that was read at `readAt` has already passed. Nothing else passes once the master is replaced. */
  hasPassed(readAt: number): boolean {
    return readAt <= this.#safeThrough;
  }

  run(readAt: number, facts: ReplyCheckFacts): Verdict {
    const knownThrough = facts.knownThrough();
    const safeThrough = Math.min(readAt, knownThrough, facts.checkReply(readAt));
    this.#safeThrough = Math.max(this.#safeThrough, safeThrough);
    if (this.hasPassed(readAt)) return 'safe';
    return readAt > knownThrough ? 'needs-poll' : 'unsafe';
  }
}

/** The facts for checking when a command was sent. That acknowledges nothing, so the resolver must not record the time. */
export function withoutAcknowledging(facts: ReplyCheckFacts): ReplyCheckFacts {
  return { knownThrough: () => facts.knownThrough(), checkReply: () => facts.checkReply(-Infinity) };
}

/**
 * Starts the timeout of a resolver that is cut off from the sentinels, as the check of a reply does. A reply that waits for
 * the replicas may have passed its check before the resolver was cut off.
 */
export function startCutOffTimeout(facts: ReplyCheckFacts, readAt: number): void {
  facts.checkReply(readAt);
}
