import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Pacer } from './pacer.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

function countingPacer(ratePerSecond: number, capacity = Infinity): { pacer: Pacer; started: () => number } {
  let started = 0;
  const startOperation = (): boolean => {
    if (started >= capacity) return false;
    started += 1;
    return true;
  };
  return { pacer: new Pacer({ ratePerSecond: () => ratePerSecond, startOperation }), started: () => started };
}

test.each([1, 30, 200, 1000])('starts %i operations per second', (rate) => {
  const { pacer, started } = countingPacer(rate);
  pacer.start();
  vi.advanceTimersByTime(1000);
  expect(started()).toBe(rate);
  pacer.stop();
  vi.advanceTimersByTime(1000);
  expect(started()).toBe(rate);
});

test('does not make up for skipped operations in one burst', () => {
  let capacity = false;
  let started = 0;
  const startOperation = (): boolean => {
    if (capacity) started += 1;
    return capacity;
  };
  const pacer = new Pacer({ ratePerSecond: () => 100, startOperation });
  pacer.start();
  vi.advanceTimersByTime(10_000);
  capacity = true;
  vi.advanceTimersByTime(5);
  expect(started).toBe(5);
  pacer.stop();
});
