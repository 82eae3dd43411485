/* oxlint-disable typescript/no-deprecated -- Implements a deprecated export. */
import { deadline, now } from '../clock.ts';
import { isLagging, isPromotionExpected, msSinceLastPoll } from '../event-loop/event-loop-lag.ts';
import { MessageCounter } from '../wire/resp/message-counter.ts';
import { LatencyTracker } from '../connection/latency-tracker.ts';
import { StallGate } from '../event-loop/stall-gate.ts';
import { waitsByIntent } from './commands.ts';
import { InFlightWindow } from '../connection/in-flight-window.ts';

/** A master that sends no reply for this long is busy, or has replies turned off. */
const silenceMs = 100;

/**
 * Limits what is sent on one connection: no more than the master can finish before a promotion, and nothing right after
 * an event-loop stall. The client queues the rest.
 *
 * @deprecated Use `createFailoverStream()`.
 */
export class Outlet {
  /**
   * A pipeline up to this size is sent whole, because the rest of a partly executed pipeline cannot go to another
   * master.
   */
  static readonly leastPart: number = 1000;
  readonly #window = new InFlightWindow();
  readonly #replies = new MessageCounter();
  readonly #latency = new LatencyTracker();
  readonly #resume: () => void;
  readonly #stallGate: StallGate;
  /** Set while the client waits for capacity. */
  #cancelSilenceTimer: (() => void) | undefined;

  /** `resume` is called when there is capacity again. */
  constructor(resume: () => void) {
    this.#resume = resume;
    this.#stallGate = new StallGate(resume);
  }

  /** How many commands may be sent now. */
  get room(): number {
    if (this.#stallGate.isBlocked) return 0;
    const capacity = this.#capacity;
    if (capacity === 0 && !this.#cancelSilenceTimer) this.#startSilenceTimer();
    return capacity;
  }

  /** How many commands are in flight. */
  get unanswered(): number {
    return this.#window.inFlight;
  }

  /** Whether no command is in flight. */
  get isIdle(): boolean {
    return this.unanswered === 0;
  }

  /**
   * Whether the rest of a partly sent pipeline may follow during a hold. After an event-loop stall, the promotion may
   * be too close.
   */
  get isInTime(): boolean {
    return !isLagging();
  }

  /** The latency of the slowest recent command. */
  get slowestMs(): number {
    return this.#latency.slowestMs(now());
  }

  /** `isBlocking`: at least one of the commands blocks, like `WAIT` or `BLPOP`. */
  sent(commands: number, isBlocking?: boolean): void {
    const at = now();
    this.#latency.sent(at);
    this.#window.sent(commands, at, isBlocking);
  }

  /** Records one command. `text` is the start of its RESP encoding. */
  sentCommand(text: string): void {
    this.sent(1, waitsByIntent(text));
  }

  /** Call this before the client parses the chunk, so that the master gets more commands meanwhile. */
  received(chunk: Uint8Array): void {
    this.#replies.read(chunk);
    const at = now();
    this.#latency.received(at, msSinceLastPoll);
    this.#window.received(this.#replies.total, at, msSinceLastPoll);
    if (this.#cancelSilenceTimer && this.#capacity > 0) this.#resumeSending();
  }

  /** Call this when the connection closes. */
  close(): void {
    this.#cancelSilenceTimer?.();
  }

  /** The limit shrinks when latency rises, so it applies only while a failover is running. */
  get #capacity(): number {
    const { capacity, inFlight } = this.#window;
    return isPromotionExpected() ? capacity : Math.max(capacity, Outlet.leastPart - inFlight);
  }

  #startSilenceTimer(): void {
    const { total } = this.#replies;
    this.#cancelSilenceTimer = deadline(silenceMs, () => {
      if (this.#replies.total !== total) return this.#startSilenceTimer();
      this.#window.suspendLimit();
      this.#resumeSending();
    });
  }

  #resumeSending(): void {
    this.#cancelSilenceTimer?.();
    this.#cancelSilenceTimer = undefined;
    this.#resume();
  }
}
