import { LRUCache } from 'lru-cache';

export interface MemorySettings {
  readonly maxEntries: number;
  readonly maxBytes: number;
  readonly ttlMs: number;
  readonly staleIfErrorMs: number;
}

interface Entry {
  readonly value: string;
  readonly at: number;
  /** An expired copy must be a miss: Keyv would delete its key, which another process may have set again. */
  readonly expiresAt: number;
}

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

  constructor(settings: MemorySettings) {
    this.#settings = settings;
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

  /** Keyv leaves the expiry out of `value` unless its TTL is a number. */
  written(key: string, value: string, now: number, ttlMs: number = Infinity): void {
    this.#pendingReads.delete(key);
    this.#entries.set(key, { value, at: now, expiresAt: now + Math.min(ttlMs, remainingMs(value)) });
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
    else this.#entries.set(read.key, { value, at: now, expiresAt: this.#expiryOf(read.key, value, now) });
  }

  /** Ends a read that failed, and keeps the cached value. */
  cancelRead(read: PendingRead): void {
    const reads = this.#pendingReads.get(read.key);
    if (reads?.delete(read) && reads.size === 0) this.#pendingReads.delete(read.key);
  }

  /** If Redis still has a value long after its expiry, another store has set it again. */
  #expiryOf(key: string, value: string, now: number): number {
    const entry = this.#entries.peek(key);
    const isSameWrite = entry?.value === value && now < entry.expiresAt + maxWriteDelayMs;
    return isSameWrite ? entry.expiresAt : now + remainingMs(value);
  }

  #read(key: string, now: number, maxAgeMs: number): string | undefined {
    const entry = this.#entries.get(key);
    return entry && now - entry.at < maxAgeMs && now < entry.expiresAt ? entry.value : undefined;
  }
}

/** How long a serialized Keyv entry may still be served. Its expiry time is its last field. */
function remainingMs(text: string): number {
  const [, expires] = /"expires":([\d.]+)\}$/.exec(text.slice(-40)) ?? [];
  return expires === undefined ? Infinity : Number(expires) - Date.now() - expiryMarginMs;
}
