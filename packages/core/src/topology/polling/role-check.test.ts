import { expect, test } from 'vitest';
import { addressKey } from '../../address.ts';
import type { Topology } from '../state/topology.ts';
import { roleCheckDueAt } from './role-check.ts';

const master = { host: 'a', port: 6379 };

test.each([
  ['after the interval and its jitter', 'master', 1000, 6200],
  ['later with a longer interval', 'master', 10_000, 17_000],
  ['at once after a failed check', 'unreachable', 1000, -Infinity],
  ['never before the first check', undefined, 1000, Infinity],
])('the next check is due %s', (_, kind, intervalMs, dueAt) => {
  const roles = new Map(kind ? [[addressKey(master), { kind, readAt: 5000 }]] : []);
  expect(roleCheckDueAt({ master, roles } as unknown as Topology, intervalMs)).toBeCloseTo(dueAt);
});
