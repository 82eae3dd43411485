import { expect, test } from 'vitest';
import { ReconnectPolicy } from './reconnect-policy.ts';

test.each([
  [0, 0, 0],
  [1, 0, 50],
  [10, 0, 500],
  [11, 0, 500],
  [1000, 0, 500],
  [1000, 200, 300],
  [1000, 5000, 0],
])('by default, retry %i after an attempt of %i ms waits %i ms', (retries, attemptMs, delayMs) => {
  const policy = new ReconnectPolicy({}, () => false);
  const cause = new Error('ECONNREFUSED');
  policy.onFailedAttempt(cause, attemptMs);
  expect(policy.next(retries, cause)).toBe(delayMs);
});
