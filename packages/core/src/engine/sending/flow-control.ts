import { InFlightWindow } from '../../connection/in-flight-window.ts';
import { LatencyTracker } from '../../connection/latency-tracker.ts';
import type { Exchange } from '../exchange.ts';

/** Commands in flight are kept for a resend, so their memory is limited. The proxy has thousands of strict streams. */
const maxInFlightBytes = { strict: 16 * 1024 * 1024, usual: 64 * 1024 * 1024 } as const;
/** The memory of a command in flight, apart from its bytes. */
const overheadBytes = 256;

/** A reply that takes this long while the process is busy shows an event-loop stall. */
const stallMs = 50;

/** Measures one connection, and decides how much is sent on it. */
export class FlowControl {
  readonly #window = new InFlightWindow();
  readonly #latency = new LatencyTracker();
  #stalledAt = -Infinity;

  get inFlight(): number {
    return this.#window.inFlight;
  }

  /** The longest recent round trip, without the time that the process itself was busy. */
  slowestMs(now: number): number {
    return this.#latency.slowestMs(now);
  }

  /**
   * How many commands may be sent now. While a promotion is expected, that is what the master can answer before then. At
   * other times only memory counts, because a limit that depends on latency would cost throughput.
   */
  capacity(inFlightBytes: number, isStrict: boolean, isPromotionExpected: boolean): number {
    const window = this.#window;
    if (inFlightBytes + window.inFlight * overheadBytes >= maxInFlightBytes[isStrict ? 'strict' : 'usual'])
      return 0;
    return isPromotionExpected ? window.capacity : Infinity;
  }

  /** When a stall last kept a reply of this connection unread. */
  get stalledAt(): number {
    return this.#stalledAt;
  }

  /**
   * Records a sent batch. `blocker` is a blocking command in the batch, if any. A client's blocking command is excluded
   * from the latency, but an internal `WAIT` counts, because it must finish before a promotion.
   */
  sent(commands: number, at: number, blocker: Exchange | undefined): void {
    if (!blocker || blocker.onReply) this.#latency.sent(at);
    this.#window.sent(commands, at, blocker !== undefined);
  }

  /** Records received replies. `sentAt` is when the oldest command in flight was sent, unless it blocks. */
  received(answered: number, at: number, sentAt: number | undefined, unreadMs: () => number): void {
    if (sentAt !== undefined && at - sentAt > stallMs && unreadMs() > stallMs / 2) this.#stalledAt = at;
    this.#latency.received(at, unreadMs);
    this.#window.received(answered, at, unreadMs);
  }
}
