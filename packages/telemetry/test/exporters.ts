import { PrometheusSerializer } from '@opentelemetry/exporter-prometheus';
import { Registry } from '@prometheus-io/client';
import type { Resolver } from '@switchmaster/core';
import type { Backend } from '../src/metrics/backend.ts';
import type { Caches } from '../src/metrics/cache-stores.ts';
import { openTelemetryBackend } from '../src/opentelemetry/backend.ts';
import { instrument } from '../src/opentelemetry/index.ts';
import { prometheusBackend } from '../src/prometheus/backend.ts';
import { registerMetrics } from '../src/prometheus/index.ts';
import { Collector } from './readers.ts';

/** The metrics of one process. */
export interface Exporter {
  readonly backend: Backend;
  report(resolver: Resolver, caches?: Caches): () => void;
  /** The value of each series, as Prometheus receives it. */
  scrape(): Promise<Map<string, number>>;
}

export const exporters: Readonly<Record<'Prometheus' | 'OpenTelemetry', () => Exporter>> = {
  Prometheus() {
    const registry = new Registry();
    return {
      backend: prometheusBackend(registry),
      report: (resolver, caches) => registerMetrics(resolver, registry, { caches }),
      scrape: async () => parse(await registry.metrics()),
    };
  },
  OpenTelemetry() {
    const collector = new Collector();
    const { meterProvider } = collector;
    return {
      backend: openTelemetryBackend(meterProvider.getMeter('test')),
      report: (resolver, caches) => instrument(resolver, { meterProvider, caches }),
      scrape: async () =>
        parse(new PrometheusSerializer().serialize((await collector.collect()).resourceMetrics)),
    };
  },
};

function parse(text: string): Map<string, number> {
  const lines = text.matchAll(/^(switchmaster_.*) (\S+)$/gm);
  return new Map(lines.map(([, series = '', value]) => [series, Number(value)]));
}
