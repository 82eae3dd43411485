import type { Attributes, BatchObservableCallback, Meter, ObservableGauge } from '@opentelemetry/api';
import type { Resolver, TopologySnapshot } from '@switchmaster/core';
import { bucketsInSeconds, secondsOf } from '../stages.ts';
import { attributesOf, lastingAttributes } from './attributes.ts';

export function measure(resolver: Resolver, meter: Meter): () => void {
  const undo = [observeState(resolver, meter), countEvents(resolver, meter)];
  return () => undo.forEach((end) => end());
}

/** A value that is read at each collection. */
function observeState(resolver: Resolver, meter: Meter): () => void {
  const master = meter.createObservableGauge('switchmaster.master', {
    description: '1 while the master says that it is one.',
  });
  const phase = meter.createObservableGauge('switchmaster.phase', {
    description: 'What the resolver is doing: 1, with its name as an attribute.',
  });
  const sentinels = meter.createObservableGauge('switchmaster.sentinels', {
    description: 'Sentinels by the state of the connection to them.',
    unit: '{sentinel}',
  });
  // The SDK repeats the last value of a series for ever. So the series of a former master has to say 0.
  const shown = new Map<string, readonly [ObservableGauge, Attributes]>();
  const observe: BatchObservableCallback = (result) => {
    const now = new Map<string, readonly [ObservableGauge, Attributes]>(
      valuesOf(resolver.topology).map(([of, value, attributes]) => {
        const gauge = { master, phase, sentinels }[of];
        result.observe(gauge, value, attributes);
        return [`${of} ${JSON.stringify(attributes)}`, [gauge, attributes]];
      }),
    );
    for (const [series, [gauge, attributes]] of shown)
      if (!now.has(series)) result.observe(gauge, 0, attributes);
    for (const [series, one] of now) shown.set(series, one);
  };
  const observed = [master, phase, sentinels];
  meter.addBatchObservableCallback(observe, observed);
  const stop = (): void => meter.removeBatchObservableCallback(observe, observed);
  const unlisten = resolver.on('topology', (topology) => {
    if (topology.phase === 'closed') stop();
  });
  return () => {
    unlisten();
    stop();
  };
}

function valuesOf(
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
          sentinels.filter((one) => one.state === state).length,
          { ...common, 'switchmaster.sentinel.state': state },
        ] satisfies ['sentinels', number, Attributes],
    ),
  ];
}

/**
 * These series must outlast a failover. With the master's address as an attribute, each count would begin again at 1,
 * and its increase would be missed.
 */
function countEvents(resolver: Resolver, meter: Meter): () => void {
  const { failovers, stages, holds, lost, commands, size } = instrumentsOf(meter);
  const attributes = lastingAttributes(resolver.name);
  const because = (reason: string): Attributes => ({
    ...attributes,
    'switchmaster.failover.reason': reason,
  });
  for (const reason of ['promotion', 'announcement', 'undone', 'demotion']) failovers.add(0, because(reason));
  const undo = [
    resolver.on('switch', ({ from, reason, phases }) => {
      if (!from) return;
      failovers.add(1, because(reason));
      for (const [stage, took] of secondsOf(phases)) {
        if (stage === 'hold') holds.record(took, because(reason));
        stages.record(took, { ...attributes, 'switchmaster.failover.stage': stage });
      }
    }),
    resolver.on('resume', (held) => {
      commands.record(held.commands, attributes);
      size.record(held.bytes, attributes);
    }),
    resolver.on('loss', ({ bytes }) => {
      if (bytes !== undefined) lost.record(bytes, attributes);
    }),
    resolver.on('release', ({ reason, heldMs }) => holds.record(heldMs / 1000, because(reason))),
  ];
  return () => undo.forEach((end) => end());
}

function instrumentsOf(meter: Meter) {
  return {
    failovers: meter.createCounter('switchmaster.failovers', {
      description: 'How often clients moved to another master.',
      unit: '{failover}',
    }),
    stages: meter.createHistogram('switchmaster.failover.duration', {
      description: 'How long each stage of a failover took.',
      unit: 's',
      advice: { explicitBucketBoundaries: [...bucketsInSeconds] },
    }),
    holds: meter.createHistogram('switchmaster.hold.duration', {
      description: 'For how long traffic was held.',
      unit: 's',
      advice: { explicitBucketBoundaries: [...bucketsInSeconds] },
    }),
    lost: meter.createGauge('switchmaster.lost', {
      description: 'Writes that only the latest old master has.',
      unit: 'By',
    }),
    commands: meter.createGauge('switchmaster.held.commands', {
      description: 'Commands that waited in connected clients when the latest hold ended.',
      unit: '{command}',
    }),
    size: meter.createGauge('switchmaster.held.size', {
      description: 'The size of these commands.',
      unit: 'By',
    }),
  };
}
