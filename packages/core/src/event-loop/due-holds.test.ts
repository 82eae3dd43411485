import { expect, test, vi } from 'vitest';
import { now } from '../clock.ts';
import { applyDueHolds, scheduleHold } from './due-holds.ts';

test('applyDueHolds() starts each due hold once', () => {
  const held: string[] = [];
  const [first, second, later] = ['first', 'second', 'later'].map((name) => () => void held.push(name)) as [
    () => void,
    () => void,
    () => void,
  ];
  scheduleHold(first, now() + 60_000);
  scheduleHold(second, now() - 1);
  scheduleHold(later, now() + 60_000);
  applyDueHolds();
  expect(held).toEqual(['second']);
  scheduleHold(first, now() - 1);
  applyDueHolds();
  applyDueHolds();
  expect(held).toEqual(['second', 'first']);
  scheduleHold(later, Infinity);
});

test('a canceled hold does not start', () => {
  const held: string[] = [];
  const hold = (): void => void held.push('held');
  scheduleHold(hold, now() - 1);
  scheduleHold(hold, Infinity);
  applyDueHolds();
  expect(held).toEqual([]);
});

test('a hold scheduled by one copy of the package is started by another copy', async () => {
  const held: string[] = [];
  scheduleHold(() => void held.push('held'), now() - 1);
  vi.resetModules();
  const copy = await import('./due-holds.ts');
  expect(copy.applyDueHolds).not.toBe(applyDueHolds);
  copy.applyDueHolds();
  expect(held).toEqual(['held']);
});
