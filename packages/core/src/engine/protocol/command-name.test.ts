import { expect, test } from 'vitest';
import { reads, writes } from '../../commands/server-commands.ts';
import { learnCommand } from '../../commands/table.ts';
import { commandAt } from './command-name.ts';

const lookUp = (name: string) => commandAt(Buffer.from(`..${name}..`), 2, name.length);

test('finds each command in any case, also when names share a slot', () => {
  const names = `${reads} ${writes}`.trim().split(/\s+/);
  const spellings = names.flatMap((name) => [name, name.toUpperCase(), name]);
  expect(spellings.map((name) => lookUp(name).name)).toEqual(spellings.map((name) => name.toLowerCase()));
});

test('finds a command that was learned after its first lookup', () => {
  expect(lookUp('LATE.GET')).toMatchObject({ isKnown: false, effect: 'write' });
  learnCommand('late.get', '*1\r\n*7\r\n$8\r\nlate.get\r\n:2\r\n*1\r\n+readonly\r\n');
  expect(lookUp('LATE.GET')).toMatchObject({ isKnown: true, effect: 'read' });
});
