import { RecentDeletes, type Delete } from './recent-deletes.ts';

/** The counters of Cacheable's tags that have to be raised again. Deleting one would make invalidated entries valid. */
export class Counters {
  readonly #max: number;
  /** Maps each counter to the journal's mark of its failure. */
  readonly #pending = new Map<string, number>();
  readonly #recent: RecentDeletes;

  constructor(max: number) {
    this.#max = max;
    this.#recent = new RecentDeletes(max);
  }

  get size(): number {
    return this.#pending.size;
  }

  isPending(name: string): boolean {
    return this.#pending.has(name);
  }

  pending(): string[] {
    return [...this.#pending.keys()];
  }

  /** Returns `false` if there is no capacity for another counter. */
  failed(name: string, mark: number): boolean {
    if (this.#pending.size >= this.#max && !this.#pending.has(name)) return false;
    this.#pending.set(name, mark);
    return true;
  }

  /** Records the success of a write that started at `mark`. */
  raised(name: string, mark: number, entry: Delete): void {
    if ((this.#pending.get(name) ?? Infinity) <= mark) this.#pending.delete(name);
    this.#recent.add(name, entry);
  }

  discard(name: string): void {
    this.#pending.delete(name);
  }

  requeue(mayBeLost: (entry: Delete) => boolean, mark: number): void {
    for (const name of this.#recent.take(mayBeLost)) this.#pending.set(name, mark);
  }

  copyPendingTo(other: Counters): void {
    for (const name of this.#pending.keys()) other.#pending.set(name, 0);
  }
}
