import type { FailoverPhases } from '@switchmaster/core';

/** A part of a failover, used as the `stage` label. */
export type Stage = 'choice' | 'promotion' | 'move' | 'hold' | 'all';

type Timestamp = keyof FailoverPhases;

const stages: readonly (readonly [Stage, from: readonly Timestamp[], to: Timestamp])[] = [
  ['choice', ['downAt'], 'selectedAt'],
  ['promotion', ['selectedAt'], 'promotedAt'],
  ['move', ['promotedAt'], 'movedAt'],
  ['hold', ['heldAt'], 'movedAt'],
  // A planned failover has no `downAt`: it starts when the leader selects a replica.
  ['all', ['downAt', 'selectedAt'], 'movedAt'],
];

export const stageNames: readonly Stage[] = stages.map(([stage]) => stage);

/** Histogram buckets for failover and hold durations. */
export const bucketsInSeconds: readonly number[] = [
  0.025, 0.05, 0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6,
];

/** The duration of each stage in seconds. A stage is omitted if its start or end was not observed. */
export function stageDurations(phases: FailoverPhases): readonly (readonly [Stage, number])[] {
  return stages.flatMap(([stage, from, to]) => {
    const startedAt = from.map((key) => phases[key]).find((at) => at !== undefined);
    const endedAt = phases[to];
    if (startedAt === undefined || endedAt === undefined || endedAt < startedAt) return [];
    return [[stage, (endedAt - startedAt) / 1000] as const];
  });
}
