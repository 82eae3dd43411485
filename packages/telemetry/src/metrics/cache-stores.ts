import { validate } from '@switchmaster/core/internal';

/**
 * The part of a store from `@switchmaster/cache-manager` that is read at each collection. No entry point exports it, so
 * an application's declarations could not name an interface.
 */
export type CacheStore = {
  readonly stats: {
    readonly state: string;
    readonly hits: number;
    readonly misses: number;
    readonly failures: number;
    readonly journal: number;
  };
};

/** Cache stores, by the name that their metrics get. `createStore()` returns a Keyv, which has one as its `store`. */
export type Caches = Readonly<Record<string, CacheStore | { readonly store: CacheStore }>>;

export type NamedStores = readonly (readonly [name: string, store: CacheStore])[];

/** @throws SwitchmasterError `INVALID_OPTION` for another kind of cache. Keyv's own `stats` have another shape. */
export function parseCaches(caches: Caches = {}): NamedStores {
  return Object.entries(caches).map(([name, cache]) => {
    const store = [cache, (cache as { store?: unknown } | undefined)?.store].find(isCacheStore);
    if (store) return [name, store];
    const expected = 'the result of createStore(), or a SwitchmasterStore';
    throw validate.invalid(`caches.${name}`, expected, validate.kindOf(cache));
  });
}

function isCacheStore(value: unknown): value is CacheStore {
  return typeof (value as Partial<CacheStore> | undefined)?.stats?.journal === 'number';
}

export type CacheStats = CacheStore['stats'];
