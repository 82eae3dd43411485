/** When a delete succeeded, and its position among all deletes of the store. */
export interface Delete {
  readonly at: number;
  readonly number: number;
}

/**
 * Recently deleted keys. Old keys are dropped one whole Map at a time, because a Map slows down when its oldest entries
 * are deleted one by one.
 */
export class RecentDeletes {
  readonly #max: number;
  #current = new Map<string, Delete>();
  #previous = new Map<string, Delete>();

  /** @param max The maximum number of keys that {@link take} returns. */
  constructor(max: number) {
    this.#max = max;
  }

  add(name: string, entry: Delete): void {
    if (this.#current.size === this.#max) {
      this.#previous = this.#current;
      this.#current = new Map();
    }
    // Delete first, so that the key moves to the end of the Map's insertion order.
    this.#current.delete(name);
    this.#current.set(name, entry);
  }

  /** Removes and returns those of the newest `max` keys that match. */
  take(matches: (entry: Delete) => boolean): string[] {
    const newest = [...this.#all()].slice(-this.#max);
    this.#current = new Map(newest.filter(([, entry]) => !matches(entry)));
    this.#previous = new Map();
    return newest.filter(([, entry]) => matches(entry)).map(([name]) => name);
  }

  /** Every key once, oldest first. */
  #all(): Map<string, Delete> {
    if (this.#previous.size === 0) return this.#current;
    const older = [...this.#previous].filter(([name]) => !this.#current.has(name));
    return new Map([...older, ...this.#current]);
  }
}
