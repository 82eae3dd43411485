import type { Resolver } from '@switchmaster/core';
import { onRejection, rejectionCodes } from '@switchmaster/core/internal';
import type { Backend } from './backend.ts';
import { isRestart } from './restart.ts';
import { bucketsInSeconds, stageDurations, stageNames } from './stages.ts';

/**
 * Records the counters and histograms. They have no address label, so their series continue across failovers.
 */
export function countEvents(resolver: Resolver, backend: Backend): () => void {
  const name = { master_name: resolver.name };
  const { switches, releases, errors, rejected, held, stages } = createMetrics(backend);
  // Start each series at 0: `increase()` misses the first event of a series that starts at 1.
  for (const reason of ['promotion', 'announcement', 'undone', 'demotion', 'restart'])
    switches.add({ ...name, reason }, 0);
  for (const reason of ['aborted', 'confirmed', 'deadline', 'majority']) releases.add({ ...name, reason }, 0);
  for (const code of rejectionCodes) rejected.add({ ...name, code }, 0);
  held.start(name);
  for (const stage of stageNames) stages.start({ ...name, stage });

  const cleanups = [
    resolver.on('switch', ({ reason, phases }) => {
      switches.add({ ...name, reason }, 1);
      // Finding the first master is no failover, and its stage of 0 s would lower the average.
      if (reason === 'discovery') return;
      for (const [stage, seconds] of stageDurations(phases)) {
        if (stage === 'hold') held.record(name, seconds);
        stages.record({ ...name, stage }, seconds);
      }
    }),
    resolver.on('loss', (event) => {
      if (isRestart(event)) switches.add({ ...name, reason: 'restart' }, 1);
    }),
    resolver.on('release', ({ reason, heldMs }) => {
      releases.add({ ...name, reason }, 1);
      held.record(name, heldMs / 1000);
    }),
    resolver.on('error', ({ code }) => errors.add({ ...name, code }, 1)),
    onRejection(resolver, (code) => rejected.add({ ...name, code }, 1)),
  ];
  return () => cleanups.forEach((cleanup) => cleanup());
}

function createMetrics(backend: Backend) {
  return {
    switches: backend.counter({
      name: 'switchmaster_switches_total',
      help: 'Number of master changes, by reason.',
    }),
    releases: backend.counter({
      name: 'switchmaster_releases_total',
      help: 'Number of holds that ended without a master change, by reason.',
    }),
    errors: backend.counter({
      name: 'switchmaster_errors_total',
      help: 'Number of resolver errors, by error code.',
    }),
    rejected: backend.counter({
      name: 'switchmaster_rejected_commands_total',
      help: 'Number of commands that are in doubt or were refused, by error code.',
    }),
    held: backend.histogram(
      { name: 'switchmaster_hold_seconds', help: 'How long commands were held during a failover.' },
      bucketsInSeconds,
    ),
    stages: backend.histogram(
      { name: 'switchmaster_failover_seconds', help: 'Duration of each failover stage.' },
      bucketsInSeconds,
    ),
  };
}
