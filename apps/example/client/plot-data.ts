import type { LaneName, LaneSample, LaneState, PhaseMessage, Sample } from '../src/page/messages.ts';

/** A time range in Unix milliseconds. */
export type Span = { from: number; to: number };

/** What can go wrong with a write. */
export const problems = ['failed', 'lost'] as const;
export type Problem = (typeof problems)[number];

export function within(samples: readonly Sample[], { from }: Span): readonly Sample[] {
  const first = samples.findIndex(({ at }) => at >= from);
  // Include one earlier sample, so that the line starts at the left edge.
  return first === -1 ? [] : samples.slice(Math.max(0, first - 1));
}

/** The times that have a label in a plot of this width. A narrow plot has room for only every second one. */
export function timeTicks({ from, to }: Span, width: number): number[] {
  const steps = width < 420 ? 3 : 6;
  return Array.from({ length: steps + 1 }, (_, i) => from + ((to - from) * i) / steps);
}

/** Timestamps, and acknowledged operations per second. `null` if the lane was off. */
export function throughput(samples: readonly Sample[], lane: LaneName): [number[], (number | null)[]] {
  return [
    samples.map(({ at }) => at),
    samples.map((message) => {
      const sample = sampleOf(message, lane);
      return sample?.enabled ? (sample.acknowledged * 1000) / message.intervalMs : null;
    }),
  ];
}

/**
 * The average throughput up to the sample at `index`, or `null` if the lane was off. It covers at least a second and three
 * operations, because at a low rate most samples have none.
 */
export function averageThroughput(samples: readonly Sample[], lane: LaneName, index: number): number | null {
  let acknowledged = 0;
  let elapsedMs = 0;
  for (const message of samples.slice(0, index + 1).toReversed()) {
    const sample = sampleOf(message, lane);
    if (!sample?.enabled) break;
    acknowledged += sample.acknowledged;
    elapsedMs += message.intervalMs;
    if (elapsedMs >= Math.max(1000, 3000 / sample.ratePerSecond)) break;
  }
  return elapsedMs === 0 ? null : (acknowledged * 1000) / elapsedMs;
}

/** The highest rate at which the lane ran in these samples, and at least 1. */
export function highestRate(samples: readonly Sample[], lane: LaneName): number {
  const running = samples
    .flatMap((message) => sampleOf(message, lane) ?? [])
    .filter(({ enabled }) => enabled);
  return Math.max(1, ...running.map(({ ratePerSecond }) => ratePerSecond));
}

/** The intervals of the time range in which a lane's writes failed, or were acknowledged and later lost. */
export function problemsIn(
  samples: readonly Sample[],
  span: Span,
  lane: LaneName,
  problem: Problem,
): (Span & { count: number })[] {
  return samples.flatMap((sample, i) => {
    const { at, intervalMs } = sample;
    const count = sampleOf(sample, lane)?.[problem] ?? 0;
    if (count === 0 || at < span.from) return [];
    return { from: Math.max(span.from, samples[i - 1]?.at ?? at - intervalMs), to: at, count };
  });
}

/** The enabled lanes, and the disabled ones that have failed or lost writes in the time range. */
export function plottedLanes(
  lanes: readonly LaneState[],
  samples: readonly Sample[],
  span: Span,
): LaneState[] {
  return lanes.filter(
    ({ name, enabled }) =>
      enabled || problems.some((each) => problemsIn(samples, span, name, each).length > 0),
  );
}

/** The 99th percentile of each lane's latencies. `null`: nothing was acknowledged. */
export function latencies(
  samples: readonly Sample[],
  lanes: readonly LaneName[],
): [number[], ...(number | null)[][]] {
  return [
    samples.map(({ at }) => at),
    ...lanes.map((lane) => samples.map((message) => sampleOf(message, lane)?.p99Ms ?? null)),
  ];
}

/** The time ranges in which commands were held. */
export function holds(phases: readonly PhaseMessage[], { to }: Span): Span[] {
  return phases
    .filter(({ phase }) => phase === 'hold')
    .map(({ at, failover }) => {
      const end = phases.find((each) => {
        return (
          each.failover === failover && each.at >= at && (each.phase === 'moved' || each.phase === 'released')
        );
      });
      return { from: at, to: end?.at ?? to };
    });
}

function sampleOf({ lanes }: Sample, lane: LaneName): LaneSample | undefined {
  return lanes.find((sample) => sample.lane === lane);
}
