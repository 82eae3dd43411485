import { minDownAfterMs } from '@switchmaster/core/internal';
import type { Diagnosis } from '../doctor/run-rules.ts';
import { type Snapshot, monitoringSentinels, otherNames } from '../doctor/snapshot.ts';
import { list } from '../doctor/format.ts';
import { pauseOf } from '../pause/state.ts';
import { toNumber } from '../replies.ts';

/** Whether the guard would leave a crash to the sentinels. Most of the reasons are findings of their own. */
export function checkGuardReadiness(snapshot: Snapshot): Diagnosis[] {
  const reasons = [
    ...shortDownAfter(snapshot),
    ...otherNames(snapshot).map(({ name }) => `the sentinels watch the master under the name '${name}', too`),
    ...unannouncedReplicas(snapshot),
    ...(pauseOf(snapshot) ? ['the sentinels are paused'] : []),
  ];
  if (reasons.length === 0) return [];
  return [
    {
      rule: 'guard-stays-out',
      severity: 'warning',
      what: `The guard leaves a crash to the sentinels: ${list(reasons)}.`,
      why: 'A failover that it orders could do harm there.',
      todo: 'Put that right, or do without the guard.',
      about: [],
    },
  ];
}

function shortDownAfter(snapshot: Snapshot): string[] {
  const isQuick = monitoringSentinels(snapshot).some(
    ({ master }) => (toNumber(master.get('down-after-milliseconds')) ?? Infinity) < minDownAfterMs,
  );
  return isQuick
    ? [
        `down-after-milliseconds is less than ${minDownAfterMs} (unless it may raise that, with +sentinel|set)`,
      ]
    : [];
}

function unannouncedReplicas(snapshot: Snapshot): string[] {
  const isAnyHidden = monitoringSentinels(snapshot).some(
    ({ master, replicas }) => (toNumber(master.get('num-slaves')) ?? 0) > replicas.length,
  );
  return isAnyHidden ? ['a replica that may be promoted has `replica-announced no`'] : [];
}
