import type { NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { applyDueHolds } from '../event-loop/due-holds.ts';
import { isPromotionExpected } from '../event-loop/event-loop-lag.ts';
import { advancePollClock, keepPollClockRecent, polledThrough } from '../event-loop/poll-clock.ts';
import { internalsOf, type ResolverInternals } from '../resolver/internals.ts';
import type { Resolver } from '../resolver/types.ts';
import { ReplyCheck, startCutOffTimeout, type ReplyCheckFacts } from './reply-check.ts';

/**
 * For this long after the sockets were last polled, a promotion cannot have happened without the resolver knowing. The
 * leader sentinel publishes its first event `minTimeToPromotionMs` or more before the promotion, and `+selected-slave`
 * `minTickMs` or more before it. The difference is a margin for network latency.
 */
const noticeMs = { usual: 50, duringFailover: 10 } as const;

/** Until this time, no promotion can have happened without the resolver knowing. */
export function knownThrough(): number {
  return polledThrough() + (isPromotionExpected() ? noticeMs.duringFailover : noticeMs.usual);
}

export function replyCheckFacts(resolver: Resolver): ReplyCheckFacts {
  const internals = internalsOf(resolver);
  return { knownThrough, checkReply: (readAt) => internals.safeUntil(readAt) };
}

/** How often a reply that waits for the replicas is checked again. Polled offsets cause no event. */
const recheckMs = 2;

/**
 * Decides whether the reply to a write is safe to deliver: the master ran the write before any replica was promoted. From
 * the first event of a failover, the offsets must also show the write on every replica that could be promoted.
 */
export class ReplyGate {
  readonly #resolver: ResolverInternals;
  readonly #master: NodeAddress;
  readonly #facts: ReplyCheckFacts;
  readonly #onProgress: () => void;
  readonly #check = new ReplyCheck();
  /** When the resolver stopped asking for confirmation; `Infinity` while it does. `undefined` once that is certain. */
  #confirmingUntil: number | undefined;
  #isRecheckScheduled = false;
  #isClosed = false;

  /** `onProgress` is called when {@link passes} should be called again for a reply for which it returned `false`. */
  constructor(resolver: Resolver, master: NodeAddress, onProgress: () => void) {
    this.#resolver = internalsOf(resolver);
    this.#master = master;
    this.#facts = replyCheckFacts(resolver);
    this.#onProgress = onProgress;
  }

  /** Whether a failover is in progress, or has only just ended. */
  get isConfirming(): boolean {
    return this.#confirmingUntil !== undefined;
  }

  /**
   * Whether the next master will have a write whose reply was read at `readAt`. A reply that may follow the promotion
   * passes only if its command `wasSentInTime`, because it may otherwise depend on stale data.
   */
  passes(readAt: number, wasSentInTime: boolean = false): boolean {
    if (!this.#isClosed) this.#updateConfirming();
    if (!this.#precedesPromotion(readAt))
      return this.#isClosed && wasSentInTime && this.#isReplicated(readAt);
    if (this.#confirmingUntil === undefined || readAt < this.#resolver.confirmedThrough(this.#master))
      return true;
    if (!this.#isClosed) this.#scheduleRecheck(readAt);
    return false;
  }

  /** Call this when the master has been replaced. Only replies that have passed, or that the new master has, pass then. */
  close(): void {
    this.#isClosed = true;
  }

  #precedesPromotion(readAt: number): boolean {
    if (this.#check.hasPassed(readAt)) return true;
    if (this.#isClosed) return false;
    applyDueHolds();
    const verdict = this.#check.run(readAt, this.#facts);
    if (verdict === 'needs-poll') advancePollClock(this.#onProgress);
    else keepPollClockRecent(readAt);
    return verdict === 'safe';
  }

  /** Whether offsets prove it, which also decides the replies that were queued behind an unconfirmed one. */
  #isReplicated(readAt: number): boolean {
    const through = this.isConfirming ? this.#resolver.confirmedThrough(this.#master) : -Infinity;
    return readAt < through && through !== Infinity;
  }

  #updateConfirming(): void {
    const until = this.#resolver.confirmUntil();
    if (until !== -Infinity && now() < until) this.#confirmingUntil = Infinity;
    else if (this.#confirmingUntil !== undefined || polledThrough() < until) {
      this.#confirmingUntil = Math.min(this.#confirmingUntil ?? Infinity, now());
      // After a stall, the confirmation can time out before the events that extend it have been read, and even before
      // its first reply. The engine's `updateConfirming()` has the same rule.
      if (polledThrough() >= this.#confirmingUntil) this.#confirmingUntil = undefined;
    }
  }

  #scheduleRecheck(readAt: number): void {
    if (this.#confirmingUntil !== Infinity) return advancePollClock(this.#onProgress);
    startCutOffTimeout(this.#facts, readAt);
    // A long hold ends with a `topology` event.
    const isLongHold = this.#resolver.confirmUntil() === Infinity && !isPromotionExpected();
    if (isLongHold || this.#isRecheckScheduled) return;
    this.#isRecheckScheduled = true;
    after(recheckMs, () => {
      this.#isRecheckScheduled = false;
      this.#onProgress();
    });
  }
}
