import { expect, it } from 'vitest';
import { asSentinelUrl, withoutName } from './url.ts';

it.each([
  ['redis://s1:26379', 'redis+sentinel://s1:26379'],
  ['rediss://user:p/w@s1:26379/0?x=1', 'rediss+sentinel://user:p/w@s1:26379?x=1'],
  ['redis+sentinel://s1/m', 'redis+sentinel://s1/m'],
  ['redis://:a@s1/0,redis://:a@s2', 'redis+sentinel://:a@s1,redis+sentinel://:a@s2'],
  [
    'redis://s1?db=1&family=6&sentinelPassword=p@ss',
    'redis+sentinel://s1?db=1&family=6&sentinelPassword=p@ss',
  ],
  ['redis://s1:26379/2', 'redis+sentinel://s1:26379?db=2'],
  ['s1:26379', 's1:26379'],
])('%s becomes %s', (url, expected) => {
  expect(asSentinelUrl(url)).toBe(expected);
});

it.each([
  ['redis+sentinel://s1/m', 'redis+sentinel://s1'],
  ['redis+sentinel://s1/7', 'redis+sentinel://s1'],
  ['redis+sentinel://s1/m/2', 'redis+sentinel://s1?db=2'],
  ['redis+sentinel://s1/2#m', 'redis+sentinel://s1?db=2'],
  ['redis-sentinel://s1/2?sentinelMasterId=m', 'redis-sentinel://s1?db=2'],
])('%s keeps its database without its name', (url, expected) => {
  expect(withoutName(url)).toBe(expected);
});
