import { sameAddress, type NodeAddress } from '../address.ts';
import { keepProcessAlive, now } from '../clock.ts';
import { safeUntilBrand } from '../cross-copy.ts';
import { applyDueHolds } from '../resolver/due-holds.ts';
import { isPromotionExpected } from '../resolver/event-loop-lag.ts';
import { advancePollClock, fullPoll, polledThrough } from '../resolver/poll-clock.ts';
import type { Resolver } from '../resolver/types.ts';

/**
 * For how long after the last poll no promotion can have happened unnoticed. A leader publishes its first event at least
 * 104 ms before the promotion, and its choice of a replica at least 52 ms before. The rest is left for network latency.
 */
const noticeMs = { usual: 50, duringFailover: 10 } as const;

/** The poll clock is advanced in the background at this age, so that replies rarely wait for it. */
const refreshAfterMs = 10;

/** Replies from the master that were read before this moment precede any promotion that the resolver knows of. */
export function safeUntil(resolver: Resolver & { [safeUntilBrand]?: () => number }): number {
  return resolver[safeUntilBrand]?.() ?? Infinity;
}

/** Decides which replies of one master acknowledge writes that the next master has too. */
export class ReplyGate {
  readonly #resolver: Resolver;
  readonly #onProgress: () => void;
  #safeThrough = -Infinity;
  #isClosed = false;

  /** `onProgress` is called when a reply that {@link passes} rejected may pass now. */
  constructor(resolver: Resolver, onProgress: () => void) {
    this.#resolver = resolver;
    this.#onProgress = onProgress;
  }

  /** Whether a reply that was read at `readAt` was sent before any promotion. */
  passes(readAt: number): boolean {
    if (readAt <= this.#safeThrough) return true;
    if (this.#isClosed) return false;
    applyDueHolds();
    const polledAt = polledThrough();
    const knownThrough = polledAt + (isPromotionExpected() ? noticeMs.duringFailover : noticeMs.usual);
    this.#safeThrough = Math.max(
      this.#safeThrough,
      Math.min(readAt, knownThrough, safeUntil(this.#resolver)),
    );
    if (readAt > knownThrough) advancePollClock(this.#onProgress);
    else if (readAt - polledAt > refreshAfterMs) advancePollClock();
    return readAt <= this.#safeThrough;
  }

  /** The master has been replaced. No further reply passes. */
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
