import cluster from 'node:cluster';
import { formatAddress, type Resolver } from '@switchmaster/core';
import { Gauge, type Registry } from 'prom-client';
import { gauges, type GaugeDefinition } from './gauges.ts';
import { type FailoverStats, failoverStatsOf, trackFailovers } from './failover-stats.ts';

interface Source {
  readonly resolver: Resolver;
  readonly latest: FailoverStats;
}

/** A registry's resolvers. The key is global, so that several copies of this package share the set. */
const sourcesKey: unique symbol = Symbol.for('switchmaster.sources') as never;
type SharedRegistry = Registry & { [sourcesKey]?: Set<Source> };

/** Adds a resolver to the registry's gauges, which read its state at each scrape. */
export function collectGauges(resolver: Resolver, registry: SharedRegistry): () => void {
  const latest = failoverStatsOf(registry, resolver.name);
  const stopTracking = trackFailovers(resolver, latest);
  const source = { resolver, latest };
  const sources = (registry[sourcesKey] ??= new Set());
  sources.add(source);
  for (const gauge of gauges) {
    if (!registry.getSingleMetric(gauge.name)) registry.registerMetric(createGauge(gauge, sources));
  }
  const stop = (): void => {
    stopTracking();
    unsubscribe();
    sources.delete(source);
  };
  const unsubscribe = resolver.on('topology', ({ phase }) => {
    if (phase === 'closed') stop();
  });
  if (resolver.topology.phase === 'closed') stop();
  return stop;
}

function createGauge(gauge: GaugeDefinition, sources: ReadonlySet<Source>): Gauge {
  const { name, help, labelNames = [], hasAddress = false, aggregator } = gauge;
  const address = hasAddress ? ['master_address'] : [];
  const metric = new Gauge({
    name,
    help,
    aggregator,
    labelNames: ['master_name', ...address, ...labelNames],
    registers: [],
    collect() {
      this.reset();
      for (const source of sources) setValues(this, gauge, source);
    },
  });
  return cluster.isWorker ? omitNaN(metric) : metric;
}

/**
 * Cluster workers send their values to the primary as JSON, where `NaN` ends up as 0. This omits `NaN` from
 * those values, but keeps it in the worker's own text output.
 */
function omitNaN(metric: Gauge): Gauge {
  const get = metric.get.bind(metric);
  return Object.assign(metric, {
    getForPromString: get,
    get: async () => {
      const snapshot = await get();
      return { ...snapshot, values: snapshot.values.filter(({ value }) => !Number.isNaN(value)) };
    },
  });
}

function setValues(
  metric: Gauge,
  { hasAddress, values }: GaugeDefinition,
  { resolver, latest }: Source,
): void {
  const { topology } = resolver;
  const { name, master } = topology;
  const address = hasAddress ? { master_address: master ? formatAddress(master) : '' } : {};
  for (const [labels, value] of values(topology, latest)) {
    if (value !== undefined) metric.set({ master_name: name, ...address, ...labels }, value);
  }
}
