import { hasFlag, list } from '@ioredis/commands';
import { isRead, isWrite } from '@switchmaster/core/adapter';
import { expect, it } from 'vitest';

/** These may write, and say so in no flag. */
const mayWrite = new Set(['eval', 'evalsha', 'exec', 'fcall', 'function', 'himport', 'xgroup']);

it('core knows which commands write, and which a replica may answer', () => {
  const isForReplicas = (name: string): boolean =>
    hasFlag(name, 'readonly') && !hasFlag(name, 'blocking') && !name.endsWith('scan');
  expect(list.filter(isWrite)).toEqual(list.filter((name) => hasFlag(name, 'write') || mayWrite.has(name)));
  expect(list.filter(isRead)).toEqual(list.filter(isForReplicas));
  expect(isWrite('json.set')).toBe(true);
});
