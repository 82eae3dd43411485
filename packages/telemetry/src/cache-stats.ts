/** The part of a store from `@switchmaster/cache-manager` that is read at each collection. */
interface CacheStore {
  readonly stats: {
    readonly state: string;
    readonly hits: number;
    readonly misses: number;
    readonly failures: number;
    readonly journal: number;
  };
}

/** Cache stores, by the name that their metrics get. */
export type Caches = Readonly<Record<string, CacheStore>>;

export type CacheStats = CacheStore['stats'];

export const breakerStates: readonly string[] = ['closed', 'open', 'recovering'];

export const cacheDescriptions = {
  hits: 'Number of cache reads that found a value.',
  misses: 'Number of cache reads that found no value.',
  failures: 'Number of cache commands that timed out or were rejected.',
  pending: 'Keys and patterns that the cache store still has to delete.',
  breaker:
    "1 for the current state of the cache store's circuit breaker, 0 for the other states. `closed` is healthy.",
} as const;
