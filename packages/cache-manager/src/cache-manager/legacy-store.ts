import { createKeyv } from '../keyv/create-keyv.ts';
import { keyvVersion } from '../keyv/version.ts';
import type { StoreOptions } from '../options/options.ts';
import type { CacheClient } from '../redis/client.ts';
import { firstBackends, type SwitchmasterStore } from '../keyv/store.ts';

/** The options of cache-manager 5 and of Nest 10's `CacheModule` that the store uses. Its own options take precedence. */
export interface LegacyStoreConfig {
  /** The TTL for a `set()` that has none, in milliseconds. */
  readonly ttl?: number | undefined;
  /** The key prefix, as in `StoreOptions`. */
  readonly namespace?: string | undefined;
}

/** A store for cache-manager 5. TTLs are in milliseconds, and 0 means no expiry. */
export interface LegacyStore {
  /** The underlying adapter, with `ready()`, `stats` and events. */
  readonly adapter: SwitchmasterStore;
  /** The Redis client. If the store creates its own, this is `undefined` until the client library has loaded. */
  readonly client: CacheClient | undefined;
  /** Resolves with the connected Redis client. */
  readonly getClient: () => Promise<CacheClient>;
  /**
   * The store factory that `caching()` and `CacheModule` call with their options. It opens no further connection. They await
   * its result, which waits until the store's own client has connected or failed to, but for at most a second.
   */
  readonly create: (config?: LegacyStoreConfig) => LegacyStore;
  readonly get: <T>(key: string) => Promise<T | undefined>;
  readonly set: (key: string, value: unknown, ttl?: unknown) => Promise<void>;
  readonly del: (key: string) => Promise<void>;
  readonly mget: (...keys: string[]) => Promise<unknown[]>;
  readonly mset: (entries: [key: string, value: unknown][], ttl?: number) => Promise<void>;
  readonly mdel: (...keys: string[]) => Promise<void>;
  /** Deletes all keys in the namespace. */
  readonly reset: () => Promise<void>;
  /** Deletes the keys that match a Redis glob pattern. Resolves with `false` if that is left to the journal. */
  readonly deleteByPattern: (pattern: string) => Promise<boolean>;
  /** Lists the keys that match a Redis glob pattern. */
  readonly keys: (pattern?: string) => Promise<string[]>;
  /** The remaining TTL, as `PTTL` reports it: -1 if the key never expires, and -2 if it does not exist. */
  readonly ttl: (key: string) => Promise<number>;
  /** Closes the client and the resolver if the store created them. cache-manager 5 and Nest 10 never call this. */
  readonly disconnect: () => Promise<void>;
}

/**
 * Creates a store for the `store` option of cache-manager 5 and of Nest 10's `CacheModule`. It takes the same options and
 * stores the same data as `createStore()`.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if an option is invalid.
 *
 * @example
 * const cache = await caching(createLegacyStore({ resolver, ttlMs: 60_000 }));
 *
 * @example
 * CacheModule.register({ store: createLegacyStore({ resolver }), ttl: 60_000 });
 */
export function createLegacyStore(options: StoreOptions): LegacyStore {
  return legacyStoreOf(createKeyv(options, 'createLegacyStore'));
}

export function legacyStoreOf(keyv: ReturnType<typeof createKeyv>, defaultTtl?: number): LegacyStore {
  const adapter: SwitchmasterStore = keyv.store;
  const ttlOr = (ttl: unknown): number | undefined => {
    const given = (ttl as number | undefined) ?? keyv.ttl ?? defaultTtl;
    return given === 0 ? keyvVersion.noExpiry : given;
  };
  const store: LegacyStore = {
    adapter,
    get client() {
      return adapter.client;
    },
    getClient: () => adapter.getClient(),
    create: ({ ttl, namespace } = {}) => {
      if (namespace && !keyv.namespace) keyv.namespace = namespace;
      return awaitingClient(legacyStoreOf(keyv, ttl));
    },
    get: (key) => keyv.get(key),
    set: async (key, value, ttl) => void (await keyv.set(key, value, ttlOr(ttl))),
    del: async (key) => void (await keyv.delete(key)),
    mget: (...keys) => keyv.getMany(keys),
    mset: async (entries, ttl) => {
      await keyv.setMany(entries.map(([key, value]) => ({ key, value, ttl: ttlOr(ttl) as number })));
    },
    mdel: async (...keys) => void (await keyv.deleteMany(keys)),
    reset: () => keyv.clear(),
    deleteByPattern: (pattern) => adapter.deleteByPattern(pattern),
    keys: (pattern) => adapter.keys(pattern),
    ttl: async (key) => {
      const entry = (await keyv.getRaw(key)) as { readonly expires?: unknown } | undefined;
      if (entry === undefined) return -2;
      return typeof entry.expires === 'number' ? Math.max(0, entry.expires - Date.now()) : -1;
    },
    disconnect: () => keyv.disconnect(),
  };
  // Nest 10 accepts both the store and its factory.
  const identity = { toJSON: () => ({ adapter, defaultTtl }) };
  Object.assign(store.create, identity);
  return Object.assign(store, identity);
}

/** Services read `store.client` in their constructors. The result is usable at once, and is also a promise for the host to await. */
function awaitingClient(store: LegacyStore): LegacyStore {
  const started = firstBackends.get(store.adapter)?.untilStarted();
  if (!started) return store;
  const loaded: object = started.then(() => store);
  return Object.defineProperties(loaded, Object.getOwnPropertyDescriptors(store)) as LegacyStore;
}
