import { hasFlag, list } from '@ioredis/commands';
import { commandInfo } from '@switchmaster/core/internal';
import { expect, it } from 'vitest';

const isWrite = (name: string): boolean => commandInfo(name).effect === 'write';
const isRead = (name: string): boolean => commandInfo(name).effect === 'read';

/** These commands can write although they lack the `write` flag. */
const mayWrite = new Set(['eval', 'evalsha', 'exec', 'fcall', 'function', 'himport', 'xgroup']);

it("core's command table agrees with ioredis' on writes and replica reads", () => {
  const isForReplicas = (name: string): boolean =>
    hasFlag(name, 'readonly') && !hasFlag(name, 'blocking') && !name.endsWith('scan');
  expect(list.filter(isWrite)).toEqual(list.filter((name) => hasFlag(name, 'write') || mayWrite.has(name)));
  expect(list.filter(isRead)).toEqual(list.filter(isForReplicas));
  expect(isWrite('json.set')).toBe(true);
});
