import { expect, test } from 'vitest';
import { nextPollDelay, type PollHistory } from './poll-interval.ts';

test.each<[string, Partial<PollHistory>, number]>([
  ['writes wait for it', { rate: 'fast' }, 3],
  ['writes have waited for 1.5 s', { rate: 'fast', count: 500 }, 50],
  ['and for 5 s more', { rate: 'fast', count: 610 }, 800],
  ['it decides something', { rate: 'medium', count: 100 }, 50],
  ['it was not reached once', { rate: 'medium', failures: 1 }, 100],
  ['it is out of reach', { rate: 'medium', failures: 50 }, 800],
  ['it gives the same answer for ever', { rate: 'medium', count: 100_000 }, 800],
  ['no pause is longer than the idle one', { rate: 'medium', failures: 9, idleMs: 200 }, 200],
  ['all is well', { rate: 'idle' }, 1000],
])('%s', (_, asked, pauseMs) => {
  const all: PollHistory = { rate: 'medium', count: 1, failures: 0, idleMs: 1000, ...asked };
  expect(nextPollDelay(all, 0.5)).toBe(pauseMs);
});
