import { expect, test, vi } from 'vitest';
import { now } from '../clock.ts';
import {
  afterNextPoll,
  expectPromotion,
  isLagging,
  mustWait,
  needsTimedRead,
  msSinceLastPoll,
  monitorEventLoop,
} from './event-loop-lag.ts';

function stall(ms: number): void {
  const end = now() + ms;
  while (now() < end);
}

/** Resolves after a short event-loop iteration. On a busy machine, any iteration may be slow. */
async function untilNotLagging(): Promise<void> {
  do await new Promise(setImmediate);
  while (isLagging());
}

/** Waits until no promotion from an earlier test is expected any more. */
async function untilNoPromotionExpected(): Promise<void> {
  do {
    await untilNotLagging();
    stall(30);
  } while (isLagging());
}

test('detects a stall after many short iterations, and its end', async () => {
  const stopMonitoring = monitorEventLoop();
  for (let iteration = 0; iteration < 1000; iteration++) await untilNotLagging();
  stall(90);
  expect(isLagging()).toBe(true);
  await new Promise<void>((resolve) => afterNextPoll(resolve));
  await untilNotLagging();
  expect(msSinceLastPoll()).toBeLessThan(90);
  stopMonitoring();
});

test('reports lag after 90 ms without a poll, or after 25 ms if a promotion is expected', async () => {
  const stopMonitoring = monitorEventLoop();
  await untilNoPromotionExpected();
  stall(90);
  expect(isLagging()).toBe(true);
  await untilNotLagging();
  expectPromotion();
  stall(30);
  expect(isLagging()).toBe(true);
  stopMonitoring();
});

test('a client waits for a poll only once, unless a promotion is expected', async () => {
  const stopMonitoring = monitorEventLoop();
  await untilNoPromotionExpected();
  stall(90);
  expect([mustWait(false), mustWait(true)]).toEqual([true, false]);
  expectPromotion();
  expect([mustWait(false), mustWait(true)]).toEqual([true, true]);
  stopMonitoring();
});

test.each([
  [44, false, false],
  [45, false, true],
  [24, true, false],
  [25, true, true],
])(
  'after an iteration of %d ms (promotion expected: %s), a timer samples before the next poll: %s',
  (iterationMs, mayPromote, isTimed) => {
    expect(needsTimedRead(iterationMs, mayPromote)).toBe(isTimed);
  },
);

test('idle time does not count as lag', async () => {
  const stopMonitoring = monitorEventLoop();
  const sleep = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 100));
  await expect.poll(() => sleep().then(isLagging)).toBe(false);
  stopMonitoring();
});

test('the age of an event has no upper limit, because a reply can be older than any stall', async () => {
  // A new copy has not polled yet.
  vi.resetModules();
  const { maxEventAgeMs } = await import('./event-loop-lag.ts');
  expect(maxEventAgeMs()).toBe(Infinity);
});
