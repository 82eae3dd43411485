import { expect, test } from 'vitest';
import { trackPause } from './settings.ts';

const at = { host: 's1', port: 26_379 };
const halfAnHour = { at, from: 1_800_500, to: 5000 };

test('a pause is watched from the first time that it is seen, and a new one anew', () => {
  const first = trackPause(undefined, [halfAnHour], 1000);
  expect(first).toEqual({ lengthMs: 1_800_000, since: 1000 });
  expect(trackPause(first, [halfAnHour, { ...halfAnHour }], 9000)).toBe(first);
  expect(trackPause(first, [{ ...halfAnHour, from: 1_860_500 }], 9000)).toMatchObject({ since: 9000 });
  expect(trackPause(first, [], 9000)).toBeUndefined();
});
