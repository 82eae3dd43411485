import { LRUCache } from 'lru-cache';
import { visibleExpiry } from '../layout/keyv-entry.ts';

export interface MemorySettings {
  readonly maxEntries: number;
  readonly maxBytes: number;
  readonly ttlMs: number;
  readonly staleIfErrorMs: number;
}

interface Entry {
  readonly value: string;
  at: number;
  /** An expired copy must be a miss: Keyv would delete its key, which another process may have set again. */
  expiresAt: number;
  /** A copy is not served until its expiry is known. */
  isDecoding: boolean;
}

/**
 * Finds the expiry of an entry in a custom format, as a Unix time in milliseconds. It is `-Infinity` if it cannot be found.
 * `ttlMs` is set if this store writes the entry.
 */
export type HiddenExpiry = (text: string, ttlMs: number | undefined) => number | Promise<number>;

/** The worst case. V8 uses one byte per character for Latin-1 strings. */
const bytesPerCharacter = 2;

/** Keyv checks the expiry a moment after the read, and on another clock. */
const expiryMarginMs = 10;

/** In Redis, a TTL starts when the write runs, which can be seconds later in a failover. */
const maxWriteDelayMs = 10_000;

/** A read from Redis that is in flight. If the key changes in the meantime, the reply is not cached. */
export interface PendingRead {
  readonly key: string;
}

/**
 * The in-process LRU cache in front of Redis. It holds serialized entries, so callers cannot mutate cached values and
 * Keyv can check their expiry.
 */
export class Memory {
  readonly #settings: MemorySettings;
  readonly #entries: LRUCache<string, Entry>;
  readonly #pendingReads = new Map<string, Set<PendingRead>>();
  readonly #hiddenExpiry: HiddenExpiry;

  constructor(settings: MemorySettings, hiddenExpiry: HiddenExpiry = () => Infinity) {
    this.#settings = settings;
    this.#hiddenExpiry = hiddenExpiry;
    this.#entries = new LRUCache({
      max: settings.maxEntries,
      maxSize: settings.maxBytes,
      sizeCalculation: ({ value }, key) => bytesPerCharacter * (key.length + value.length),
    });
  }

  /** Returns the value if it is recent enough to be served without querying Redis. */
  fresh(key: string, now: number): string | undefined {
    return this.#read(key, now, this.#settings.ttlMs);
  }

  /** Returns the value if it is recent enough to be served during an outage. */
  stale(key: string, now: number): string | undefined {
    return this.#read(key, now, this.#settings.ttlMs + this.#settings.staleIfErrorMs);
  }

  /** When the copy of `key` expires, or `Infinity` if there is none. */
  expiresAt(key: string): number {
    return this.#entries.peek(key)?.expiresAt ?? Infinity;
  }

  /** Keyv leaves the expiry out of `value` unless its TTL is a number. */
  written(key: string, value: string, now: number, ttlMs: number = Infinity): void {
    this.#pendingReads.delete(key);
    this.#entries.set(key, this.#createEntry(value, now, ttlMs));
  }

  /** Drops the key unless it has this value, and ignores the reads of it that are in flight. */
  keepOnly(key: string, value: string): void {
    this.#pendingReads.delete(key);
    if (this.#entries.peek(key)?.value !== value) this.#entries.delete(key);
  }

  deleted(key: string): void {
    this.#pendingReads.delete(key);
    this.#entries.delete(key);
  }

  clear(): void {
    this.#pendingReads.clear();
    this.#entries.clear();
  }

  beginRead(key: string): PendingRead {
    const read: PendingRead = { key };
    const others = this.#pendingReads.get(key);
    if (others) others.add(read);
    else this.#pendingReads.set(key, new Set([read]));
    return read;
  }

  /** Caches the result of a read. `undefined` means that the key does not exist. */
  completeRead(read: PendingRead, value: string | undefined, now: number): void {
    const reads = this.#pendingReads.get(read.key);
    if (!reads?.delete(read)) return;
    if (reads.size === 0) this.#pendingReads.delete(read.key);
    if (value === undefined) this.#entries.delete(read.key);
    else this.#entries.set(read.key, this.#entryAfterRead(read.key, value, now));
  }

  /** Ends a read that failed, and keeps the cached value. */
  cancelRead(read: PendingRead): void {
    const reads = this.#pendingReads.get(read.key);
    if (reads?.delete(read) && reads.size === 0) this.#pendingReads.delete(read.key);
  }

  /** If Redis still has a value long after its expiry, another store has set it again. */
  #entryAfterRead(key: string, value: string, now: number): Entry {
    const entry = this.#entries.peek(key);
    const isSameWrite = entry?.value === value && now < entry.expiresAt + maxWriteDelayMs;
    if (!isSameWrite) return this.#createEntry(value, now);
    entry.at = now;
    return entry;
  }

  #createEntry(value: string, now: number, ttlMs?: number): Entry {
    const entry: Entry = { value, at: now, expiresAt: now + (ttlMs ?? Infinity), isDecoding: true };
    const clockOffsetMs = now - Date.now();
    const setExpiry = (expires: number): void => {
      entry.expiresAt = Math.min(entry.expiresAt, expires + clockOffsetMs - expiryMarginMs);
      entry.isDecoding = false;
    };
    const expiry = visibleExpiry(value) ?? this.#hiddenExpiry(value, ttlMs);
    if (typeof expiry === 'number') setExpiry(expiry);
    else expiry.then(setExpiry, () => setExpiry(-Infinity));
    return entry;
  }

  #read(key: string, now: number, maxAgeMs: number): string | undefined {
    const entry = this.#entries.get(key);
    if (!entry || entry.isDecoding) return undefined;
    return now - entry.at < maxAgeMs && now < entry.expiresAt ? entry.value : undefined;
  }
}
