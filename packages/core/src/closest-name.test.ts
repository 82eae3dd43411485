import { expect, test } from 'vitest';
import { closestName } from './closest-name.ts';

test.each([
  ['sentinals', 'sentinels'],
  ['sentinal', 'sentinel'],
  ['SENTINELS', 'sentinels'],
  ['nmae', 'name'],
  ['grace', 'graceMs'],
  ['ttl', 'ttlMs'],
  ['host', undefined],
  ['database', undefined],
  ['', undefined],
])('the closest name to "%s" is %s', (key, expected) => {
  expect(closestName(key, ['sentinel', 'sentinels', 'name', 'hold', 'graceMs', 'ttlMs'])).toBe(expected);
});
