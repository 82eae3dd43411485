import { stat } from 'node:fs';
import { expect, test } from 'vitest';
import { now } from '../clock.ts';
import { scheduleHold } from './due-holds.ts';
import {
  afterNextPoll,
  expectPromotion,
  isLagging,
  registerDeferredWriter,
  mustWait,
  needsTimedRead,
  msSinceLastPoll,
  monitorEventLoop,
} from './event-loop-lag.ts';

function standStill(ms: number): void {
  const end = now() + ms;
  while (now() < end);
}

/** On a busy machine any turn may be long. Resolves after one that was not. */
async function untilRead(): Promise<void> {
  do await new Promise(setImmediate);
  while (isLagging());
}

/** Promotions that earlier tests expected are over. */
async function untilCalm(): Promise<void> {
  do {
    await untilRead();
    standStill(30);
  } while (isLagging());
}

test('a process that stands still until a hold is due begins it before a late writer writes', async () => {
  const unwatch = monitorEventLoop();
  await untilRead();
  const leave = registerDeferredWriter({ pause() {}, resume() {} });
  const order: string[] = [];
  scheduleHold(() => void order.push('held'), now() + 20);
  const written = new Promise<void>((resolve) => {
    setImmediate(() => {
      order.push('written');
      resolve();
    });
  });
  standStill(30);
  await written;
  leave();
  unwatch();
  expect(order).toEqual(['held', 'written']);
});

test('a long turn after many short ones is noticed, and so is its end', async () => {
  const unwatch = monitorEventLoop();
  for (let turn = 0; turn < 1000; turn++) await untilRead();
  standStill(90);
  expect(isLagging()).toBe(true);
  await new Promise<void>((resolve) => afterNextPoll(resolve));
  await untilRead();
  expect(msSinceLastPoll()).toBeLessThan(90);
  unwatch();
});

test('a client may write for 90 ms without reading, and for 25 ms when a promotion may follow', async () => {
  const unwatch = monitorEventLoop();
  await untilCalm();
  standStill(90);
  expect(isLagging()).toBe(true);
  await untilRead();
  expectPromotion();
  standStill(30);
  expect(isLagging()).toBe(true);
  unwatch();
});

test('who has waited in vain writes, unless a promotion may follow', async () => {
  const unwatch = monitorEventLoop();
  await untilCalm();
  standStill(90);
  expect([mustWait(false), mustWait(true)]).toEqual([true, false]);
  expectPromotion();
  expect([mustWait(false), mustWait(true)]).toEqual([true, true]);
  unwatch();
});

test.each([
  [44, false, false],
  [45, false, true],
  [24, true, false],
  [25, true, true],
])(
  'a turn of %d ms, a promotion may follow: %s. The next read is timed: %s',
  (turnMs, mayPromote, isTimed) => {
    expect(needsTimedRead(turnMs, mayPromote)).toBe(isTimed);
  },
);

test('a process that has slept has nothing to read', async () => {
  const unwatch = monitorEventLoop();
  const sleep = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 100));
  await expect.poll(() => sleep().then(isLagging)).toBe(false);
  unwatch();
});

test('writers of the end of a turn wait for one more where there may be news, and not again before they have written', async () => {
  const unwatch = monitorEventLoop();
  await untilCalm();
  const order: string[] = [];
  const leave = registerDeferredWriter({
    pause: () => void order.push('pause'),
    resume() {
      order.push('resume');
      // As node-redis does.
      setImmediate(() => order.push('written'));
    },
  });
  // This is called in the phase in which the process also reads, so that the news may be as old at the end of the turn.
  const longTurn = (): Promise<void> =>
    new Promise((resolve) => {
      stat('.', () => {
        standStill(100);
        setImmediate(resolve);
      });
    });
  while (!order.includes('written')) await longTurn();
  expect(order.slice(0, 3)).toEqual(['pause', 'resume', 'written']);
  leave();
  unwatch();
});
