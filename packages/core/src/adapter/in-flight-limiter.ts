import { deadline, now } from '../clock.ts';
import { isLagging, msSinceLastPoll } from '../resolver/event-loop-lag.ts';
import { MessageCounter } from '../wire/resp/message-counter.ts';
import { LatencyTracker } from './latency-tracker.ts';
import { StallGate } from './stall-gate.ts';
import { isBlockingCommand } from './commands.ts';
import { InFlightWindow } from './in-flight-window.ts';

/** A master that answers nothing for this long is busy, or has been told not to answer. */
const silenceMs = 100;

/**
 * Says how much may leave on one connection: never more than the master answers before a replica can be promoted, and
 * nothing while the process may have unread news of a failover. The client keeps the rest, and the connection is as busy as
 * ever.
 *
 * @example
 * const outlet = new Outlet(() => writeMore());
 * socket.on('data', (chunk) => outlet.received(chunk));
 * // before each write
 * if (outlet.capacity > 0) {
 *   outlet.sent(1);
 *   socket.write(command);
 * } else later.push(command);
 */
export class InFlightLimiter {
  /**
   * A pipeline of no more commands than this is sent whole: when a part of it was answered, the rest cannot go to another
   * master.
   */
  static readonly minPipelineChunk: number = 1000;
  readonly #window = new InFlightWindow();
  readonly #replies = new MessageCounter();
  readonly #times = new LatencyTracker();
  readonly #resume: () => void;
  readonly #news: StallGate;
  /** Set while the client waits for room. */
  #cancelDoubt: (() => void) | undefined;

  /** `resume` is called when there is room again. */
  constructor(resume: () => void) {
    this.#resume = resume;
    this.#news = new StallGate(resume);
  }

  /** How many commands may leave now. */
  get capacity(): number {
    if (this.#news.mustBeRead) return 0;
    const { room } = this.#window;
    if (room === 0 && !this.#cancelDoubt) this.#doubtSoon();
    return room;
  }

  /** How many commands were sent and have no answer. */
  get unanswered(): number {
    return this.#window.unanswered;
  }

  /** Whether all is answered. */
  get isIdle(): boolean {
    return this.unanswered === 0;
  }

  /**
   * Whether the rest of a pipeline whose beginning was sent may follow when traffic is held: it has to be answered before
   * the promotion, and the process may have heard too late of that.
   */
  get canFinishPipeline(): boolean {
    return !isLagging();
  }

  /** How long the slowest of the recent commands took. */
  get slowestMs(): number {
    return this.#times.slowestMs(now());
  }

  /** `isWaiting`: one of them at least waits by intent, as `WAIT` and `BLPOP` do. */
  sent(commands: number, isWaiting?: boolean): void {
    const at = now();
    this.#times.asked(at);
    this.#window.sent(commands, at, isWaiting);
  }

  /** One command, of which `text` is the beginning. */
  sentCommand(text: string): void {
    this.sent(1, isBlockingCommand(text));
  }

  /** To be called before the client reads the chunk, so that the master has work meanwhile. */
  received(chunk: Uint8Array): void {
    this.#replies.read(chunk);
    const at = now();
    this.#times.answered(at, msSinceLastPoll);
    this.#window.received(this.#replies.total, at, msSinceLastPoll);
    if (this.#cancelDoubt && this.#window.room > 0) this.#goOn();
  }

  /** To be called when the connection has ended. */
  close(): void {
    this.#cancelDoubt?.();
  }

  #doubtSoon(): void {
    const { total } = this.#replies;
    this.#cancelDoubt = deadline(silenceMs, () => {
      if (this.#replies.total !== total) return this.#doubtSoon();
      this.#window.suspendLimit();
      this.#goOn();
    });
  }

  #goOn(): void {
    this.#cancelDoubt?.();
    this.#cancelDoubt = undefined;
    this.#resume();
  }
}
