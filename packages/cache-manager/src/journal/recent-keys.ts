/**
 * A map that keeps at least its `max` newest keys, and at most twice as many. Old keys are dropped one whole Map at a
 * time, because a Map slows down when its oldest entries are deleted one by one.
 */
export class RecentKeys<Value> {
  readonly #max: number;
  readonly #onEvict: ((key: string, value: Value) => void) | undefined;
  #current = new Map<string, Value>();
  #previous = new Map<string, Value>();

  constructor(max: number, onEvict?: (key: string, value: Value) => void) {
    this.#max = max;
    this.#onEvict = onEvict;
  }

  get(key: string): Value | undefined {
    return this.#current.get(key) ?? this.#previous.get(key);
  }

  set(key: string, value: Value): void {
    this.#current.set(key, value);
    if (this.#current.size < this.#max) return;
    if (this.#onEvict) this.#forEachOlder(this.#onEvict);
    this.#previous = this.#current;
    this.#current = new Map();
  }

  /** Removes the key, and returns its value. */
  take(key: string): Value | undefined {
    if (this.#current.size + this.#previous.size === 0) return undefined;
    const value = this.get(key);
    if (value === undefined) return undefined;
    this.#current.delete(key);
    this.#previous.delete(key);
    return value;
  }

  entries(): [key: string, value: Value][] {
    return [...this.#previous].filter(([key]) => !this.#current.has(key)).concat([...this.#current]);
  }

  /** An iterator would allocate two objects for each key. */
  #forEachOlder(visit: (key: string, value: Value) => void): void {
    this.#previous.forEach((value, key) => {
      if (!this.#current.has(key)) visit(key, value);
    });
  }
}
