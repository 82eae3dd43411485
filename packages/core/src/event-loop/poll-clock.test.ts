import { stat } from 'node:fs/promises';
import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { fullPoll } from '../../test/support/full-poll.ts';
import { untilClockIsQuiet } from '../../test/support/quiet-clock.ts';
import { now } from '../clock.ts';
import {
  advancePollClock,
  busyMsSincePoll,
  followPollClock,
  keepPollClockRecent,
  markYield,
  notePollAfter,
  polledThrough,
  refreshPollClock,
} from './poll-clock.ts';

const advance = (): Promise<void> => new Promise((resolve) => advancePollClock(resolve));

beforeAll(untilClockIsQuiet);

test('one check phase proves no poll, and two do', async () => {
  await fullPoll();
  const start = now();
  await advance();
  expect(polledThrough()).toBeLessThan(start);
  await advance();
  expect(polledThrough()).toBeGreaterThan(start);
});

test('two requests in one iteration advance the clock once', async () => {
  await fullPoll();
  const start = now();
  await Promise.all([advance(), advance()]);
  expect(polledThrough()).toBeLessThan(start);
});

test('a poll that is known to have begun counts from the next check phase, and an earlier one changes nothing', async () => {
  await fullPoll();
  const start = now();
  notePollAfter({ at: start, idleMs: 0 });
  notePollAfter({ at: start - 1000, idleMs: 0 });
  expect(polledThrough()).toBeLessThan(start);
  await advance();
  expect(polledThrough()).toBe(start);
});

test.each([
  ['in an earlier iteration counts from the next check phase', () => new Promise(setImmediate), true],
  ['in the poll phase proves no poll', () => stat('.'), false],
])('the end of a slow callback %s', async (_, enterPhase, counts) => {
  await fullPoll();
  await enterPhase();
  const { at } = markYield(now() - 60);
  await advance();
  expect(polledThrough() >= at).toBe(counts);
});

test.each([
  [10, false],
  [11, true],
])('a clock that is %i ms old is advanced in the background: %s', async (ageMs, isAdvanced) => {
  await fullPoll();
  const before = polledThrough();
  keepPollClockRecent(before + ageMs);
  await new Promise(setImmediate);
  expect(polledThrough() > before).toBe(isAdvanced);
});

test('a follower is called once the event loop runs', async () => {
  const callback = vi.fn<() => void>();
  followPollClock(callback);
  await new Promise(setImmediate);
  expect(callback).toHaveBeenCalledOnce();
});

test('a callback that throws does not strand the others', async () => {
  const [uncaught, callback] = [vi.fn<(error: unknown) => void>(), vi.fn<() => void>()];
  const error = new Error('from a listener');
  process.setUncaughtExceptionCaptureCallback(uncaught);
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  advancePollClock(() => {
    throw error;
  });
  advancePollClock(callback);
  await expect.poll(() => callback, { interval: 1 }).toHaveBeenCalledOnce();
  expect(uncaught).toHaveBeenCalledExactlyOnceWith(error);
});

test('a stall counts as busy time, and waiting for I/O does not', async () => {
  await fullPoll();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  const idleMs = performance.nodeTiming.idleTime;
  while (performance.nodeTiming.idleTime < idleMs + 5) await sleep(6);
  expect(busyMsSincePoll()).toBeGreaterThan(4);
  expect(busyMsSincePoll()).toBeLessThan(now() - polledThrough() - 4);
});

test.each(['once', 'again'])('the clock advances by itself only while it is refreshed, %s', async () => {
  const start = now();
  refreshPollClock(5000);
  await expect.poll(polledThrough, { interval: 5 }).toBeGreaterThan(start + 10);
  refreshPollClock(0);
  await untilClockIsQuiet();
  const last = polledThrough();
  await sleep(5);
  expect(polledThrough()).toBe(last);
});

async function onDeno(): Promise<{ readonly advancePollClock: typeof advancePollClock }> {
  vi.resetModules();
  vi.doMock('../runtime.ts', () => ({ isDeno: true, isNode: false }));
  onTestFinished(() => {
    vi.doUnmock('../runtime.ts');
    vi.resetModules();
  });
  return await import('./poll-clock.ts');
}

test('on Deno, the clock advances only after as many iterations as a poll can take', async () => {
  const copy = await onDeno();
  const onAdvance = vi.fn<() => void>();
  copy.advancePollClock(onAdvance);
  for (let i = 0; i < 61; i++) await new Promise(setImmediate);
  expect(onAdvance).not.toHaveBeenCalled();
  await expect.poll(() => onAdvance.mock.calls.length).toBe(1);
});

test('on Deno, that also holds after a callback has thrown', async () => {
  const copy = await onDeno();
  const thrown = Promise.withResolvers<unknown>();
  process.setUncaughtExceptionCaptureCallback(thrown.resolve);
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  const onAdvance = vi.fn<() => void>();
  copy.advancePollClock(() => {
    throw new Error('from a listener');
  });
  copy.advancePollClock(onAdvance);
  await thrown.promise;
  for (let i = 0; i < 61; i++) await new Promise(setImmediate);
  expect(onAdvance).not.toHaveBeenCalled();
  await expect.poll(() => onAdvance.mock.calls.length).toBe(1);
});
