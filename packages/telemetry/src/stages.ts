import type { FailoverPhases } from '@switchmaster/core';

/** A part of a failover, from one moment to another. */
export type Stage = 'choice' | 'promotion' | 'move' | 'hold' | 'all';

type Moment = keyof FailoverPhases;

const stages: readonly (readonly [Stage, from: readonly Moment[], to: Moment])[] = [
  ['choice', ['downAt'], 'selectedAt'],
  ['promotion', ['selectedAt'], 'promotedAt'],
  ['move', ['promotedAt'], 'movedAt'],
  ['hold', ['heldAt'], 'movedAt'],
  // A planned failover begins when the leader chooses a replica.
  ['all', ['downAt', 'selectedAt'], 'movedAt'],
];

export const stageNames: readonly Stage[] = stages.map(([stage]) => stage);

/** The buckets of a histogram of these durations. */
export const bucketsInSeconds: readonly number[] = [
  0.025, 0.05, 0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6,
];

/** How long each stage took, in seconds. A stage is missing if its beginning or end was not seen. */
export function secondsOf(phases: FailoverPhases): readonly (readonly [Stage, number])[] {
  return stages.flatMap(([stage, from, to]) => {
    const begun = from.map((moment) => phases[moment]).find((at) => at !== undefined);
    const ended = phases[to];
    if (begun === undefined || ended === undefined || ended < begun) return [];
    return [[stage, (ended - begun) / 1000] as const];
  });
}
