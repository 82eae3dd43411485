import { expect, test, vi } from 'vitest';
import { now } from '../clock.ts';
import { holdWhatIsDue, planHold } from './due-holds.ts';

test('whoever is about to write begins the holds that are due, each once', () => {
  const held: string[] = [];
  const [first, second, later] = ['first', 'second', 'later'].map((name) => () => void held.push(name)) as [
    () => void,
    () => void,
    () => void,
  ];
  planHold(first, now() + 60_000);
  planHold(second, now() - 1);
  planHold(later, now() + 60_000);
  holdWhatIsDue();
  expect(held).toEqual(['second']);
  planHold(first, now() - 1);
  holdWhatIsDue();
  holdWhatIsDue();
  expect(held).toEqual(['second', 'first']);
  planHold(later, Infinity);
});

test('one that is no longer planned does not begin', () => {
  const held: string[] = [];
  const hold = (): void => void held.push('held');
  planHold(hold, now() - 1);
  planHold(hold, Infinity);
  holdWhatIsDue();
  expect(held).toEqual([]);
});

test('a hold that one copy of the package has planned begins before a write through another', async () => {
  const held: string[] = [];
  planHold(() => void held.push('held'), now() - 1);
  vi.resetModules();
  const copy = await import('./due-holds.ts');
  expect(copy.holdWhatIsDue).not.toBe(holdWhatIsDue);
  copy.holdWhatIsDue();
  expect(held).toEqual(['held']);
});
