import { expect, it } from 'vitest';
import { fingerprint } from './users.ts';

const user = (commands: string): string =>
  fingerprint(['flags', ['on'], 'passwords', ['2bb80d'], 'commands', commands, 'keys', '~*']);

it.each([
  ['+@all +slaveof +psync', '+@all', true],
  ['-@all -get +set', '-@all +set', true],
  ['-flushall +@all', '+@all', true],
  ['+@all -keys -debug', '+@all -debug -keys', true],
  ['+@all +get -debug', '+@all', false],
  ['-@all +get', '-@all', false],
  ['+get', '+get +set', false],
])('%s and %s are equivalent: %s', (one, other, isSame) => {
  expect(user(one) === user(other)).toBe(isSame);
});
