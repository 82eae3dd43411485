import type { Resolver } from '@switchmaster/core';
import { register, type Registry } from 'prom-client';
import { parseCaches, type Caches } from '../cache-stats.ts';
import { collectCaches } from './caches.ts';
import { collectGauges } from './collect.ts';
import { countEvents } from './counters.ts';

interface Registration {
  readonly callers: Set<object>;
  readonly cleanups: readonly (() => void)[];
}

/** The part of a registry that is used here. The full types of prom-client and its successor are incompatible. */
interface MetricRegistry {
  registerMetric(metric: never): void;
  getSingleMetric(name: string): unknown;
}

const registrationsKey: unique symbol = Symbol.for('switchmaster.registrations') as never;
type SharedRegistry = Registry & { [registrationsKey]?: WeakMap<Resolver, Registration> };

/**
 * Reports a resolver's state and events as `switchmaster_*` metrics. Several resolvers can share a registry, and
 * registering the same resolver twice counts its events once.
 *
 * @param registry A registry of prom-client or `@prometheus-io/client`. Default: prom-client's global registry.
 * @param options `caches` has stores from `@switchmaster/cache-manager`, by the name that their metrics get.
 * @returns A function that stops the reporting. Closing the resolver also stops it.
 * @example
 * registerMetrics(resolver, register, { caches: { shop: store } });
 */
export function registerMetrics(
  resolver: Resolver,
  registry: MetricRegistry = register,
  options: { readonly caches?: Caches | undefined } = {},
): () => void {
  const stores = parseCaches(options.caches);
  const shared = registry as SharedRegistry;
  const registrations = (shared[registrationsKey] ??= new WeakMap());
  const previous = registrations.get(resolver);
  // Always attach again: `registry.clear()` may have removed the metrics since the previous call.
  previous?.cleanups.forEach((cleanup) => cleanup());
  const caller = {};
  const callers = (previous?.callers ?? new Set()).add(caller);
  const cleanups = [collectGauges(resolver, shared), countEvents(resolver, shared)];
  registrations.set(resolver, { callers, cleanups });
  const stopCaches = collectCaches(resolver, shared, stores);
  return () => {
    stopCaches();
    if (!callers.delete(caller) || callers.size > 0) return;
    registrations.get(resolver)?.cleanups.forEach((cleanup) => cleanup());
    registrations.delete(resolver);
  };
}
