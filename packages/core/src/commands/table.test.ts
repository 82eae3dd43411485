import { expect, test } from 'vitest';
import { idempotent, others, reads } from './server-commands.ts';
import { classifyServerError } from './server-errors.ts';
import { commandInfo, learnCommand } from './table.ts';

test.each([
  ['GET', 'read', false],
  ['vsim', 'read', false],
  ['MSetEx', 'write', false],
  ['eval', 'write', false],
  ['eval_ro', 'read', false],
  ['xgroup', 'write', false],
  ['blmove', 'write', true],
  ['xread', 'none', true],
  ['scan', 'none', false],
  ['phget', 'read', false],
  ['phset', 'write', false],
  ['phscan', 'none', false],
  ['phpathscan', 'read', false],
  ['publish', 'other', false],
])('%s has the effect %s', (name, effect, isBlocking) => {
  expect(commandInfo(name)).toMatchObject({ name: name.toLowerCase(), effect, isBlocking, isKnown: true });
});

/** The commands that change no data, and whose reply is about a server or a connection. */
const unrelatedToData = `
  acl asking auth backup bgrewriteaof bgsave client command commandlog config debug discard echo failover hello hotkeys
  info lastsave latency module monitor multi pfselftest ping psubscribe psync publish pubsub punsubscribe quit readonly
  readwrite replconf replicaof reset role save script select shutdown slaveof slowlog spublish ssubscribe subscribe
  sunsubscribe sync time unsubscribe unwatch wait waitaof watch`;

const namesIn = (list: string): string[] => list.trim().split(/\s+/).toSorted();

test('every other command that changes no data reads it, so that its reply is checked', () => {
  const unchecked = namesIn(reads + idempotent + others).filter((name) => !commandInfo(name).readsData);
  expect(unchecked).toEqual(namesIn(unrelatedToData));
});

test.each([
  ['one.get', '*1\r\n+readonly', 'read'],
  ['one.set', '*1\r\n+write', 'write'],
  ['one.cursor', '*1\r\n+readonly', 'other'],
  ['one.custom', '*0', 'write'],
])('%s counts as a write until a server describes it', (name, flags, effect) => {
  learnCommand(name, '*1\r\n$-1\r\n');
  expect(commandInfo(name)).toMatchObject({ effect: 'write', isKnown: false });
  learnCommand(name, `*1\r\n*3\r\n$${name.length}\r\n${name}\r\n:2\r\n${flags}\r\n`);
  expect(commandInfo(name.toUpperCase())).toMatchObject({
    effect,
    readsData: effect !== 'write',
    isKnown: true,
  });
});

test.each([
  ['ft.aliasadd', 'write', false],
  ['ft.aliasupdate', 'write', false],
  ['ft.aliasdel', 'write', false],
  ['ft.dictadd', 'write', false],
  ['ft.dictdel', 'write', false],
  ['cf.compact', 'write', false],
  ['ft.config', 'other', false],
  ['ts.read', 'other', true],
])('%s has the effect %s, even if a server flags it as readonly', (name, effect, isBlocking) => {
  learnCommand(name, `*1\r\n*3\r\n$${name.length}\r\n${name}\r\n:2\r\n*1\r\n+readonly\r\n`);
  expect(commandInfo(name.toUpperCase())).toMatchObject({ effect, isBlocking });
});

test.each([
  ["READONLY You can't write against a read only replica.", 'not-master'],
  [
    "EXECABORT Transaction discarded because of: READONLY You can't write against a read only replica.",
    'not-master',
  ],
  [
    "ERR Error running script (call to f_1): @user_script:1: @user_script: 1: -READONLY You can't write",
    'not-master',
  ],
  ['REDIRECT 10.0.0.2:6379', 'not-master'],
  [
    'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
    'not-master',
  ],
  ['LOADING Redis is loading the dataset in memory', 'not-master'],
  ['NOREPLICAS Not enough good replicas to write.', 'no-replicas'],
  ['UNBLOCKED client unblocked via CLIENT UNBLOCK', undefined],
  ["MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.", 'not-master'],
  ['READONLY by choice', undefined],
  ['LOADING the entry, try again', undefined],
  ['REDIRECT to the login page', undefined],
  ['MASTERDOWN says the script', undefined],
  ['NOREPLICAS of this document', undefined],
  ['WRONGPASS invalid username-password pair', undefined],
  ['WRONGTYPE Operation against a key holding the wrong kind of value', undefined],
])('%s is classified as %s', (error, refusal) => {
  expect(classifyServerError(error)).toBe(refusal);
});
