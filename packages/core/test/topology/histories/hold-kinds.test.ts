import { expect, test } from 'vitest';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import {
  announcement,
  B,
  C,
  cases,
  early,
  hasReplicas,
  isDown,
  isMaster,
  lost,
  promoted,
  reports,
  runHistory,
  settled,
  stage,
  start,
  threeSentinels,
  tick,
  type History,
} from './history.ts';

const allReportB = threeSentinels.map((one) => reports(one, B, 2));

test.each<[string, History]>([
  ['announced', [...settled, [100, reports('s1', B, 2)]]],
  ['replaced', [...settled, [100, ...allReportB], [9000, isDown(B)]]],
])('no reply is safe during the hold %s', (kind, history) => {
  const { end } = runHistory(history);
  expect(end.hold?.kind).toBe(kind);
  expect(safeUntil(end)).toBe(-Infinity);
});

cases('with `hold: false`', [
  {
    title: "`onMinority: 'hold'` still applies",
    settings: { holdTimeoutMs: undefined, onMinority: 'hold' },
    history: [...settled, [100, lost('s1'), lost('s2')], [2000, tick]],
    actions: [start, '1100 minority', '1100 hold minority'],
  },
  {
    title: 'traffic is not held until the announcement',
    settings: { holdTimeoutMs: undefined, switchOn: 'announcement' },
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [160, stage('s1', 'waiting', B)],
      [170, isMaster(B)],
    ],
    actions: [start],
  },
]);

test.each<[string, History]>([
  ['leader-lost', [...promoted, [200, lost('s1')]]],
  ['overdue', [...promoted, [1700, tick]]],
  ['few-replicas', [...promoted, announcement, [200, hasReplicas(B, 0, true)]]],
])('the hold %s is not a phase of the next failover', (kind, history) => {
  expect(runHistory(history, early).end.hold?.kind).toBe(kind);
  const { lastMove } = runHistory(
    [...history, [1800, reports('s2', C, 3), reports('s3', C, 3), isMaster(C)]],
    early,
  );
  expect(lastMove?.to).toEqual(C);
  expect(lastMove?.phases).not.toHaveProperty('heldAt');
});
