import { expect, it } from 'vitest';
import { RecentKeys } from './recent-keys.ts';

function withKeys(keys: string): { recent: RecentKeys<number>; evicted: string[] } {
  const evicted: string[] = [];
  const recent = new RecentKeys<number>(3, (key) => evicted.push(key));
  for (const [at, key] of keys.split('').entries()) recent.set(key, at);
  return { recent, evicted };
}

it.each([
  ['abcde', 'abcde', ''],
  ['abcdef', 'def', 'abc'],
  ['abcaef', 'aef', 'bc'],
  ['aaaaaaa', 'a', ''],
])('of the keys %s, it keeps %s and evicts "%s"', (keys, kept, dropped) => {
  const { recent, evicted } = withKeys(keys);
  expect([recent.entries().map(([key]) => key), evicted]).toEqual([kept.split(''), dropped.split('')]);
});

it('has only the latest value of a key, until that is taken', () => {
  const { recent } = withKeys('abca');
  expect(recent.entries()).toEqual(Object.entries({ b: 1, c: 2, a: 3 }));
  expect([recent.take('a'), recent.get('a')]).toEqual([3, undefined]);
});
