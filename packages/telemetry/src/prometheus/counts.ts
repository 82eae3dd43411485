import type { Resolver } from '@switchmaster/core';
import type { Histogram, Registry } from 'prom-client';
import { bucketsInSeconds, secondsOf, stageNames } from '../stages.ts';
import { counter, histogram } from './known.ts';

/** Counts events. The counters must outlast a failover, so no address is among their labels. */
export function countEvents(resolver: Resolver, registry: Registry): () => void {
  const name = { master_name: resolver.name };
  const { switches, releases, errors, held, stages } = metricsIn(registry);
  // Prometheus sees no increase in a series that begins with 1.
  for (const reason of ['promotion', 'announcement', 'undone', 'demotion'])
    switches.inc({ ...name, reason }, 0);
  for (const reason of ['aborted', 'confirmed', 'deadline', 'majority']) releases.inc({ ...name, reason }, 0);
  begin(held, name);
  for (const stage of stageNames) begin(stages, { ...name, stage });

  const undo = [
    resolver.on('switch', ({ reason, phases }) => {
      switches.inc({ ...name, reason });
      for (const [stage, took] of secondsOf(phases)) {
        if (stage === 'hold') held.observe(name, took);
        stages.observe({ ...name, stage }, took);
      }
    }),
    resolver.on('release', ({ reason, heldMs }) => {
      releases.inc({ ...name, reason });
      held.observe(name, heldMs / 1000);
    }),
    resolver.on('error', ({ code }) => errors.inc({ ...name, code })),
  ];
  return () => undo.forEach((end) => end());
}

const begunOf: unique symbol = Symbol.for('switchmaster.begun') as never;

/** Shows a histogram before its first value, and only once: `zero()` would forget what another resolver has counted. */
function begin(
  metric: Histogram & { [begunOf]?: Set<string> },
  labels: Readonly<Record<string, string>>,
): void {
  const begun = (metric[begunOf] ??= new Set());
  const series = Object.values(labels).join('\n');
  if (!begun.has(series)) metric.zero(labels);
  begun.add(series);
}

function metricsIn(registry: Registry) {
  return {
    switches: counter(registry, {
      name: 'switchmaster_switches_total',
      help: 'How often clients were told of another master, by reason.',
      labelNames: ['reason'],
    }),
    releases: counter(registry, {
      name: 'switchmaster_releases_total',
      help: 'How often traffic was held and went on at the same master, by reason.',
      labelNames: ['reason'],
    }),
    errors: counter(registry, {
      name: 'switchmaster_errors_total',
      help: 'What went wrong, by the code of the error.',
      labelNames: ['code'],
    }),
    held: histogram(registry, {
      name: 'switchmaster_hold_seconds',
      help: 'For how long traffic was held.',
      buckets: [...bucketsInSeconds],
    }),
    stages: histogram(registry, {
      name: 'switchmaster_failover_seconds',
      help: 'How long each stage of a failover took.',
      labelNames: ['stage'],
      buckets: [...bucketsInSeconds],
    }),
  };
}
