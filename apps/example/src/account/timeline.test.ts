import { expect, test } from 'vitest';
import type { Interval } from '../load/load-generator.ts';
import { maxSamples, type Sample } from '../page/messages.ts';
import { Timeline } from './timeline.ts';

function interval(at: number, lostAt: readonly number[] = []): Interval {
  const lane = { enabled: true, ratePerSecond: 100, acknowledged: 25, failed: 0, p99Ms: 1 };
  const lanes = [
    { ...lane, lane: 'ioredis', lostAt: [] },
    { ...lane, lane: 'ioredis-sentinel', lostAt },
  ] as const;
  return { type: 'interval', at, intervalMs: 250, stalled: false, lanes };
}

/** Each sample as its time, followed by the losses of its lanes. */
function losses(samples: readonly Sample[]): number[][] {
  return samples.map(({ at, lanes }) => [at, ...lanes.map(({ lost }) => lost)]);
}

test('a lost write counts where it was acknowledged, unless that is before the first sample', () => {
  const timeline = new Timeline();
  for (const at of [500, 750, 1000]) timeline.add(interval(at));
  expect(losses(timeline.add(interval(1250, [750, 100, 300, 600])))).toEqual([
    [500, 0, 1],
    [750, 0, 2],
    [1250, 0, 0],
  ]);
  timeline.add(interval(1500, [700, 1400]));
  expect(losses(timeline.samples)).toEqual([
    [500, 0, 1],
    [750, 0, 3],
    [1000, 0, 0],
    [1250, 0, 0],
    [1500, 0, 1],
  ]);
});

test('keeps five minutes', () => {
  const timeline = new Timeline();
  for (let i = 1; i <= maxSamples + 4; i += 1) timeline.add(interval(i * 250));
  expect(timeline.samples).toHaveLength((5 * 60_000) / 250);
  expect(timeline.samples[0]?.at).toBe(1250);
});
