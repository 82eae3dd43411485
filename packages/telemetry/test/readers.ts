import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics';
import type { Registry } from 'prom-client';

/** The values of a metric, by the label or attribute `key`. */
export type Values = Readonly<Record<string, unknown>>;

export async function scrape(registry: Registry, name: string, key: string): Promise<Values> {
  const { values = [] } = (await registry.getSingleMetric(name)?.get()) ?? {};
  return Object.fromEntries(values.map(({ labels, value }) => [String(labels[key]), value]));
}

/** An OpenTelemetry SDK whose metrics a test can read. */
export class Collector extends MetricReader {
  readonly meterProvider: MeterProvider = new MeterProvider({ readers: [this] });

  async read(name: string, key: string): Promise<Values> {
    const all = (await this.collect()).resourceMetrics.scopeMetrics.flatMap(({ metrics }) => metrics);
    const points = all.find(({ descriptor }) => descriptor.name === name)?.dataPoints ?? [];
    return Object.fromEntries(points.map(({ attributes, value }) => [String(attributes[key]), value]));
  }

  protected override async onForceFlush(): Promise<void> {}

  protected override async onShutdown(): Promise<void> {}
}
