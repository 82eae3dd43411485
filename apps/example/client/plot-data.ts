import type { LaneName, LaneSample, PhaseMessage, SamplesMessage } from '../src/page/messages.ts';

/** A time range in Unix milliseconds. */
export type Span = { from: number; to: number };

export function within(samples: readonly SamplesMessage[], { from }: Span): readonly SamplesMessage[] {
  const first = samples.findIndex(({ at }) => at >= from);
  // Include one earlier sample, so that the line starts at the left edge.
  return first === -1 ? [] : samples.slice(Math.max(0, first - 1));
}

/**
 * Timestamps, acknowledged per second, and failed per second. `null` if the lane was off or nothing failed.
 */
export function throughput(
  samples: readonly SamplesMessage[],
  lane: LaneName,
): [number[], (number | null)[], (number | null)[]] {
  const perSecond = samples.map((message) => {
    const sample = sampleOf(message, lane);
    const factor = 1000 / message.intervalMs;
    return sample && { acknowledged: sample.acknowledged * factor, failed: sample.failed * factor };
  });
  return [
    samples.map(({ at }) => at),
    perSecond.map((each) => each?.acknowledged ?? null),
    perSecond.map((each) => each?.failed || null),
  ];
}

/** For each sample, how many of the writes that were acknowledged in its interval were later found to be lost. */
export function lostWrites(samples: readonly SamplesMessage[], lane: LaneName): number[] {
  const [first] = samples;
  const from = first ? first.at - first.intervalMs : 0;
  const times = samples
    .flatMap((message) => sampleOf(message, lane)?.lostAt ?? [])
    .filter((at) => at > from)
    .sort((a, b) => a - b);
  let next = 0;
  return samples.map(({ at }) => {
    const start = next;
    while ((times[next] ?? Infinity) <= at) next += 1;
    return next - start;
  });
}

/** The 99th percentile of each lane's latencies. `null`: nothing was acknowledged. */
export function latencies(
  samples: readonly SamplesMessage[],
  lanes: readonly LaneName[],
): [number[], ...(number | null)[][]] {
  return [
    samples.map(({ at }) => at),
    ...lanes.map((lane) => samples.map((message) => sampleOf(message, lane)?.latency?.p99Ms ?? null)),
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

function sampleOf({ lanes }: SamplesMessage, lane: LaneName): LaneSample | undefined {
  return lanes.find((sample) => sample.lane === lane);
}
