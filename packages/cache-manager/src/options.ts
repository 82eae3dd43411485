import type { Deployment, Resolver } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import type { BreakerSettings } from './breaker/breaker.ts';
import type { CacheClient } from './redis/client.ts';
import type { JournalSettings } from './journal/journal.ts';
import { checkNamespace } from './layout/keys.ts';
import { layouts, type LayoutName } from './layout/layout.ts';
import type { MemorySettings } from './memory.ts';

/** When the store stops sending operations, and when it tries again. */
export interface BreakerOptions {
  /** How many operations in a row must fail. News of the resolver opens the breaker at once. Default 3. */
  readonly failures?: number | undefined;
  /**
   * The pause before the first attempt to recover, in milliseconds. It doubles with each failed attempt. News of the
   * resolver or of the client ends it. Default 500.
   */
  readonly retryMs?: number | undefined;
  /** The longest pause between two attempts, in milliseconds. Default 5000. */
  readonly maxRetryMs?: number | undefined;
}

/** What the store remembers of deletes, so that no deleted value comes back. */
export interface JournalOptions {
  /**
   * How many keys are remembered whose delete failed, and as many whose write failed. With more deletes, the whole
   * namespace is cleared in their place. Default 10000.
   */
  readonly maxKeys?: number | undefined;
  /**
   * Successful deletes of this time before a failover, in milliseconds, are repeated at the new master, which may
   * lack them. Default 10000.
   */
  readonly windowMs?: number | undefined;
}

/** The first level, in the memory of this process. */
export interface MemoryOptions {
  /** How many values are kept; the least recently used leaves first. Default 1000. */
  readonly maxEntries?: number | undefined;
  /** How much memory they may take, in bytes, at two for each character. Default 33554432, which is 32 MiB. */
  readonly maxBytes?: number | undefined;
  /**
   * How long a value is served without asking Redis, in milliseconds. Writes of other processes are seen that late.
   * Default 5000.
   */
  readonly ttlMs?: number | undefined;
  /**
   * How much longer a value is served while Redis does not answer, in milliseconds, within its own ttl. Default
   * 60000.
   */
  readonly staleIfErrorMs?: number | undefined;
}

/** Options of {@link createStore}. `resolver`, `client` or both are needed. */
export interface StoreOptions {
  /**
   * A resolver, or the options of one, which is closed with the store. Without `client`, the store makes a client of
   * its own, with `@switchmaster/node-redis` or else `@switchmaster/ioredis`. With `client`, the resolver tells the
   * store of failovers before the client notices them.
   */
  readonly resolver?: Resolver | Deployment | undefined;
  /** A client of ioredis, iovalkey or node-redis. It stays yours: the store does not close it. */
  readonly client?: CacheClient | undefined;
  /** Stands before each key, followed by `::`. `clear()` deletes nothing else. Default `'cache'`. */
  readonly namespace?: string | undefined;
  /**
   * How keys and values look in Redis: for a cache that another library has filled, or goes on to use.
   *
   * - `'keyv'`: `namespace::key`, and values as Keyv writes them, which is what `@keyv/redis` does with a namespace.
   * - `'no-namespace'`: the same without `namespace::`, as `createKeyv(url)` and `new KeyvRedis(url)` in Nest do.
   *   `clear()` then deletes all texts whose key has no `::` in it.
   * - `'json'`: keys as they are and values as plain JSON, as `cache-manager-redis-yet` and `cache-manager-ioredis-yet` do.
   *   `clear()` then deletes all texts of the database. A read costs a second command, for the time of expiry.
   *
   * Default `'keyv'`.
   */
  readonly layout?: LayoutName | undefined;
  /** The ttl of a `set()` without one, in milliseconds. Default: that of cache-manager or Nest, else none. */
  readonly ttlMs?: number | undefined;
  /** Deadline of `get`, `getMany`, `has` and of each page of an iteration, in milliseconds. Default 250. */
  readonly readTimeoutMs?: number | undefined;
  /** Deadline of `set`, `setMany`, `delete` and `deleteMany`, in milliseconds. Default 500. */
  readonly writeTimeoutMs?: number | undefined;
  /** Deadline of `clear`, in milliseconds. Default 5000. */
  readonly clearTimeoutMs?: number | undefined;
  readonly breaker?: BreakerOptions | undefined;
  readonly journal?: JournalOptions | undefined;
  /** Keeps the latest values in memory, in front of Redis. Default `false`. */
  readonly memory?: boolean | MemoryOptions | undefined;
}

