import type { LaneName, LaneSample, LaneState, PhaseMessage, Sample } from '../src/page/messages.ts';

/** A time range in Unix milliseconds. */
export type Span = { from: number; to: number };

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

/**
 * Timestamps, acknowledged per second, and failed per second. `null` if the lane was off or nothing failed.
 */
export function throughput(
  samples: readonly Sample[],
  lane: LaneName,
): [number[], (number | null)[], (number | null)[]] {
  const perSecond = samples.map((message) => {
    const sample = sampleOf(message, lane);
    const factor = 1000 / message.intervalMs;
    return sample?.enabled
      ? { acknowledged: sample.acknowledged * factor, failed: sample.failed * factor }
      : undefined;
  });
  return [
    samples.map(({ at }) => at),
    perSecond.map((each) => each?.acknowledged ?? null),
    perSecond.map((each) => each?.failed || null),
  ];
}

/** For each sample, how many of the writes that were acknowledged in its interval were later found to be lost. */
export function lostWrites(samples: readonly Sample[], lane: LaneName): number[] {
  return samples.map((sample) => sampleOf(sample, lane)?.lost ?? 0);
}

/** The enabled lanes, and the disabled ones that have lost writes in these samples. */
export function plottedLanes(lanes: readonly LaneState[], samples: readonly Sample[]): LaneState[] {
  return lanes.filter(({ name, enabled }) => enabled || lostWrites(samples, name).some((lost) => lost > 0));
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
