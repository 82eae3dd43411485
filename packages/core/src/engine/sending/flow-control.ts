import { InFlightWindow } from '../../connection/in-flight-window.ts';
import { LatencyTracker } from '../../connection/latency-tracker.ts';
import { StallGate } from '../../connection/stall-gate.ts';
import { now } from '../../clock.ts';
import { isPromotionExpected, msSinceLastPoll } from '../../resolver/event-loop-lag.ts';
import type { Exchange } from '../exchange.ts';

/** Commands in flight are kept for a resend, so their memory is limited. */
const maxInFlightBytes = 64 * 1024 * 1024;
/** The memory of a command in flight, apart from its bytes. */
const overheadBytes = 256;

/** The offsets around a batch cannot tell which of its commands a new master has, so batches are kept small. */
const maxBatchCommands = 1000;

/** From this batch size on, the cost of two extra `INFO` commands is negligible. */
const largeBatch = 200;

/** A reply that takes longer than this suggests an event-loop stall. Offsets are then recorded for `stallMemoryMs`. */
const stallMs = 50;
const stallMemoryMs = 10_000;

/** Outside a failover, the minimum interval between offset queries for small batches. */
const recordIntervalMs = 20;

/**
 * Limits the commands in flight on one connection while a failover is running, so that the master can answer all of
 * them before a replica is promoted.
 */
export class FlowControl {
  readonly #window = new InFlightWindow();
  readonly #latency = new LatencyTracker();
  readonly #stallGate: StallGate;
  #stalledAt = -Infinity;
  #recordedAt = -Infinity;

  /** `resume` is called when sending may continue after an event-loop stall. */
  constructor(resume: () => void) {
    this.#stallGate = new StallGate(resume);
  }

  /** The longest recent round trip, without the time that the process itself was busy. */
  get slowestMs(): number {
    return this.#latency.slowestMs(now());
  }

  /** How many commands may be sent now. Replies cannot be counted in passthrough mode. */
  capacity({ inFlightBytes }: { readonly inFlightBytes: number }, isPassthrough: boolean): number {
    if (this.#stallGate.isBlocked) return 0;
    if (isPassthrough) return largeBatch;
    if (inFlightBytes + this.#window.inFlight * overheadBytes >= maxInFlightBytes) return 0;
    return isPromotionExpected() ? this.#window.capacity : maxBatchCommands;
  }

  /**
   * Whether to query replication offsets around a batch. This is worth the cost only if the replies might be read after
   * a promotion.
   */
  shouldRecordOffsets(commands: number, at: number): boolean {
    if (commands >= largeBatch || isPromotionExpected()) return true;
    if (at - this.#stalledAt >= stallMemoryMs || at - this.#recordedAt < recordIntervalMs) return false;
    this.#recordedAt = at;
    return true;
  }

  /**
   * Records a sent batch. `blocker` is a blocking command in the batch, if any. A client's blocking command is excluded
   * from the latency, but an internal `WAIT` counts, because it must finish before a promotion.
   */
  sent(commands: number, at: number, blocker: Exchange | undefined): void {
    if (!blocker || blocker.onReply) this.#latency.sent(at);
    this.#window.sent(commands, at, blocker !== undefined);
  }

  /** Records received replies. `first` is the exchange that was the oldest in flight before this socket read. */
  received(answered: number, at: number, first: Exchange | undefined): void {
    if (first && at - first.batch.sentAt > stallMs && !first.sent.command.isBlocking) this.#stalledAt = at;
    this.#latency.received(at, msSinceLastPoll);
    this.#window.received(answered, at, msSinceLastPoll);
  }
}
