import type { Cache } from '@nestjs/cache-manager';
import type { StoreStats, SwitchmasterStore } from '@switchmaster/cache-manager';
import { Gauge, type Registry } from '@prometheus-io/client';

const statNames = ['hits', 'misses', 'stale', 'failures', 'bypassed', 'journal', 'replayed'] as const;
const states: readonly StoreStats['state'][] = ['closed', 'open', 'recovering'];

/** Exposes the cache store's statistics as Prometheus metrics. */
export function addCacheMetrics(cache: Cache, registry: Registry): void {
  const store = cache.stores[0]?.store as SwitchmasterStore;
  const registers = [registry];
  const stats: Gauge<'what'> = new Gauge({
    name: 'switchmaster_cache',
    help: 'Cache store counters since startup. "journal" is the current number of keys in the journal.',
    labelNames: ['what'],
    registers,
    collect: () => {
      for (const what of statNames) stats.set({ what }, store.stats[what]);
    },
  });
  const breaker: Gauge<'state'> = new Gauge({
    name: 'switchmaster_cache_breaker',
    help: '1 for the current state of the circuit breaker, 0 for the other states.',
    labelNames: ['state'],
    registers,
    collect: () => {
      for (const state of states) breaker.set({ state }, Number(store.state === state));
    },
  });
}
