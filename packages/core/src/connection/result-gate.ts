import { sameAddress, type NodeAddress } from '../address.ts';
import { keepProcessAlive, now } from '../clock.ts';
import { Queue } from '../queue.ts';
import type { Resolver } from '../resolver/types.ts';
import { replyCheckFacts, ReplyGate } from './reply-gate.ts';
import { SendCheck } from './send-check.ts';

/*
 * An old master keeps acknowledging writes that its successor lacks, and those writes are lost. A factory's client and
 * one that calls `confirmWrite()` have no failover stream, so their results are checked instead. A result waits, and so
 * do all results behind it, until it passes the `ReplyGate` or the master is replaced.
 */

interface PendingResult {
  /** From {@link SendCheck.begin}, or `Infinity` if it is unknown when the call was sent. */
  readonly lateAt: number;
  readonly readAt: number;
  readonly decide: (isSafe: boolean) => void;
}

/**
 * Holds back results from one master, in order, until it is known whether the next master will have their writes.
 */
export class ResultGate {
  readonly #resolver: Resolver;
  readonly #isReplaced: () => boolean;
  readonly #replies: ReplyGate;
  readonly #sends: SendCheck;
  readonly #pending = new Queue<PendingResult>();
  /** The config epoch in which the pending results began to wait for a failover. */
  #configEpoch = Infinity;
  #stopListening: (() => void) | undefined;

  constructor(resolver: Resolver, master: NodeAddress, isReplaced: () => boolean) {
    this.#resolver = resolver;
    this.#isReplaced = isReplaced;
    this.#replies = new ReplyGate(resolver, master, () => this.#flush());
    this.#sends = new SendCheck(replyCheckFacts(resolver), isReplaced);
  }

  /** Call this when a call is sent. Returns the `lateAt` for {@link check}. */
  begin(): number {
    return this.#sends.begin();
  }

  /**
   * Call this when a result arrives. `decide` gets `false` if the next master may lack the call's writes, or if the result
   * may be stale.
   */
  check(decide: (isSafe: boolean) => void, lateAt: number = Infinity): void {
    this.#pending.push({ lateAt, readAt: now(), decide });
    this.#flush();
  }

  /** Resolves when all results that have arrived so far are decided. */
  async drained(): Promise<void> {
    if (this.#pending.length === 0) return;
    await new Promise((decide) => this.#pending.push({ lateAt: -Infinity, readAt: -Infinity, decide }));
  }

  #flush(): void {
    const isReplaced = this.#isReplaced();
    if (isReplaced) this.#replies.close();
    // After a stall through two failovers, the same node can be the master again, with the data of another.
    const wasReplaced = !isReplaced && this.#resolver.topology.configEpoch > this.#configEpoch;
    for (let next = this.#pending.peek(); next; next = this.#pending.peek()) {
      const isSafe = !wasReplaced && this.#replies.passes(next.readAt, this.#sends.hasPassed(next.lateAt));
      // The check can start a hold, whose `topology` event has then decided this result.
      if (this.#pending.peek() !== next) continue;
      if (!isSafe && !isReplaced && !wasReplaced) return this.#listen();
      this.#pending.shift();
      next.decide(isSafe);
    }
    // Results that are read later in this hold were also sent before those failovers.
    if (wasReplaced && this.#resolver.topology.phase === 'holding') return;
    this.#configEpoch = Infinity;
    this.#stopListening?.();
    this.#stopListening = undefined;
  }

  #listen(): void {
    if (this.#replies.isConfirming)
      this.#configEpoch = Math.min(this.#configEpoch, this.#resolver.topology.configEpoch);
    if (this.#stopListening) return;
    const releaseProcess = keepProcessAlive();
    const unsubscribe = this.#resolver.on('topology', () => this.#flush());
    this.#stopListening = () => {
      unsubscribe();
      releaseProcess();
    };
  }
}

/**
 * For clients that use {@link Resolver.follow}: call this when the reply to a write arrives from `address`, before you pass
 * it on. It resolves to `false` if that master was replaced, and the new one may lack the write. Treat the write like one
 * that was in flight at a crash then: resend it or reject it. For a read, `false` means that the reply may be stale.
 *
 * @example
 * const reply = await client.set('key', 'value');
 * if (!(await confirmWrite(resolver, address))) throw new Error('The write may be lost.');
 */
export function confirmWrite(resolver: Resolver, address: NodeAddress): Promise<boolean> {
  const isReplaced = (): boolean => {
    const { master, phase } = resolver.topology;
    return !master || !sameAddress(master, address) || phase === 'closed';
  };
  return new Promise((resolve) => new ResultGate(resolver, address, isReplaced).check(resolve));
}
