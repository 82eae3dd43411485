/** When a delete succeeded, and its position among all invalidations of the store. A write counts as one too. */
export interface Delete {
  readonly at: number;
  readonly number: number;
  /** The journal's mark at its start, if the application called it. */
  readonly start?: number | undefined;
  /** The prefix of its namespace, if the application called it for a key. */
  readonly prefix?: string | undefined;
}

export type Evicted = Iterable<readonly [name: string, entry: Delete]>;

/**
 * Recently deleted keys. Old keys are dropped one whole Map at a time, because a Map slows down when its oldest entries
 * are deleted one by one.
 */
export class RecentDeletes {
  readonly #max: number;
  readonly #onEvict: ((evicted: Evicted) => void) | undefined;
  #current = new Map<string, Delete>();
  #previous = new Map<string, Delete>();

  /** @param max The maximum number of keys that {@link take} returns. */
  constructor(max: number, onEvict?: (evicted: Evicted) => void) {
    this.#max = max;
    this.#onEvict = onEvict;
  }

  add(name: string, entry: Delete): void {
    if (this.#current.size === this.#max) {
      this.#onEvict?.(this.#previous);
      this.#previous = this.#current;
      this.#current = new Map();
    }
    // Delete first, so that the key moves to the end of the Map's insertion order.
    this.#current.delete(name);
    this.#current.set(name, entry);
  }

  get(name: string): Delete | undefined {
    return this.#current.get(name) ?? this.#previous.get(name);
  }

  /** Forgets the key, unless its delete started after `mark`. */
  forget(name: string, mark: number): void {
    if ((this.get(name)?.start ?? 0) > mark) return;
    this.#current.delete(name);
    this.#previous.delete(name);
  }

  /** Removes and returns those of the newest `max` keys that match. */
  take(matches: (entry: Delete) => boolean): string[] {
    return this.takeEntries(matches).map(([name]) => name);
  }

  takeEntries(matches: (entry: Delete) => boolean): [name: string, entry: Delete][] {
    const all = [...this.#all()];
    const newest = all.splice(-this.#max);
    this.#onEvict?.(all);
    this.#current = new Map(newest.filter(([, entry]) => !matches(entry)));
    this.#previous = new Map();
    return newest.filter(([, entry]) => matches(entry));
  }

  /** Every key once, oldest first. */
  #all(): Map<string, Delete> {
    if (this.#previous.size === 0) return this.#current;
    const older = [...this.#previous].filter(([name]) => !this.#current.has(name));
    return new Map([...older, ...this.#current]);
  }
}
