import { expect, test } from 'vitest';
import { decodePause, encodePause } from './pause.ts';

test.each([
  [5000, 30, 1_800_500],
  [30_000, 10, 603_000],
  [200, 1440, 86_400_020],
  [99_990, 60, 3_609_999],
])('a pause encodes an original value of %i ms', (downAfterMs, minutes, value) => {
  expect(encodePause(downAfterMs, minutes)).toBe(value);
  expect(decodePause(value)).toEqual({ lengthMs: minutes * 60_000, downAfterMs });
});

test.each([
  [1234, 30],
  [100_000, 30],
  [5000, 9],
])('%i ms cannot be encoded in a pause of %i minutes', (downAfterMs, minutes) => {
  expect(encodePause(downAfterMs, minutes)).toBeUndefined();
});

test.each([
  200, 5000, 30_000, 60_000, 65_000, 600_000, 1_000_000, 1_800_000, 3_600_000, 10_000_000, 86_400_000,
])('the ordinary value %i is not a pause', (downAfterMs) => expect(decodePause(downAfterMs)).toBeUndefined());