export interface CheckedStoreOptions {
  readonly resolver: Resolver | Deployment | undefined;
  readonly client: CacheClient | undefined;
  readonly namespace: string;
  readonly layout: LayoutName;
  readonly ttlMs: number | undefined;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
  readonly breaker: BreakerSettings;
  readonly journal: JournalSettings;
  readonly memory: MemorySettings | undefined;
}

const names = [
  'resolver',
  'client',
  'namespace',
  'layout',
  'ttlMs',
  'readTimeoutMs',
  'writeTimeoutMs',
  'clearTimeoutMs',
  'breaker',
  'journal',
  'memory',
] as const satisfies (keyof StoreOptions)[];

/** Checks everything at once, so that the error comes from the call with the wrong option. */
export function checkStoreOptions(options: StoreOptions): CheckedStoreOptions {
  validate.knownKeys(options, 'createStore()', names);
  const { resolver, client } = options;
  if (!isGiven(resolver) && !isGiven(client)) {
    throw validate.invalid('resolver', 'a resolver, options of one, or a `client` in its place', 'none');
  }
  return {
    resolver: isGiven(resolver) ? resolver : undefined,
    client: isGiven(client) ? client : undefined,
    namespace: checkNamespace(options.namespace ?? 'cache'),
    layout: checkLayout(options.layout, options.namespace),
    ttlMs: checkTtl(options.ttlMs),
    readTimeoutMs: validate.duration(options.readTimeoutMs, 'readTimeoutMs', 250),
    writeTimeoutMs: validate.duration(options.writeTimeoutMs, 'writeTimeoutMs', 500),
    clearTimeoutMs: validate.duration(options.clearTimeoutMs, 'clearTimeoutMs', 5000),
    breaker: checkBreaker(options.breaker ?? {}),
    journal: checkJournal(options.journal ?? {}),
    memory: checkMemory(options.memory ?? false),
  };
}

function checkLayout(layout: LayoutName = 'keyv', namespace: string | undefined): LayoutName {
  if (!Object.hasOwn(layouts, layout)) {
    const choices = Object.keys(layouts).map(validate.show);
    throw validate.invalid('layout', choices.join(' or '), validate.show(layout));
  }
  if (layout !== 'keyv' && isGiven(namespace)) {
    throw validate.invalid(
      'namespace',
      `nothing with the layout '${layout}', whose keys have none`,
      validate.show(namespace),
    );
  }
  return layout;
}

function checkBreaker(breaker: BreakerOptions): BreakerSettings {
  validate.knownKeys(breaker, '`breaker`', ['failures', 'retryMs', 'maxRetryMs']);
  const retryMs = validate.duration(breaker.retryMs, 'breaker.retryMs', 500);
  return {
    failures: validate.count(breaker.failures, 'breaker.failures', 3),
    retryMs,
    maxRetryMs: validate.duration(breaker.maxRetryMs, 'breaker.maxRetryMs', Math.max(5000, retryMs)),
  };
}

function checkJournal(journal: JournalOptions): JournalSettings {
  validate.knownKeys(journal, '`journal`', ['maxKeys', 'windowMs']);
  return {
    maxKeys: validate.count(journal.maxKeys, 'journal.maxKeys', 10_000),
    windowMs: validate.duration(journal.windowMs, 'journal.windowMs', 10_000),
  };
}

function checkMemory(memory: boolean | MemoryOptions): MemorySettings | undefined {
  if (memory === false) return undefined;
  const { maxEntries, maxBytes, ttlMs, staleIfErrorMs } = memory === true ? {} : memory;
  if (memory !== true)
    validate.knownKeys(memory, '`memory`', ['maxEntries', 'maxBytes', 'ttlMs', 'staleIfErrorMs']);
  return {
    maxEntries: validate.count(maxEntries, 'memory.maxEntries', 1000),
    maxBytes: validate.count(maxBytes, 'memory.maxBytes', 32 * 1024 * 1024),
    ttlMs: validate.duration(ttlMs, 'memory.ttlMs', 5000),
    staleIfErrorMs:
      staleIfErrorMs === 0 ? 0 : validate.duration(staleIfErrorMs, 'memory.staleIfErrorMs', 60_000),
  };
}

function isGiven<T>(value: T | null | undefined): value is T {
  return value !== undefined && value !== null;
}

/** No timer runs for this duration, so it may be long. */
function checkTtl(value: unknown): number | undefined {
  if (value === undefined || (typeof value === 'number' && value > 0)) return value;
  throw validate.invalid('ttlMs', 'a duration in milliseconds greater than 0', validate.show(value));
}
