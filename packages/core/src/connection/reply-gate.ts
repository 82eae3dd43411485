import { sameAddress, type NodeAddress } from '../address.ts';
import { keepProcessAlive, now } from '../clock.ts';
import { safeUntilOf } from '../cross-copy.ts';
import { applyDueHolds } from '../event-loop/due-holds.ts';
import { isPromotionExpected } from '../event-loop/event-loop-lag.ts';
import { advancePollClock, fullPoll, keepPollClockRecent, polledThrough } from '../event-loop/poll-clock.ts';
import type { Resolver } from '../resolver/types.ts';
import { ReplyCheck, type ReplyCheckFacts } from './reply-check.ts';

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
  return { knownThrough, checkReply: (readAt) => safeUntilOf(resolver, readAt) };
}

/**
 * Decides whether the reply to a write is safe to deliver, which means that the master ran the write before any replica
 * was promoted.
 */
export class ReplyGate {
  readonly #facts: ReplyCheckFacts;
  readonly #onProgress: () => void;
  readonly #check = new ReplyCheck();
  #isClosed = false;

  /** `onProgress` is called when {@link passes} should be called again for a reply for which it returned `false`. */
  constructor(resolver: Resolver, onProgress: () => void) {
    this.#facts = replyCheckFacts(resolver);
    this.#onProgress = onProgress;
  }

  /** Whether a reply that was read at `readAt` was sent before any promotion. */
  passes(readAt: number): boolean {
    if (this.#check.hasPassed(readAt)) return true;
    if (this.#isClosed) return false;
    applyDueHolds();
    const verdict = this.#check.run(readAt, this.#facts);
    if (verdict === 'needs-poll') advancePollClock(this.#onProgress);
    else keepPollClockRecent(readAt);
    return verdict === 'safe';
  }

  /** Call this when the master has been replaced. {@link passes} then returns `false` for all later replies. */
  close(): void {
    this.#isClosed = true;
  }
}

/**
 * For clients that use {@link Resolver.follow}: call this when the reply to a write arrives from `address`, before you pass
 * it on. It resolves to `false` if that master may have been replaced before it ran the write. Treat the write like one
 * that was in flight at a crash then: resend it or reject it.
 *
 * @example
 * const reply = await client.set('key', 'value');
 * if (!(await confirmWrite(resolver, address))) throw new Error('The write may be lost.');
 */
export async function confirmWrite(resolver: Resolver, address: NodeAddress): Promise<boolean> {
  const readAt = now();
  const gate = new ReplyGate(resolver, () => {});
  for (let hasPolled = false; ; hasPolled = true) {
    const { master, phase } = resolver.topology;
    if (!master || !sameAddress(master, address) || phase === 'closed') return false;
    if (gate.passes(readAt)) return true;
    await (hasPolled ? nextTopology(resolver) : fullPoll());
  }
}

function nextTopology(resolver: Resolver): Promise<void> {
  const release = keepProcessAlive();
  return new Promise((resolve) => {
    const unsubscribe = resolver.on('topology', () => {
      unsubscribe();
      release();
      resolve();
    });
  });
}
