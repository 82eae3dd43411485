import { expect, test } from 'vitest';
import { aSentinel, masterRow } from '../../../test/healthy-snapshot.ts';
import type { SentinelState } from './state.ts';
import { keyOf, PauseStarts } from './timer.ts';

const halfAnHour = 1_800_000;
const polled = (...values: number[]): SentinelState[] =>
  values.map((value, i) => aSentinel(i + 1, { master: masterRow({ 'down-after-milliseconds': value }) }));

test('a pause is timed from the poll that first saw it', () => {
  const starts = new PauseStarts();
  expect(starts.remainingMs(polled(1_800_500), 1000)).toBe(halfAnHour);
  expect(starts.remainingMs(polled(1_800_500), 9000)).toBe(halfAnHour - 8000);
  expect(starts.remainingMs(polled(1_800_500), halfAnHour + 1000)).toBe(0);
});

test('a pause with another length starts over', () => {
  const starts = new PauseStarts();
  starts.remainingMs(polled(1_800_500), 0);
  expect(starts.remainingMs(polled(1_860_500), 9000)).toBe(1_860_000);
});

test('a second pause starts over if a poll saw the first one end', () => {
  const starts = new PauseStarts();
  starts.remainingMs(polled(1_800_500), 0);
  expect(starts.remainingMs(polled(5000), 9000)).toBe(0);
  expect(starts.remainingMs(polled(1_800_500), 19_000)).toBe(halfAnHour);
});

test.each([
  ['a resume and a second pause', [5000, 1_800_500], halfAnHour],
  ['two renewals', [1_860_500, 1_800_500], halfAnHour],
  ['a switchover', [20_001, 1_800_500], halfAnHour - 9000],
])('the remaining time accounts for %s between two polls', (_, values, expected) => {
  const starts = new PauseStarts();
  starts.remainingMs(polled(1_800_500), 0);
  for (const value of values) starts.onSet(keyOf(aSentinel(1), polled(value)), value);
  expect(starts.remainingMs(polled(1_800_500), 9000)).toBe(expected);
});

test('a sentinel that missed a resume does not shorten the next pause', () => {
  const starts = new PauseStarts();
  starts.remainingMs(polled(1_800_500, 5000), 0);
  expect(starts.remainingMs(polled(1_800_500, 1_800_500), halfAnHour)).toBe(halfAnHour);
});

test('a pause keeps its start if the sentinel is polled at another address', () => {
  const starts = new PauseStarts();
  starts.remainingMs(polled(1_800_500), 0);
  const moved = polled(1_800_500).map((one) => ({ ...one, address: { host: 'service', port: 26_379 } }));
  expect(starts.remainingMs(moved, halfAnHour)).toBe(0);
});

test('sentinels with the same ID are timed separately', () => {
  const starts = new PauseStarts();
  const copies = polled(1_800_500, 5000).map((one) => ({ ...one, id: 'copied' }));
  starts.remainingMs(copies, 0);
  expect(starts.remainingMs(copies, halfAnHour)).toBe(0);
});
