import { expect, onTestFinished, test } from 'vitest';
import { now } from '../../src/clock.ts';
import { monitorEventLoop } from '../../src/event-loop/event-loop-lag.ts';
import { lastStallAt, noteTimer } from '../../src/event-loop/stalls.ts';
import { fullPoll } from '../support/full-poll.ts';

test('a stall is known in its own iteration, and afterwards', async () => {
  onTestFinished(monitorEventLoop());
  await fullPoll();
  await fullPoll();

  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);
  const endedAt = now();

  expect(lastStallAt(now())).toBeGreaterThanOrEqual(endedAt);
  await fullPoll();
  expect(lastStallAt(now())).toBeGreaterThanOrEqual(endedAt);
});

test('a timer shows a stall only if a whole failover fits into its delay', () => {
  const firedAt = now();
  noteTimer(firedAt - 50, firedAt);
  expect(lastStallAt(-Infinity)).toBeLessThan(firedAt);
  noteTimer(firedAt - 150, firedAt);
  expect(lastStallAt(-Infinity)).toBe(firedAt);
});
