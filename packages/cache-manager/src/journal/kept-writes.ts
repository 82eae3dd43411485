import { RecentDeletes } from './recent-deletes.ts';

/** The successful writes that a repeated `clear()` or pattern must not delete, because Redis may hold the only copy. */
export class KeptWrites {
  readonly #recent: RecentDeletes;
  /** The latest start of a write that is no longer remembered by name. */
  #evictedMark = 0;

  constructor(max: number) {
    this.#recent = new RecentDeletes(max, (evicted) => {
      for (const [, { start = 0 }] of evicted) this.#evictedMark = Math.max(this.#evictedMark, start);
    });
  }

  add(key: string, start: number): void {
    this.#recent.add(key, { at: 0, number: 0, start });
  }

  /** Whether a write of `key` may have started after `mark`. */
  hasAfter(key: string, mark: number): boolean {
    return Math.max(this.#evictedMark, this.#recent.get(key)?.start ?? 0) > mark;
  }
}
