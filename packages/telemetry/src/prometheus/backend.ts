// Each metric is a plain object with the members that a registry reads, so this package loads no Prometheus client.
// The clients do not document those members, so `test/registries.test.ts` compares the output with their own metrics.

import cluster from 'node:cluster';
import type { Backend, Counter, Definition, Histogram, Labels, Sample } from '../metrics/backend.ts';

/** The part of a registry that is used here. The full types of prom-client and its successor are incompatible. */
export type Registry = {
  registerMetric(metric: never): void;
  getSingleMetric(name: string): unknown;
};

interface Series extends Sample {
  /** The name of a histogram's series, with its suffix. */
  readonly metricName?: string;
}

interface Source {
  read(): readonly Series[];
  reset(): void;
}

export function prometheusBackend(registry: Registry): Backend {
  return {
    observe: (definition, read) => void getOrAdd(registry, definition.type, definition, { read, reset() {} }),
    counter: (definition): Counter => getOrAdd(registry, 'counter', definition, createSums()),
    histogram: (definition, buckets) =>
      getOrAdd(registry, 'histogram', definition, createHistogram(definition.name, buckets)),
  };
}

function getOrAdd<Kind extends Source>(
  registry: Registry,
  type: string,
  { name, help, aggregator = 'sum' }: Definition,
  source: Kind,
): Kind {
  const existing = registry.getSingleMetric(name);
  if (existing) return existing as Kind;
  // An OpenMetrics registry removes `_total` from `metric.name`.
  const describe = (values: readonly Series[]): Promise<object> =>
    Promise.resolve({ name: metric.name, help, type, aggregator, values });
  const metric: Kind & Definition = {
    ...source,
    name,
    help,
    type,
    aggregator,
    getForPromString: () => describe(source.read()),
    // Cluster workers send this to the primary as JSON, where `NaN` would end up as 0.
    get: () => describe(source.read().filter(({ value }) => !cluster.isWorker || !Number.isNaN(value))),
  };
  registry.registerMetric(metric as never);
  return metric;
}

function createHistogram(name: string, buckets: readonly number[]): Histogram & Source {
  const { add, ...source } = createSums();
  const count = (labels: Labels, value: number, times: number): void => {
    for (const bound of buckets)
      add({ le: `${bound}`, ...labels }, value <= bound ? times : 0, `${name}_bucket`);
    add({ le: '+Inf', ...labels }, times, `${name}_bucket`);
    add(labels, value, `${name}_sum`);
    add(labels, times, `${name}_count`);
  };
  return {
    ...source,
    start: (labels) => count(labels, 0, 0),
    record: (labels, value) => count(labels, value, 1),
  };
}

function createSums() {
  const series = new Map<string, Series>();
  return {
    add: (labels: Labels, amount: number, metricName?: string): void => {
      const key = JSON.stringify([metricName, labels]);
      const value = (series.get(key)?.value ?? 0) + amount;
      series.set(key, { labels, value, ...(metricName && { metricName }) });
    },
    // A registry adds its default labels to the objects that it reads.
    read: (): Series[] => structuredClone([...series.values()]),
    reset: (): void => series.clear(),
  };
}
