import { expect, test } from 'vitest';
import { aSentinel, healthySnapshot, info, masterRow, nodes } from '../../../test/healthy-snapshot.ts';
import { mayHavePausedWrites } from './paused-writes.ts';

const waiting = { 'link-pending-commands': 2 };
const idle = { 'link-pending-commands': 0 };
const blocked = { blocked_clients: 3 };

test.each([
  ['every sentinel waits', blocked, [waiting, waiting], true],
  [
    'one waits, and the other is disconnected',
    blocked,
    [waiting, { ...idle, flags: 'master,disconnected' }],
    true,
  ],
  ['only workers are blocked', blocked, [idle, idle], false],
  ['one sentinel is slow', blocked, [waiting, idle], false],
  ['no client is blocked', { blocked_clients: 0 }, [waiting, waiting], false],
  ['INFO reports the pause', { ...blocked, paused_actions: 'write' }, [waiting, waiting], false],
])('CLIENT LIST if %s', (_, fields, rows, isNeeded) => {
  const snapshot = healthySnapshot({
    ...nodes({ '10.0.0.1': { info: info('10.0.0.1', fields) } }),
    sentinels: rows.map((row, i) => aSentinel(i + 1, { master: masterRow(row) })),
  });
  expect(mayHavePausedWrites(snapshot)).toBe(isNeeded);
});
