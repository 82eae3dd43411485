import { expect, it } from 'vitest';
import { asSentinelUrl } from './url.ts';

it.each([
  ['redis://s1:26379', 'redis+sentinel://s1:26379'],
  ['rediss://user:p/w@s1:26379/0?x=1', 'rediss+sentinel://user:p/w@s1:26379?x=1'],
  ['redis+sentinel://s1/m', 'redis+sentinel://s1/m'],
  ['redis://:a@s1/0,redis://:a@s2', 'redis+sentinel://:a@s1,redis+sentinel://:a@s2'],
  ['redis://s1?db=1&family=6&sentinelPassword=p@ss', 'redis+sentinel://s1?family=6&sentinelPassword=p@ss'],
  ['s1:26379', 's1:26379'],
])('%s becomes %s', (url, expected) => {
  expect(asSentinelUrl(url)).toBe(expected);
});
