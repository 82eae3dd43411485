import { hasFlag, list } from '@ioredis/commands';
import commands from '@ioredis/commands/built/commands.json' with { type: 'json' };
import { commandInfo, withRemainingTimeout } from '@switchmaster/core/internal';
import { Command } from 'ioredis';
import { expect, it } from 'vitest';

const isWrite = (name: string): boolean => commandInfo(name).effect === 'write';
const isRead = (name: string): boolean => commandInfo(name).effect === 'read';
const blocking = list.filter((name) => hasFlag(name, 'blocking'));

/** These commands can write although they lack the `write` flag. */
const mayWrite = new Set(['eval', 'evalsha', 'exec', 'fcall']);

const described: Record<string, { flags: string[]; subcommands?: Record<string, { flags: string[] }> }> =
  commands;

/** A container such as `XGROUP` has the flag in its subcommands. */
function hasWriteFlag(name: string): boolean {
  const subcommands = Object.values(described[name]?.subcommands ?? {});
  return hasFlag(name, 'write') || subcommands.some(({ flags }) => flags.includes('write'));
}

it("core's command table agrees with ioredis' on writes and replica reads", () => {
  const isForReplicas = (name: string): boolean =>
    hasFlag(name, 'readonly') && !hasFlag(name, 'blocking') && !name.endsWith('scan');
  expect(list.filter(isWrite)).toEqual(list.filter((name) => hasWriteFlag(name) || mayWrite.has(name)));
  expect(list.filter(isRead)).toEqual(list.filter(isForReplicas));
  expect(isWrite('json.set')).toBe(true);
});

it("core's command table agrees with ioredis' on blocking commands", () => {
  expect(list.filter((name) => commandInfo(name).isBlocking)).toEqual(blocking);
});

it.each(blocking)('core finds the timeout of %s where ioredis does', (name) => {
  const args = ['1', '2', '3', '4', '5', 'BLOCK', '7', '8'];
  const resent = withRemainingTimeout([name, ...args], 10_000)?.slice(1);
  expect(resent).toBeDefined();
  // ioredis does not know the timeouts of WAIT and WAITAOF.
  const expected = name.startsWith('wait') ? undefined : 2;
  expect(new Command(name, resent?.map(String)).extractBlockingTimeout()).toBe(expected);
});
