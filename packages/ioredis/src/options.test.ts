import { expect, test } from 'vitest';
import { streamOptionsOf } from './options.ts';

test('the stream gets the timeouts that a delayed message must not exceed', () => {
  expect(streamOptionsOf({ commandTimeout: 200, socketTimeout: 300 }).clientTimeoutsMs).toEqual([200, 300]);
});

test.each([
  [1000, 50],
  ['1000', undefined],
  [-1, undefined],
])('only a positive number turns on `blockingTimeout`: %j', (blockingTimeout, graceMs) => {
  expect(streamOptionsOf({ blockingTimeout } as object).blockingGraceMs).toBe(graceMs);
});
