import { Counter, Histogram, type Metric, type Registry } from 'prom-client';

interface MetricDefinition {
  readonly name: string;
  readonly help: string;
  readonly labelNames?: readonly string[];
}

/** Gets or creates a counter. Another resolver may already have registered it. */
export function counter(registry: Registry, definition: MetricDefinition): Counter {
  return getOrCreate(registry, definition, (config) => new Counter(config));
}

export function histogram(
  registry: Registry,
  definition: MetricDefinition & { readonly buckets: number[] },
): Histogram {
  return getOrCreate(
    registry,
    definition,
    (config) => new Histogram({ ...config, buckets: definition.buckets }),
  );
}

function getOrCreate<Kind extends Metric>(
  registry: Registry,
  { name, help, labelNames = [] }: MetricDefinition,
  create: (config: { name: string; help: string; labelNames: string[]; registers: Registry[] }) => Kind,
): Kind {
  const labels = ['master_name', ...labelNames];
  const existing = registry.getSingleMetric(name) as Kind | undefined;
  return existing ?? create({ name, help, labelNames: labels, registers: [registry] });
}
