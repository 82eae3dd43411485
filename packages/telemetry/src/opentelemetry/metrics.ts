import type { Attributes, BatchObservableCallback, Meter, ObservableGauge } from '@opentelemetry/api';
import type { Resolver, TopologySnapshot } from '@switchmaster/core';
import { onRejection, rejectionCodes } from '@switchmaster/core/internal';
import type { NamedStores } from '../cache-stats.ts';
import { isRestart } from '../restart.ts';
import { bucketsInSeconds, stageDurations } from '../stages.ts';
import { attributesOf, stableAttributes } from './attributes.ts';
import { observeCaches } from './caches.ts';
import { observeUntilClosed } from './observe.ts';

export function recordMetrics(resolver: Resolver, meter: Meter, stores: NamedStores): () => void {
  const cleanups = [
    observeState(resolver, meter),
    countEvents(resolver, meter),
    observeCaches(resolver, meter, stores),
  ];
  return () => cleanups.forEach((cleanup) => cleanup());
}

/** Registers the gauges that are read from the resolver's topology at each collection. */
function observeState(resolver: Resolver, meter: Meter): () => void {
  const master = meter.createObservableGauge('switchmaster.master', {
    description: '1 if the resolver has a master whose role is verified, otherwise 0.',
  });
  const phase = meter.createObservableGauge('switchmaster.phase', {
    description: '1 for the current phase of the resolver, which is an attribute.',
  });
  const sentinels = meter.createObservableGauge('switchmaster.sentinels', {
    description: 'Number of sentinels by connection state.',
    unit: '{sentinel}',
  });
  // The SDK keeps exporting the last value of a series, so series that no longer apply are set to 0.
  const reported = new Map<string, readonly [ObservableGauge, Attributes]>();
  const observe: BatchObservableCallback = (result) => {
    const current = new Map<string, readonly [ObservableGauge, Attributes]>(
      gaugeValues(resolver.topology).map(([kind, value, attributes]) => {
        const gauge = { master, phase, sentinels }[kind];
        result.observe(gauge, value, attributes);
        return [`${kind} ${JSON.stringify(attributes)}`, [gauge, attributes]];
      }),
    );
    for (const [series, [gauge, attributes]] of reported)
      if (!current.has(series)) result.observe(gauge, 0, attributes);
    for (const [series, entry] of current) reported.set(series, entry);
  };
  return observeUntilClosed(resolver, meter, observe, [master, phase, sentinels]);
}

function gaugeValues(
  topology: TopologySnapshot,
): readonly ['master' | 'phase' | 'sentinels', number, Attributes][] {
  const { name, master, verified, phase, sentinels } = topology;
  const common = attributesOf(name, master);
  return [
    ['master', Number(master !== undefined && verified), common],
    ['phase', 1, { ...common, 'switchmaster.phase': phase }],
    ...(['connected', 'connecting', 'lost'] as const).map(
      (state) =>
        [
          'sentinels',
          sentinels.filter((entry) => entry.state === state).length,
          { ...common, 'switchmaster.sentinel.state': state },
        ] satisfies ['sentinels', number, Attributes],
    ),
  ];
}

/**
 * Records the counters and histograms. They have no address attribute: a new series after each failover would
 * start at 1, and backends would not see that as an increase.
 */
function countEvents(resolver: Resolver, meter: Meter): () => void {
  const { failovers, stages, holds, lost, commands, size, rejected } = createInstruments(meter);
  const attributes = stableAttributes(resolver.name);
  const withReason = (reason: string): Attributes => ({
    ...attributes,
    'switchmaster.failover.reason': reason,
  });
  for (const reason of ['promotion', 'announcement', 'undone', 'demotion', 'restart'])
    failovers.add(0, withReason(reason));
  const withCode = (code: string): Attributes => ({ ...attributes, 'error.type': code });
  for (const code of rejectionCodes) rejected.add(0, withCode(code));
  const cleanups = [
    onRejection(resolver, (code) => rejected.add(1, withCode(code))),
    resolver.on('switch', ({ from, reason, phases }) => {
      if (!from) return;
      failovers.add(1, withReason(reason));
      for (const [stage, seconds] of stageDurations(phases)) {
        if (stage === 'hold') holds.record(seconds, withReason(reason));
        stages.record(seconds, { ...attributes, 'switchmaster.failover.stage': stage });
      }
    }),
    resolver.on('resume', (held) => {
      commands.record(held.commands, attributes);
      size.record(held.bytes, attributes);
    }),
    resolver.on('loss', (event) => {
      if (isRestart(event)) failovers.add(1, withReason('restart'));
      if (event.bytes !== undefined) lost.record(event.bytes, attributes);
    }),
    resolver.on('release', ({ reason, heldMs }) => holds.record(heldMs / 1000, withReason(reason))),
  ];
  return () => cleanups.forEach((cleanup) => cleanup());
}

function createInstruments(meter: Meter) {
  return {
    failovers: meter.createCounter('switchmaster.failovers', {
      description: 'Number of master changes.',
      unit: '{failover}',
    }),
    stages: meter.createHistogram('switchmaster.failover.duration', {
      description: 'Duration of each failover stage.',
      unit: 's',
      advice: { explicitBucketBoundaries: [...bucketsInSeconds] },
    }),
    holds: meter.createHistogram('switchmaster.hold.duration', {
      description: 'How long commands were held during a failover.',
      unit: 's',
      advice: { explicitBucketBoundaries: [...bucketsInSeconds] },
    }),
    rejected: meter.createCounter('switchmaster.rejected.commands', {
      description: 'Number of commands that are in doubt or were refused, by error code.',
      unit: '{command}',
    }),
    lost: meter.createGauge('switchmaster.lost', {
      description: 'Size of the writes lost in the last failover.',
      unit: 'By',
    }),
    commands: meter.createGauge('switchmaster.held.commands', {
      description: 'Commands queued in connected clients at the end of the last hold.',
      unit: '{command}',
    }),
    size: meter.createGauge('switchmaster.held.size', {
      description: 'Size of the commands queued at the end of the last hold.',
      unit: 'By',
    }),
  };
}
