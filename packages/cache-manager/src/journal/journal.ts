import { isTagState } from '../layout/cacheable-tags.ts';
import { KeyFilter } from './key-filter.ts';
import { RecentDeletes, type Delete } from './recent-deletes.ts';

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
  #recentFilters: (StaleRange & Delete)[] = [];
  #lastDelete: Delete = { at: -Infinity, number: 0 };
  #onDelete: () => void = () => {};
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

  get windowMs(): number {
    return this.#settings.windowMs;
  }

  /** The latest successful delete. */
  get lastDelete(): Delete {
    return this.#lastDelete;
  }

  /** Sets the function that is called after each successful delete. */
  onDelete(listener: () => void): void {
    this.#onDelete = listener;
  }

  /** Whether something happened at most `windowMs` before the master's last reply. */
  isRecent({ at }: { readonly at: number }, lastReplyAt: number): boolean {
    return at >= lastReplyAt - this.#settings.windowMs;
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
    if (!this.hasKeys || (this.#keys.get(key) ?? Infinity) > mark) return;
    // The write has replaced a pending delete. If a failover loses the write, the delete is needed again.
    this.deleted([key], performance.now());
  }

  deleted(keys: readonly string[], now: number): void {
    const entry = this.#nextDelete(now);
    for (const key of keys) {
      this.#keys.delete(key);
      this.#recentDeletes.add(key, entry);
    }
  }

  /** Records that a range was deleted by a scan that started at `mark`. */
  cleared({ prefix, filter }: StaleRange, now: number, mark: number): void {
    if ((this.#ranges.get(prefix)?.failure ?? 0) <= mark) this.#ranges.delete(prefix);
    const entry = this.#nextDelete(now);
    if (!filter) return this.#recentClears.add(prefix, entry);
    this.#recentFilters = this.#recentFilters.filter((scan) => this.isRecent(scan, now));
    this.#recentFilters.push({ prefix, filter, ...entry });
  }

  /**
   * Queues the recent deletes again that a new master may lack: those after the number `proven`. The others stay
   * recorded, because the next failover may promote a replica that does not have them.
   */
  requeueRecentDeletes(lastReplyAt: number, proven: number): void {
    const mayBeLost = (entry: Delete): boolean => entry.number > proven && this.isRecent(entry, lastReplyAt);
    for (const key of this.#recentDeletes.take(mayBeLost)) this.#keys.set(key, ++this.#failures);
    for (const prefix of this.#recentClears.take(mayBeLost)) this.#addRange({ prefix });
    for (const range of this.#recentFilters.filter(mayBeLost)) this.#addRange(range);
    this.#recentFilters = this.#recentFilters.filter((scan) => !mayBeLost(scan));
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
    const entry = outcome === 'done' && keys.length > 0 && this.#nextDelete(now);
    for (const key of keys) {
      this.#replaying.delete(key);
      if (entry) this.#recentDeletes.add(key, entry);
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

  /** Returns a journal with the same pending deletes, and no record of the successful ones. */
  copyPending(): Journal {
    const copy = new Journal(this.#settings);
    for (const key of [...this.#keys.keys(), ...this.#replaying]) copy.#keys.set(key, 0);
    for (const range of this.#ranges.values()) copy.#addRange(range);
    return copy;
  }

  #nextDelete(at: number): Delete {
    this.#lastDelete = { at, number: this.#lastDelete.number + 1 };
    this.#onDelete();
    return this.#lastDelete;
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

/** A filter also matches a few keys that were never added. That must not cost the state of a tag. */
export function isInRange(key: string, { prefix, filter }: StaleRange): boolean {
  return key.startsWith(prefix) && (!filter || (filter.matches(key) && !isTagState(key)));
}
