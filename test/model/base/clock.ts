import TinyQueue from 'tinyqueue';

interface Timer {
  readonly at: number;
  /** Timers for the same moment run in the order in which they were set. */
  readonly order: number;
  readonly run: () => void;
}

/** A simulated clock that advances only when `advance()` is called. */
export class VirtualClock {
  #now = 0;
  #order = 0;
  readonly #timers = new TinyQueue<Timer>([], (a, b) => a.at - b.at || a.order - b.order);

  get now(): number {
    return this.#now;
  }

  get nextAt(): number {
    return this.#timers.peek()?.at ?? Infinity;
  }

  at(time: number, run: () => void): void {
    this.#timers.push({ at: Math.max(time, this.#now), order: (this.#order += 1), run });
  }

  after(delayMs: number, run: () => void): void {
    this.at(this.#now + delayMs, run);
  }

  every(periodMs: number, run: () => void): void {
    this.after(periodMs, () => {
      run();
      this.every(periodMs, run);
    });
  }

  advance(byMs: number): void {
    this.advanceTo(this.#now + byMs);
  }

  advanceTo(until: number): void {
    for (let next = this.#timers.peek(); next && next.at <= until; next = this.#timers.peek()) {
      this.#timers.pop();
      this.#now = next.at;
      next.run();
    }
    this.#now = until;
  }
}
