import type { Labels, Observable, Sample } from './backend.ts';
import type { CacheStats, NamedStores } from './cache-stores.ts';

/** A metric, and how to compute its values for one cache store. */
export interface CacheMetric extends Observable {
  readonly values: (stats: CacheStats) => readonly (readonly [Labels, number])[];
}

const breakerStates = ['closed', 'open', 'recovering'];

export const cacheMetrics: readonly CacheMetric[] = [
  {
    type: 'counter',
    name: 'switchmaster_cache_hits_total',
    help: 'Number of cache reads that found a value.',
    values: ({ hits }) => [[{}, hits]],
  },
  {
    type: 'counter',
    name: 'switchmaster_cache_misses_total',
    help: 'Number of cache reads that found no value.',
    values: ({ misses }) => [[{}, misses]],
  },
  {
    type: 'counter',
    name: 'switchmaster_cache_failures_total',
    help: 'Number of cache commands that timed out or were rejected.',
    values: ({ failures }) => [[{}, failures]],
  },
  {
    type: 'gauge',
    name: 'switchmaster_cache_pending_invalidations',
    help: 'Keys and patterns that the cache store still has to delete.',
    valueAfterClose: 0,
    values: ({ journal }) => [[{}, journal]],
  },
  {
    type: 'gauge',
    name: 'switchmaster_cache_breaker',
    help: "1 for the current state of the cache store's circuit breaker, 0 for the other states. `closed` is healthy.",
    valueAfterClose: 0,
    values: (stats) => breakerStates.map((state) => [{ state }, Number(stats.state === state)]),
  },
];

export function readCaches({ values }: CacheMetric, masterName: string, stores: NamedStores): Sample[] {
  return stores.flatMap(([cache, { stats }]) =>
    values(stats).map(([labels, value]) => ({
      labels: { master_name: masterName, cache, ...labels },
      value,
    })),
  );
}
