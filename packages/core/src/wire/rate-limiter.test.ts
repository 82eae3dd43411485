import { expect, it } from 'vitest';
import { RateLimiter } from './rate-limiter.ts';

it('allows the limit within one second, and again in the next', () => {
  const quota = new RateLimiter(3);
  const times = [0, 0, 999, 999, 999, 1000, 1500, 1999, 1999, 5000];
  expect(times.map((atMs) => quota.take(atMs))).toEqual([
    ...[true, true, true, false, false],
    ...[true, true, true, false],
    true,
  ]);
});
