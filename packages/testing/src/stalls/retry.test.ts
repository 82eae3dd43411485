import { tracingChannel } from 'node:diagnostics_channel';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { retryOnStall } from './retry.ts';
import { blockEventLoop } from './stall.ts';

// These tests fail on purpose, so keep them out of the retry report.
afterEach(({ task }) => {
  Reflect.deleteProperty(task.meta, 'retryReasons');
});

/** A test that stalls in every attempt, and fails the given number of times. */
function flakyTest(failures: number): { run: () => Promise<number>; attempts: () => number } {
  let attempts = 0;
  const run = async (): Promise<number> => {
    attempts += 1;
    blockEventLoop(60);
    if (attempts <= failures) throw new Error(`failure ${attempts}`);
    return attempts;
  };
  return { run, attempts: () => attempts };
}

test('retries a test that failed after a stall, up to `tries` times', async () => {
  const retries: unknown[] = [];
  const onRetry = (error: unknown, stalledMs: number): void =>
    void retries.push([String(error), stalledMs >= 40]);
  expect(await retryOnStall(flakyTest(2).run, { onRetry })).toBe(3);
  expect(retries).toEqual([
    ['Error: failure 1', true],
    ['Error: failure 2', true],
  ]);
  const alwaysFails = flakyTest(Infinity);
  await expect(retryOnStall(alwaysFails.run, { tries: 2 })).rejects.toThrow('failure 2');
  expect(alwaysFails.attempts()).toBe(2);
});

test.each([
  ['the event loop did not stall', { stallMs: Infinity }],
  ['shouldRetry returns false', { shouldRetry: () => false }],
])('does not retry if %s', async (_, options) => {
  const { run, attempts } = flakyTest(1);
  await expect(retryOnStall(run, options)).rejects.toThrow('failure 1');
  expect(attempts()).toBe(1);
});

test.each([
  ['during a failover', 2],
  ['long before a failover', 1],
  ['after a failover', 1],
] as const)("with `during: 'failover'`, a stall %s leads to %i attempts", async (when, expected) => {
  const { start, asyncEnd } = tracingChannel('switchmaster:failover');
  const stallIf = async (time: typeof when): Promise<void> => {
    if (time === when) offsetMs += 50;
    await vi.advanceTimersByTimeAsync(200);
  };
  let [attempts, offsetMs] = [0, 0];
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => Date.now() + offsetMs);
  onTestFinished(() => {
    clock.mockRestore();
    vi.useRealTimers();
  });
  const run = async (): Promise<void> => {
    attempts += 1;
    const failover = {};
    await stallIf('long before a failover');
    start.publish(failover);
    await stallIf('during a failover');
    asyncEnd.publish(failover);
    await stallIf('after a failover');
    throw new Error('rejected');
  };
  await expect(retryOnStall(run, { during: 'failover', stallMs: 1, tries: 2 })).rejects.toThrow('rejected');
  expect(attempts).toBe(expected);
});

test('works where setInterval() returns a number, as in jsdom', async () => {
  vi.stubGlobal('setInterval', () => 0);
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(await retryOnStall(flakyTest(0).run)).toBe(1);
});
