interface Delete {
  readonly at: number;
  isRewritten: boolean;
}

/**
 * Recently deleted keys, and whether each was written again afterwards. Old keys are dropped one whole Map at a time,
 * because a Map slows down when its oldest entries are deleted one by one.
 */
export class RecentDeletes {
  readonly #max: number;
  #current = new Map<string, Delete>();
  #previous = new Map<string, Delete>();

  /** @param max The maximum number of keys that {@link takeSince} returns. */
  constructor(max: number) {
    this.#max = max;
  }

  add(name: string, at: number): void {
    if (this.#current.size === this.#max) {
      this.#previous = this.#current;
      this.#current = new Map();
    }
    // Delete first, so that the key moves to the end of the Map's insertion order.
    this.#current.delete(name);
    this.#current.set(name, { at, isRewritten: false });
  }

  written(name: string): void {
    if (this.#current.size === 0) return;
    const entry = this.#current.get(name) ?? this.#previous.get(name);
    if (entry) entry.isRewritten = true;
  }

  /** Marks every entry that is a prefix of `key` as rewritten. */
  writtenWithin(key: string): void {
    if (this.#current.size === 0) return;
    for (const names of [this.#previous, this.#current]) {
      for (const [name, entry] of names) if (key.startsWith(name)) entry.isRewritten = true;
    }
  }

  /** Removes and returns the newest `max` keys that were deleted at or after `from`. Older keys are dropped. */
  takeSince(from: number, which: 'all' | 'not-rewritten'): string[] {
    const recent = [...this.#all()].slice(-this.#max).filter(([, { at }]) => at >= from);
    const isKept = ([, { isRewritten }]: [string, Delete]): boolean =>
      isRewritten && which === 'not-rewritten';
    this.#current = new Map(recent.filter(isKept));
    this.#previous = new Map();
    return recent.filter((entry) => !isKept(entry)).map(([name]) => name);
  }

  /** Every key once, oldest first. */
  #all(): Map<string, Delete> {
    if (this.#previous.size === 0) return this.#current;
    const older = [...this.#previous].filter(([name]) => !this.#current.has(name));
    return new Map([...older, ...this.#current]);
  }
}
