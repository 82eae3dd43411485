import type { Resolver } from '@switchmaster/core';
import { onRejection, rejectionCodes } from '@switchmaster/core/internal';
import type { Histogram, Registry } from 'prom-client';
import { isRestart } from '../restart.ts';
import { bucketsInSeconds, stageDurations, stageNames } from '../stages.ts';
import { counter, histogram } from './get-or-create.ts';

/**
 * Records the counters and histograms. They have no address label, so their series continue across failovers.
 */
export function countEvents(resolver: Resolver, registry: Registry): () => void {
  const name = { master_name: resolver.name };
  const { switches, releases, errors, rejected, held, stages } = getMetrics(registry);
  // Start each series at 0: `increase()` misses the first event of a series that starts at 1.
  for (const reason of ['promotion', 'announcement', 'undone', 'demotion', 'restart'])
    switches.inc({ ...name, reason }, 0);
  for (const reason of ['aborted', 'confirmed', 'deadline', 'majority']) releases.inc({ ...name, reason }, 0);
  for (const code of rejectionCodes) rejected.inc({ ...name, code }, 0);
  initSeries(held, name);
  for (const stage of stageNames) initSeries(stages, { ...name, stage });

  const cleanups = [
    resolver.on('switch', ({ reason, phases }) => {
      switches.inc({ ...name, reason });
      for (const [stage, seconds] of stageDurations(phases)) {
        if (stage === 'hold') held.observe(name, seconds);
        stages.observe({ ...name, stage }, seconds);
      }
    }),
    resolver.on('loss', (event) => {
      if (isRestart(event)) switches.inc({ ...name, reason: 'restart' });
    }),
    resolver.on('release', ({ reason, heldMs }) => {
      releases.inc({ ...name, reason });
      held.observe(name, heldMs / 1000);
    }),
    resolver.on('error', ({ code }) => errors.inc({ ...name, code })),
    onRejection(resolver, (code) => rejected.inc({ ...name, code })),
  ];
  return () => cleanups.forEach((cleanup) => cleanup());
}

const initializedKey: unique symbol = Symbol.for('switchmaster.initialized') as never;

/**
 * Initializes a histogram series, so that it is exported before its first observation. Each series is
 * initialized only once, because `zero()` would erase the counts of another resolver.
 */
function initSeries(
  metric: Histogram & { [initializedKey]?: Set<string> },
  labels: Readonly<Record<string, string>>,
): void {
  const initialized = (metric[initializedKey] ??= new Set());
  const series = Object.values(labels).join('\n');
  if (!initialized.has(series)) metric.zero(labels);
  initialized.add(series);
}

function getMetrics(registry: Registry) {
  return {
    switches: counter(registry, {
      name: 'switchmaster_switches_total',
      help: 'Number of master changes, by reason.',
      labelNames: ['reason'],
    }),
    releases: counter(registry, {
      name: 'switchmaster_releases_total',
      help: 'Number of holds that ended without a master change, by reason.',
      labelNames: ['reason'],
    }),
    errors: counter(registry, {
      name: 'switchmaster_errors_total',
      help: 'Number of resolver errors, by error code.',
      labelNames: ['code'],
    }),
    rejected: counter(registry, {
      name: 'switchmaster_rejected_commands_total',
      help: 'Number of commands that are in doubt or were refused, by error code.',
      labelNames: ['code'],
    }),
    held: histogram(registry, {
      name: 'switchmaster_hold_seconds',
      help: 'How long commands were held during a failover.',
      buckets: [...bucketsInSeconds],
    }),
    stages: histogram(registry, {
      name: 'switchmaster_failover_seconds',
      help: 'Duration of each failover stage.',
      labelNames: ['stage'],
      buckets: [...bucketsInSeconds],
    }),
  };
}
