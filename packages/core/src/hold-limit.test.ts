import { getHeapStatistics } from 'node:v8';
import { fillHoldLimit } from '@switchmaster/test-support/hold-limit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { holdLimitBytes, holdLimitError, reserve } from './hold-limit.ts';

const mib = 1024 * 1024;
const commandBytes = 3072;

test.each([
  [2048 + 96, 512],
  [256 + 96, 64],
  [128, 16],
])('with a heap limit of %i MiB, held commands may take %i MiB', (heap, limit) => {
  expect(holdLimitBytes(heap * mib)).toBe(limit * mib);
});

test('the last reservation may exceed the limit, and is released only once', () => {
  onTestFinished(fillHoldLimit(reserve));
  const last = reserve([], 1000);
  expect(reserve([])).toBeUndefined();
  last?.release();
  last?.release();
  const next = [reserve([]), reserve([])];
  next[0]?.release();
  expect(next.map(Boolean)).toEqual([true, false]);
});

test('a caller with a share is refused first', () => {
  onTestFinished(fillHoldLimit((args) => reserve(args, 1, 0.5)));
  const reservations = [reserve([], 1, 0.5), reserve([], 1, 0.5), reserve([])];
  for (const reservation of reservations) reservation?.release();
  expect(reservations.map(Boolean)).toEqual([true, false, true]);
});

test('another copy of the module shares the total', async () => {
  vi.resetModules();
  const copy = await import('./hold-limit.ts');
  expect(copy.reserve).not.toBe(reserve);
  const all = copy.reserve([], 2 ** 30);
  onTestFinished(() => all?.release());
  expect(reserve([])).toBeUndefined();
});

const cyclic: Record<string, unknown> = {};
cyclic['self'] = cyclic;

test.each([
  ['strings and buffers', ['key', Buffer.alloc(10), 5], 13],
  ['nested values', [{ fields: [['a', 'bc']] }, new Map([['d', 'ef']]), new Set(['g'])], 7],
  ['an object that refers to itself', [cyclic], 0],
])('the size of %s', (_, args, bytes) => {
  const limit = holdLimitBytes(getHeapStatistics().heap_size_limit);
  const reachesLimit = (padding: number): boolean => {
    const rest = limit - bytes - padding;
    const reservations = [
      reserve('x'.repeat(rest % commandBytes), Math.floor(rest / commandBytes)),
      reserve(args, 0),
      reserve([]),
    ];
    for (const reservation of reservations) reservation?.release();
    return reservations[2] === undefined;
  };
  expect([reachesLimit(1), reachesLimit(0)]).toEqual([false, true]);
});

test('the error names the cause, and says that the command has not run', () => {
  expect(holdLimitError()).toMatchObject({
    code: 'HOLD_LIMIT',
    permanent: false,
    message: expect.stringMatching(/has not run.*quarter of the heap/) as string,
  });
});
