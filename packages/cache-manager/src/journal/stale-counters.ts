/** The counters of Cacheable's tags that have to be raised again. Deleting one would make invalidated entries valid. */
export class StaleCounters {
  readonly #max: number;
  /** Maps each counter to the `sequence` from which a call replaces its failure. */
  readonly #counters = new Map<string, number>();

  constructor(max: number) {
    this.#max = max;
  }

  get size(): number {
    return this.#counters.size;
  }

  has(name: string): boolean {
    return this.#counters.has(name);
  }

  names(): string[] {
    return [...this.#counters.keys()];
  }

  hasCapacityFor(name: string): boolean {
    return this.#counters.size < this.#max || this.#counters.has(name);
  }

  add(name: string, sequence: number): void {
    this.#counters.set(name, sequence);
  }

  /** Records the success of the call at `sequence`. */
  remove(name: string, sequence: number): void {
    if ((this.#counters.get(name) ?? Infinity) <= sequence) this.#counters.delete(name);
  }
}
