import { InFlightWindow } from '../../adapter/in-flight-window.ts';
import { LatencyTracker } from '../../adapter/latency-tracker.ts';
import { StallGate } from '../../adapter/stall-gate.ts';
import { now } from '../../clock.ts';
import { isPromotionExpected, msSinceLastPoll } from '../../resolver/event-loop-lag.ts';
import type { Exchange } from '../exchange.ts';

/** Commands in flight are kept for a resend, so their size is limited too. */
const maxInFlightBytes = 8 * 1024 * 1024;

/** Two more commands are negligible in a batch of this size. */
const largeBatch = 200;

/** A reply that was read this late suggests a process that stalls. It is remembered for `stallMemoryMs`. */
const stallMs = 50;
const stallMemoryMs = 10_000;

/** Outside a failover, small batches get offsets at most this often. */
const recordIntervalMs = 20;

/** Limits the commands in flight on one connection to what the master answers before a replica can be promoted. */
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
    return inFlightBytes >= maxInFlightBytes ? 0 : this.#window.capacity;
  }

  /** Whether the replies to a batch may well be read only after a promotion, and offsets are then worth their cost. */
  shouldRecordOffsets(commands: number, at: number): boolean {
    if (commands >= largeBatch || isPromotionExpected()) return true;
    if (at - this.#stalledAt >= stallMemoryMs || at - this.#recordedAt < recordIntervalMs) return false;
    this.#recordedAt = at;
    return true;
  }

  /** `blocker` is a command that may block. The engine's own `WAIT` counts as latency, since it must end before a promotion. */
  sent(commands: number, at: number, blocker: Exchange | undefined): void {
    if (!blocker || blocker.onReply) this.#latency.sent(at);
    this.#window.sent(commands, at, blocker !== undefined);
  }

  /** `first` is the exchange that was next in line before this read. */
  received(answered: number, at: number, first: Exchange | undefined): void {
    if (first && at - first.batch.sentAt > stallMs && !first.sent.command.isBlocking) this.#stalledAt = at;
    this.#latency.received(at, msSinceLastPoll);
    this.#window.received(answered, at, msSinceLastPoll);
  }
}
