import { expect, test } from 'vitest';
import { nextPollDelay, type PollHistory } from './poll-interval.ts';

test.each<[string, Partial<PollHistory>, number]>([
  ['fast rate', { rate: 'fast' }, 3],
  ['fast rate after 1.5 s', { rate: 'fast', count: 500 }, 50],
  ['fast rate after another 5 s', { rate: 'fast', count: 610 }, 800],
  ['medium rate', { rate: 'medium', count: 100 }, 50],
  ['medium rate after one failure', { rate: 'medium', failures: 1 }, 100],
  ['medium rate after many failures', { rate: 'medium', failures: 50 }, 800],
  ['medium rate after many polls', { rate: 'medium', count: 100_000 }, 800],
  ['the delay never exceeds the idle interval', { rate: 'medium', failures: 9, idleMs: 200 }, 200],
  ['idle rate', { rate: 'idle' }, 1000],
])('%s', (_, history, delayMs) => {
  const all: PollHistory = { rate: 'medium', count: 1, failures: 0, idleMs: 1000, ...history };
  expect(nextPollDelay(all, 0.5)).toBe(delayMs);
});
