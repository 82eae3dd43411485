import type { ReadableReplica } from '@switchmaster/core';
import { expect, it, vi } from 'vitest';
import { selectorOf, type PreferredSlaves } from './preferred-slaves.ts';

const [r1, r2, r3] = ['r1', 'r2', 'r3'].map((host) => ({ host, port: 6379, zone: undefined, lagBytes: 0 }));
const replicas = [r1, r2, r3] as readonly ReadableReplica[];
const port = '6379';

it.each<[string, PreferredSlaves, readonly (ReadableReplica | undefined)[]]>([
  ['one', { ip: 'r2', port }, [r2]],
  ['a port as a number', { ip: 'r2', port: 6379 }, [r2]],
  [
    'several, the lowest `prio` first',
    [
      { ip: 'r1', port, prio: 2 },
      { ip: 'r3', port, prio: 1 },
    ],
    [r3, r1],
  ],
  [
    'several, with `prio` defaulting to 1',
    [
      { ip: 'r1', port, prio: 2 },
      { ip: 'r2', port },
      { ip: 'r3', port, prio: 0 },
    ],
    [r3, r2, r1],
  ],
  [
    'one that no longer exists',
    [
      { ip: 'r9', port },
      { ip: 'r2', port, prio: 2 },
    ],
    [r2],
  ],
  ['another port', { ip: 'r2', port: '6380' }, []],
  ['a function', (slaves) => slaves.find(({ ip }) => ip === 'r3'), [r3]],
  ['a function that chooses none', () => null, []],
])('preferredSlaves: %s', (_, preferred, expected) => {
  expect(selectorOf(preferred)(replicas)).toEqual(expected);
});

it('a function receives the same argument as from ioredis', () => {
  const preferred = vi.fn<() => null>(() => null);
  selectorOf(preferred)([r1] as readonly ReadableReplica[]);
  expect(preferred).toHaveBeenCalledWith([{ ip: 'r1', port: '6379', flags: 'slave' }]);
});
