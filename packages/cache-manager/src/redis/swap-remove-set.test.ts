import { expect, it } from 'vitest';
import { SwapRemoveSet } from './swap-remove-set.ts';

it('contains the items that were added and not deleted', () => {
  const set = new SwapRemoveSet<{ name: string; index: number }>();
  const items = ['a', 'b', 'c', 'd'].map((name) => ({ name, index: 0 }));
  const names = (): string =>
    set.items
      .map(({ name }) => name)
      .toSorted()
      .join('');
  const [a, b, , d] = items;
  for (const item of items) set.add(item);
  for (const item of [b, b, d]) if (item) set.delete(item);
  expect(names()).toBe('ac');
  if (b) set.add(b);
  if (a) set.delete(a);
  expect(names()).toBe('bc');
});
