import { KeyFilter } from './key-filter.ts';
import { RecentDeletes } from './recent-deletes.ts';

export interface JournalSettings {
  /** The maximum number of stale keys, and of recent deletes, to remember by name. */
  readonly maxKeys: number;
  /** How long successful deletes are remembered, in case they were not replicated. */
  readonly windowMs: number;
}

/** Stale keys that must be found with `SCAN`: those under `prefix` that match `filter`, or all if there is none. */
export interface StaleRange {
  readonly prefix: string;
  readonly filter?: KeyFilter | undefined;
}

/**
 * Tracks the keys that must be deleted before they can be read again: those of failed deletes and writes, and namespaces
 * whose `clear()` failed. Memory is bounded: beyond `maxKeys`, keys move into a {@link KeyFilter}.
 */
export class Journal {
  readonly #settings: JournalSettings;
  /** Maps a key to the sequence number of its failure. */
  readonly #keys = new Map<string, number>();
  readonly #ranges = new Map<string, StaleRange & { readonly failure: number }>();
  readonly #replaying = new Set<string>();
  readonly #recentDeletes: RecentDeletes;
  readonly #recentClears: RecentDeletes;
  readonly #recentFilters = new Map<string, { readonly filter: KeyFilter; readonly at: number }>();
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

  /** The number of keys and ranges that still have to be deleted. */
  get size(): number {
    return this.#keys.size + this.#replaying.size + this.#ranges.size;
  }

  get hasKeys(): boolean {
    return this.#keys.size > 0;
  }

  /** Whether the value of `key` in Redis may be stale. */
  isInvalid(key: string): boolean {
    if (this.size === 0) return false;
    if (this.#keys.has(key) || this.#replaying.has(key)) return true;
    for (const range of this.#ranges.values()) if (isInRange(key, range)) return true;
    return false;
  }

  /** Records a failed write or delete of `key`, which begins with `prefix`. */
  invalidate(key: string, prefix: string): void {
    this.#keys.set(key, ++this.#failures);
    if (this.#keys.size <= this.#settings.maxKeys) return;
    const filter = this.#ranges.get(prefix)?.filter ?? new KeyFilter();
    for (const name of this.#takeWithin(prefix)) filter.add(name);
    this.#addRange({ prefix, filter });
  }

  clearFailed(prefix: string): void {
    this.#takeWithin(prefix);
    this.#addRange({ prefix });
  }

  /** Records the success of a write that started at `mark`. */
  written(key: string, mark: number): void {
    if (this.hasKeys && (this.#keys.get(key) ?? 0) <= mark) this.#keys.delete(key);
    this.#recentDeletes.written(key);
    this.#recentClears.writtenWithin(key);
  }

  deleted(keys: readonly string[], now: number): void {
    for (const key of keys) {
      this.#keys.delete(key);
      this.#recentDeletes.add(key, now);
    }
  }

  /** Records that a range was deleted by a scan that started at `mark`. */
  cleared({ prefix, filter }: StaleRange, now: number, mark: number): void {
    if ((this.#ranges.get(prefix)?.failure ?? 0) <= mark) this.#ranges.delete(prefix);
    if (filter) this.#recentFilters.set(prefix, { filter, at: now });
    else this.#recentClears.add(prefix, now);
  }

  /**
   * After a failover, queues recent deletes again, because the new master may have missed them. A delete is
   * recent if it succeeded at most `windowMs` before `lastReplyAt`. After a `'lossless'` failover the new
   * master has all acknowledged writes, so keys that were written again after their deletion are skipped. They stay
   * recorded, because the next failover may promote a replica that has neither change.
   */
  requeueRecentDeletes(lastReplyAt: number, failover: 'lossless' | 'maybe-lossy'): void {
    const from = lastReplyAt - this.#settings.windowMs;
    const which = failover === 'lossless' ? 'not-rewritten' : 'all';
    for (const key of this.#recentDeletes.takeSince(from, which)) this.#keys.set(key, ++this.#failures);
    for (const prefix of this.#recentClears.takeSince(from, which)) this.#addRange({ prefix });
    if (failover === 'lossless') return;
    for (const [prefix, { filter, at }] of this.#recentFilters)
      if (at >= from) this.#addRange({ prefix, filter });
    this.#recentFilters.clear();
  }

  /** Takes up to `count` keys to delete. They stay invalid until {@link settle} is called. */
  take(count: number): string[] {
    const keys: string[] = [];
    for (const key of this.#keys.keys()) {
      if (keys.length === count) break;
      this.#keys.delete(key);
      this.#replaying.add(key);
      keys.push(key);
    }
    return keys;
  }

  /** Records whether keys from {@link take} were deleted. */
  settle(keys: readonly string[], outcome: 'done' | 'failed', now: number): void {
    for (const key of keys) {
      this.#replaying.delete(key);
      if (outcome === 'done') this.#recentDeletes.add(key, now);
      else this.#keys.set(key, ++this.#failures);
    }
  }

  /**
   * Drops keys whose deletion the server rejected permanently. Otherwise reads of these keys would miss
   * forever.
   */
  discard(keys: readonly string[]): void {
    for (const key of keys) this.#replaying.delete(key);
  }

  ranges(): StaleRange[] {
    return [...this.#ranges.values()];
  }

  #takeWithin(prefix: string): string[] {
    const keys = [...this.#keys.keys()].filter((key) => key.startsWith(prefix));
    for (const key of keys) this.#keys.delete(key);
    return keys;
  }

  /** Merges the range with an earlier one of the same prefix. */
  #addRange({ prefix, filter }: StaleRange): void {
    const merged = this.#ranges.has(prefix) ? filter && this.#ranges.get(prefix)?.filter : filter;
    if (filter && merged !== filter) merged?.addAll(filter);
    this.#ranges.set(prefix, { prefix, filter: merged, failure: ++this.#failures });
  }
}

function isInRange(key: string, { prefix, filter }: StaleRange): boolean {
  return key.startsWith(prefix) && (filter?.matches(key) ?? true);
}
