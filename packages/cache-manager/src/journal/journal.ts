import { Deleted } from './deleted.ts';

export interface JournalSettings {
  /** How many keys of each kind are kept. */
  readonly maxKeys: number;
  /** How long successful deletes are kept, since replication may have missed them. */
  readonly windowMs: number;
}

/**
 * The keys that must not be read until they are deleted (again): those whose delete failed, those whose write failed,
 * since nobody knows their value, and namespaces that were not cleared. It is bounded: too many deletes become one of
 * the whole namespace, and the oldest of too many writes is forgotten.
 */
export class Journal {
  readonly #settings: JournalSettings;
  /** The failures by key, each with its number. */
  readonly #deletes = new Map<string, number>();
  readonly #writes = new Map<string, number>();
  readonly #clears = new Map<string, number>();
  readonly #replaying = new Set<string>();
  readonly #deleted: Deleted;
  readonly #cleared: Deleted;
  #failures = 0;

  constructor(settings: JournalSettings) {
    this.#settings = settings;
    this.#deleted = new Deleted(settings.maxKeys);
    this.#cleared = new Deleted(settings.maxKeys);
  }

  /** Marks this moment. An operation that began before a failure does not undo that failure. */
  get mark(): number {
    return this.#failures;
  }

  /** How many keys and namespaces are to be deleted again. */
  get size(): number {
    return this.#deletes.size + this.#writes.size + this.#replaying.size + this.#clears.size;
  }

  get hasKeys(): boolean {
    return this.#deletes.size + this.#writes.size > 0;
  }

  /** Whether the value that Redis has under `key` cannot be trusted. */
  fences(key: string): boolean {
    if (this.size === 0) return false;
    if (this.#deletes.has(key) || this.#writes.has(key) || this.#replaying.has(key)) return true;
    for (const prefix of this.#clears.keys()) if (key.startsWith(prefix)) return true;
    return false;
  }

  deleteFailed(key: string, prefix: string): void {
    this.#writes.delete(key);
    this.#deletes.set(key, ++this.#failures);
    if (this.#deletes.size > this.#settings.maxKeys) this.clearFailed(prefix);
  }

  writeFailed(key: string): void {
    if (this.#deletes.has(key)) return;
    this.#writes.set(key, ++this.#failures);
    dropOldest(this.#writes, this.#settings.maxKeys);
  }

  clearFailed(prefix: string): void {
    this.#clears.set(prefix, ++this.#failures);
    for (const keys of [this.#deletes, this.#writes]) {
      for (const key of keys.keys()) if (key.startsWith(prefix)) keys.delete(key);
    }
  }

  /** The write that began at `mark` has succeeded, so `key` has its value. */
  written(key: string, mark: number): void {
    if (this.size > 0) for (const keys of [this.#deletes, this.#writes]) forgive(keys, key, mark);
    this.#deleted.written(key);
    this.#cleared.writtenWithin(key);
  }

  deleted(keys: readonly string[], now: number): void {
    for (const key of keys) {
      this.#deletes.delete(key);
      this.#writes.delete(key);
      this.#deleted.add(key, now);
    }
  }

  /** All keys that the namespace had at `mark` were deleted. */
  cleared(prefix: string, now: number, mark: number): void {
    forgive(this.#clears, prefix, mark);
    this.#cleared.add(prefix, now);
  }

  /**
   * A new master may lack the last deletes, so they are added again: those of the window before `lastAnswerAt`, the
   * last answer of the old master. A name that was written since is left out if the new master has the write
   * (`kept`).
   */
  recall(lastAnswerAt: number, written: 'kept' | 'unsure'): void {
    const from = lastAnswerAt - this.#settings.windowMs;
    const isLost = ({ isRewritten }: { isRewritten: boolean }): boolean =>
      written === 'unsure' || !isRewritten;
    for (const { name } of this.#deleted.takeSince(from).filter(isLost)) {
      if (!this.#writes.has(name)) this.#deletes.set(name, ++this.#failures);
    }
    for (const { name } of this.#cleared.takeSince(from).filter(isLost))
      this.#clears.set(name, ++this.#failures);
  }

  /** Takes up to `count` keys to delete. They stay unreadable until {@link settle}. */
  take(count: number): string[] {
    const keys: string[] = [];
    for (const from of [this.#deletes, this.#writes]) {
      for (const key of from.keys()) {
        if (keys.length === count) break;
        from.delete(key);
        this.#replaying.add(key);
        keys.push(key);
      }
    }
    return keys;
  }

  /** Notes which of the taken keys were deleted. */
  settle(keys: readonly string[], outcome: 'done' | 'failed', now: number): void {
    for (const key of keys) {
      this.#replaying.delete(key);
      if (outcome === 'done') this.#deleted.add(key, now);
      else this.#deletes.set(key, ++this.#failures);
    }
  }

  /** The server refuses to delete these keys. Asking again for ever would keep them unreadable for ever. */
  giveUp(keys: readonly string[]): void {
    for (const key of keys) this.#replaying.delete(key);
  }

  clears(): string[] {
    return [...this.#clears.keys()];
  }
}

/** Removes a failure, unless it came after `mark`. */
function forgive(failures: Map<string, number>, key: string, mark: number): void {
  if ((failures.get(key) ?? 0) <= mark) failures.delete(key);
}

function dropOldest(keys: Map<string, unknown>, max: number): void {
  for (const key of keys.keys()) {
    if (keys.size <= max) return;
    keys.delete(key);
  }
}
