import { expect, it } from 'vitest';
import { asSentinelUrl } from './names.ts';

it.each([
  ['redis://s1:26379', 'redis+sentinel://s1:26379'],
  ['rediss://user:p/w@s1:26379/0?x=1', 'rediss+sentinel://user:p/w@s1:26379'],
  ['redis+sentinel://s1/m', 'redis+sentinel://s1/m'],
  ['s1:26379', 's1:26379'],
])('%s becomes %s', (url, expected) => {
  expect(asSentinelUrl(url)).toBe(expected);
});
