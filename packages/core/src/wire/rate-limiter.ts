/** Counts events in one-second windows. */
export class RateLimiter {
  readonly #perSecond: number;
  #since = -Infinity;
  #taken = 0;

  constructor(perSecond: number) {
    this.#perSecond = perSecond;
  }

  /** Counts an event and returns whether it is within the limit. */
  take(atMs: number): boolean {
    if (atMs - this.#since >= 1000) {
      this.#since = atMs;
      this.#taken = 0;
    }
    this.#taken += 1;
    return this.#taken <= this.#perSecond;
  }
}
