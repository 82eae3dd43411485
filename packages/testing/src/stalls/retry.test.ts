import { afterEach, expect, test } from 'vitest';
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
