import { RecentDeletes } from './recent-deletes.ts';

export interface JournalSettings {
  /** The maximum number of failed deletes, of failed writes and of recent deletes to remember. */
  readonly maxKeys: number;
  /** How long successful deletes are remembered, in case they were not replicated. */
  readonly windowMs: number;
}

/**
 * Tracks the keys that must be deleted before they can be read again: failed deletes, writes with an unknown outcome,
 * and namespaces whose `clear()` failed. Memory is bounded: too many failed deletes become a clear of the namespace,
 * and with too many failed writes the oldest is dropped.
 */
export class Journal {
  readonly #settings: JournalSettings;
  /** `#deletes`, `#writes` and `#clears` map a key or prefix to the sequence number of its failure. */
  readonly #deletes = new Map<string, number>();
  readonly #writes = new Map<string, number>();
  readonly #clears = new Map<string, number>();
  readonly #replaying = new Set<string>();
  readonly #recentDeletes: RecentDeletes;
  readonly #recentClears: RecentDeletes;
  #failures = 0;

  constructor(settings: JournalSettings) {
    this.#settings = settings;
    this.#recentDeletes = new RecentDeletes(settings.maxKeys);
    this.#recentClears = new RecentDeletes(settings.maxKeys);
  }

  /**
   * The sequence number of the latest failure. Read it when an operation starts: if the operation succeeds,
   * it removes only the failures that were recorded up to that point.
   */
  get mark(): number {
    return this.#failures;
  }

  /** The number of keys and namespaces that still have to be deleted. */
  get size(): number {
    return this.#deletes.size + this.#writes.size + this.#replaying.size + this.#clears.size;
  }

  get hasKeys(): boolean {
    return this.#deletes.size + this.#writes.size > 0;
  }

  /** Whether the value of `key` in Redis may be stale. */
  isInvalid(key: string): boolean {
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

  /** Records the success of a write that started at `mark`. */
  written(key: string, mark: number): void {
    if (this.size > 0) for (const keys of [this.#deletes, this.#writes]) clearFailure(keys, key, mark);
    this.#recentDeletes.written(key);
    this.#recentClears.writtenWithin(key);
  }

  deleted(keys: readonly string[], now: number): void {
    for (const key of keys) {
      this.#deletes.delete(key);
      this.#writes.delete(key);
      this.#recentDeletes.add(key, now);
    }
  }

  /** Records the success of a `clear()` that started at `mark`. */
  cleared(prefix: string, now: number, mark: number): void {
    clearFailure(this.#clears, prefix, mark);
    this.#recentClears.add(prefix, now);
  }

  /**
   * After a failover, queues recent deletes again, because the new master may have missed them. A delete is
   * recent if it succeeded at most `windowMs` before `lastReplyAt`. After a `'lossless'` failover the new
   * master has all acknowledged writes, so keys that were written again after their deletion are skipped.
   */
  requeueRecentDeletes(lastReplyAt: number, failover: 'lossless' | 'maybe-lossy'): void {
    const from = lastReplyAt - this.#settings.windowMs;
    const isLost = ({ isRewritten }: { isRewritten: boolean }): boolean =>
      failover === 'maybe-lossy' || !isRewritten;
    for (const { name } of this.#recentDeletes.takeSince(from).filter(isLost)) {
      if (!this.#writes.has(name)) this.#deletes.set(name, ++this.#failures);
    }
    for (const { name } of this.#recentClears.takeSince(from).filter(isLost))
      this.#clears.set(name, ++this.#failures);
  }

  /** Takes up to `count` keys to delete. They stay invalid until {@link settle} is called. */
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

  /** Records whether keys from {@link take} were deleted. */
  settle(keys: readonly string[], outcome: 'done' | 'failed', now: number): void {
    for (const key of keys) {
      this.#replaying.delete(key);
      if (outcome === 'done') this.#recentDeletes.add(key, now);
      else this.#deletes.set(key, ++this.#failures);
    }
  }

  /**
   * Drops keys whose deletion the server rejected permanently. Otherwise reads of these keys would miss
   * forever.
   */
  discard(keys: readonly string[]): void {
    for (const key of keys) this.#replaying.delete(key);
  }

  clears(): string[] {
    return [...this.#clears.keys()];
  }
}

/** Removes a failure, unless it happened after `mark`. */
function clearFailure(failures: Map<string, number>, key: string, mark: number): void {
  if ((failures.get(key) ?? 0) <= mark) failures.delete(key);
}

function dropOldest(keys: Map<string, unknown>, max: number): void {
  for (const key of keys.keys()) {
    if (keys.size <= max) return;
    keys.delete(key);
  }
}
