interface Delete {
  readonly at: number;
  isRewritten: boolean;
}

/**
 * The recently deleted names, and whether each was written again. Old names are dropped a whole Map at a time, since a
 * Map gets slow if its oldest keys are deleted one by one.
 */
export class Deleted {
  readonly #max: number;
  #younger = new Map<string, Delete>();
  #older = new Map<string, Delete>();

  /** @param max How many names {@link takeSince} returns at most. */
  constructor(max: number) {
    this.#max = max;
  }

  add(name: string, at: number): void {
    if (this.#younger.size === this.#max) {
      this.#older = this.#younger;
      this.#younger = new Map();
    }
    // A Map keeps the order in which keys were first set.
    this.#younger.delete(name);
    this.#younger.set(name, { at, isRewritten: false });
  }

  written(name: string): void {
    if (this.#younger.size === 0) return;
    const one = this.#younger.get(name) ?? this.#older.get(name);
    if (one) one.isRewritten = true;
  }

  /** Notes a write for each name that `key` begins with. */
  writtenWithin(key: string): void {
    if (this.#younger.size === 0) return;
    for (const names of [this.#older, this.#younger]) {
      for (const [name, one] of names) if (key.startsWith(name)) one.isRewritten = true;
    }
  }

  /** Returns the names that were deleted at `from` or later, at most the newest `max`. Then forgets all names. */
  takeSince(from: number): { readonly name: string; readonly isRewritten: boolean }[] {
    const all = [...this.#all()].slice(-this.#max);
    this.#younger = new Map();
    this.#older = new Map();
    return all.filter(([, { at }]) => at >= from).map(([name, { isRewritten }]) => ({ name, isRewritten }));
  }

  /** Each name once, the oldest first. */
  #all(): Map<string, Delete> {
    if (this.#older.size === 0) return this.#younger;
    const older = [...this.#older].filter(([name]) => !this.#younger.has(name));
    return new Map([...older, ...this.#younger]);
  }
}
