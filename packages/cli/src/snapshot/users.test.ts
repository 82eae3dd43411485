import type { Reply } from '@switchmaster/core/internal/cli';
import { expect, it } from 'vitest';
import { parseUser } from './users.ts';

const permissionsOf = (...fields: Reply[]): string[] =>
  [...(parseUser(['passwords', ['2bb80d'], ...fields])?.permissions ?? [])].toSorted();

it.each([
  ['+@all +slaveof +psync', '+@all', true],
  ['-@all -get +set', '-@all +set', true],
  ['-flushall +@all', '+@all', true],
  ['+@all -keys -debug', '+@all -debug -keys', true],
  ['+@all +get -debug', '+@all', false],
  ['-@all +get', '-@all', false],
  ['+get', '+get +set', false],
])('%s and %s are equivalent: %s', (one, other, isSame) => {
  const [first, second] = [one, other].map((rules) =>
    permissionsOf('flags', ['on'], 'commands', rules).join(),
  );
  expect(first === second).toBe(isSame);
});

it.each<[string, Reply[], string[]]>([
  [
    'Redis 6.2',
    ['flags', ['on', 'allcommands'], 'commands', '+@all', 'keys', ['a*'], 'channels', ['a*']],
    ['&a*', '+@all', 'allcommands', '~a*'],
  ],
  [
    'Redis 8',
    [
      ...['flags', ['off', 'sanitize-payload'], 'commands', '-@all +get', 'keys', '~a* %R~b', 'channels', ''],
      ...['selectors', [['commands', '-@all +set', 'keys', '~c', 'channels', '']]],
    ],
    ['%R~b', '(-@all +set ~c)', '+get', '-@all', '~a*'],
  ],
])('the permissions from %s have the syntax of ACL SETUSER, and no password', (_, fields, expected) => {
  expect(permissionsOf(...fields)).toEqual(expected);
});
