import type { BatchObservableCallback, Meter } from '@opentelemetry/api';
import type { Resolver } from '@switchmaster/core';
import { breakerStates, cacheDescriptions, type NamedStores } from '../cache-stats.ts';
import { stableAttributes } from './attributes.ts';
import { observeUntilClosed } from './observe.ts';

/** Registers the instruments that are read from the stores' `stats` at each collection. */
export function observeCaches(resolver: Resolver, meter: Meter, stores: NamedStores): () => void {
  const instruments = createInstruments(meter);
  const { hits, misses, failures, pending, breaker } = instruments;
  const observe: BatchObservableCallback = (result) => {
    for (const [name, { stats }] of stores) {
      const attributes = { ...stableAttributes(resolver.name), 'switchmaster.cache.name': name };
      result.observe(hits, stats.hits, attributes);
      result.observe(misses, stats.misses, attributes);
      result.observe(failures, stats.failures, attributes);
      result.observe(pending, stats.journal, attributes);
      for (const state of breakerStates)
        result.observe(breaker, Number(stats.state === state), {
          ...attributes,
          'switchmaster.cache.breaker.state': state,
        });
    }
  };
  return observeUntilClosed(resolver, meter, observe, Object.values(instruments));
}

function createInstruments(meter: Meter) {
  return {
    hits: meter.createObservableCounter('switchmaster.cache.hits', {
      description: cacheDescriptions.hits,
      unit: '{read}',
    }),
    misses: meter.createObservableCounter('switchmaster.cache.misses', {
      description: cacheDescriptions.misses,
      unit: '{read}',
    }),
    failures: meter.createObservableCounter('switchmaster.cache.failures', {
      description: cacheDescriptions.failures,
      unit: '{command}',
    }),
    pending: meter.createObservableGauge('switchmaster.cache.pending_invalidations', {
      description: cacheDescriptions.pending,
      unit: '{invalidation}',
    }),
    breaker: meter.createObservableGauge('switchmaster.cache.breaker', {
      description: cacheDescriptions.breaker,
    }),
  };
}
