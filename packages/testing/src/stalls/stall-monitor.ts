import { subscribe, unsubscribe } from 'node:diagnostics_channel';

const intervalMs = 2;

/** Sentinel selects a replica at most one tick of its timer before the promotion, and so before the hold. */
const selectionLeadMs = 100;

const failoverStart = 'tracing:switchmaster:failover:start';
const failoverEnd = 'tracing:switchmaster:failover:asyncEnd';

interface Period {
  readonly from: number;
  to: number;
}

/** Measures the longest event-loop stall of this process, overall or during its resolvers' failovers. */
export class StallMonitor {
  readonly #during: 'test' | 'failover';
  readonly #stalls: Period[] = [];
  /** By the message that identifies a failover on the tracing channel. */
  readonly #failovers = new Map<unknown, Period>();
  readonly #timer = setInterval(() => this.#sample(), intervalMs);
  #last = performance.now();

  constructor(during: 'test' | 'failover' = 'test') {
    // In jsdom, a timer is a number.
    if (typeof this.#timer === 'object') this.#timer.unref();
    this.#during = during;
    if (during === 'test') return;
    subscribe(failoverStart, this.#onStart);
    subscribe(failoverEnd, this.#onEnd);
  }

  /** Stops measuring and returns the longest stall in milliseconds. It may be up to 2 ms too low. */
  stop(): number {
    clearInterval(this.#timer);
    unsubscribe(failoverStart, this.#onStart);
    unsubscribe(failoverEnd, this.#onEnd);
    this.#sample();
    return this.#stalls
      .filter((stall) => this.#counts(stall))
      .reduce((longestMs, { from, to }) => Math.max(longestMs, to - from), 0);
  }

  readonly #onStart = (message: unknown): void => {
    this.#failovers.set(message, { from: performance.now() - selectionLeadMs, to: Infinity });
  };

  readonly #onEnd = (message: unknown): void => {
    const failover = this.#failovers.get(message);
    if (failover) failover.to = performance.now();
  };

  #counts(stall: Period): boolean {
    if (this.#during === 'test') return true;
    return this.#failovers.values().some(({ from, to }) => stall.from < to && stall.to > from);
  }

  #sample(): void {
    const [dueAt, now] = [this.#last + intervalMs, performance.now()];
    if (now - dueAt >= 1) this.#stalls.push({ from: dueAt, to: now });
    this.#last = now;
  }
}
