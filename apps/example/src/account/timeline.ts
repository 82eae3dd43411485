import type { Interval } from '../load/load-generator.ts';
import { type LaneSample, maxSamples, type Sample } from '../page/messages.ts';

/** The samples of the chart. A loss is found long after its write, and is added to the sample of that write. */
export class Timeline {
  #samples: readonly Sample[] = [];

  /** Oldest first. */
  get samples(): readonly Sample[] {
    return this.#samples;
  }

  /** Returns the new sample, after the earlier ones that the interval's losses have changed. */
  add(interval: Interval): readonly Sample[] {
    const before = new Set(this.#samples);
    const samples = [...this.#samples.slice(1 - maxSamples), sampleOf(interval)];
    for (const { lane, lostAt } of interval.lanes) {
      for (const [index, lost] of countBySample(samples, lostAt)) {
        const sample = samples[index] as Sample;
        const lanes = sample.lanes.map((each) =>
          each.lane === lane ? { ...each, lost: each.lost + lost } : each,
        );
        samples[index] = { ...sample, lanes };
      }
    }
    this.#samples = samples;
    return samples.filter((sample) => !before.has(sample));
  }
}

function sampleOf({ at, intervalMs, stalled, lanes }: Interval): Sample {
  return { at, intervalMs, stalled, lanes: lanes.map(laneSampleOf) };
}

function laneSampleOf(interval: Interval['lanes'][number]): LaneSample {
  const { lane, enabled, ratePerSecond, acknowledged, failed, p99Ms } = interval;
  return { lane, enabled, ratePerSecond, acknowledged, failed, lost: 0, p99Ms };
}

/** How many of the times fall into each sample, by its index. Times before the first sample are left out. */
function countBySample(samples: readonly Sample[], times: readonly number[]): Map<number, number> {
  const counts = new Map<number, number>();
  const [first] = samples;
  const from = first ? first.at - first.intervalMs : Infinity;
  let index = 0;
  for (const time of times.filter((at) => at > from).sort((a, b) => a - b)) {
    while (index < samples.length - 1 && (samples[index] as Sample).at < time) index += 1;
    counts.set(index, (counts.get(index) ?? 0) + 1);
  }
  return counts;
}
