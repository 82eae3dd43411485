import { minDownAfterMs } from '@switchmaster/core/internal/cli';
import type { Diagnosis } from './run-rules.ts';
import { type Snapshot, monitoringSentinels, otherNames } from '../snapshot/snapshot.ts';
import { list } from '../terminal/format.ts';
import { pauseOf } from '../temporary-settings/pause/state.ts';
import { toNumber } from '../servers/replies.ts';

/** Finds conditions under which the guard would not act on a crash. */
export function checkGuardReadiness(snapshot: Snapshot): Diagnosis[] {
  const reasons = [
    ...shortDownAfter(snapshot),
    ...otherNames(snapshot).map(
      ({ name }) => `the sentinels also monitor the master under the name '${name}'`,
    ),
    ...unannouncedReplicas(snapshot),
    ...(pauseOf(snapshot) ? ['the sentinels are paused'] : []),
  ];
  if (reasons.length === 0) return [];
  return [
    {
      rule: 'guard-stays-out',
      severity: 'warning',
      what: `The guard would not act on a crash: ${list(reasons)}.`,
      why: 'An early failover is unsafe in this state, so Sentinel would wait for down-after-milliseconds as usual.',
      todo: 'Fix the cause if you rely on the guard.',
      about: [],
    },
  ];
}

function shortDownAfter(snapshot: Snapshot): string[] {
  const isTooShort = monitoringSentinels(snapshot).some(
    ({ master }) => (toNumber(master.get('down-after-milliseconds')) ?? Infinity) < minDownAfterMs,
  );
  return isTooShort
    ? [
        `down-after-milliseconds is less than ${minDownAfterMs} (the guard can work around this if it has +sentinel|set)`,
      ]
    : [];
}

function unannouncedReplicas(snapshot: Snapshot): string[] {
  const isAnyHidden = monitoringSentinels(snapshot).some(
    ({ master, replicas }) => (toNumber(master.get('num-slaves')) ?? 0) > replicas.length,
  );
  return isAnyHidden ? ['a replica is hidden by `replica-announced no`'] : [];
}
