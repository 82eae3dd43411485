import { getHeapStatistics } from 'node:v8';
import { expect, test, vi } from 'vitest';
import { heldBytesOf, holdLimitError, releaseHeldBytes, reserveHeldBytes } from './hold-limit.ts';

const quarter = getHeapStatistics().heap_size_limit / 4;

test('reservations are refused while they take a quarter of the heap', () => {
  expect([quarter - 1, 100, 1].map(reserveHeldBytes)).toEqual([true, true, false]);
  releaseHeldBytes(100);
  expect(reserveHeldBytes(1)).toBe(true);
  releaseHeldBytes(quarter);
});

test('another copy of the module shares the total', async () => {
  vi.resetModules();
  const copy = await import('./hold-limit.ts');
  expect(copy.reserveHeldBytes).not.toBe(reserveHeldBytes);
  expect([copy.reserveHeldBytes(quarter), reserveHeldBytes(1)]).toEqual([true, false]);
  copy.releaseHeldBytes(quarter);
});

const cyclic: Record<string, unknown> = {};
cyclic['self'] = cyclic;

test.each([
  ['strings and buffers', ['key', Buffer.alloc(10), 5], 13],
  ['nested values', [{ fields: [['a', 'bc']] }, new Map([['d', 'ef']]), new Set(['g'])], 7],
  ['an object that refers to itself', [cyclic], 0],
])('the size of %s', (_, args, bytes) => {
  expect(heldBytesOf(args) - heldBytesOf([])).toBe(bytes);
});

test('the error names the cause, and says that the command has not run', () => {
  expect(holdLimitError()).toMatchObject({
    code: 'HOLD_LIMIT',
    permanent: false,
    message: expect.stringMatching(/has not run.*quarter of the heap/) as string,
  });
});
