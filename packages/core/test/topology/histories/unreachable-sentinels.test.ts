import { expect, test } from 'vitest';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import {
  A,
  B,
  announcement,
  C,
  connected,
  lost,
  threeSentinels,
  reports,
  isMaster,
  isReplicaOf,
  isDown,
  suspect,
  forgotten,
  tick,
  settled,
  cases,
  start,
  promoted,
  promotedChanges,
  runHistory,
  type ObservationAt,
} from './history.ts';

cases(
  'stale masters',
  [
    {
      title: 'the old master is reported for as long as it has the role master',
      history: [
        ...promoted,
        announcement,
        [1200, isMaster(A)],
        [2200, isMaster(A)],
        [3200, isReplicaOf(A, B)],
        [4200, isMaster(A)],
      ],
      actions: [...promotedChanges, '1200 stale A', '2200 stale A'],
    },
    {
      title: 'an unreachable old master is polled for a minute',
      history: [
        ...promoted,
        announcement,
        [1200, isDown(A)],
        [60_170, isDown(A)],
        [60_171, isMaster(A)],
        [70_000, isDown(A)],
        [70_001, isMaster(A)],
      ],
      actions: [...promotedChanges, '60171 stale A'],
    },
  ],
  { including: ['stale'] },
);

cases('with no sentinel reachable', [
  {
    title: 'traffic continues on the current master',
    history: [
      ...settled,
      [100, ...threeSentinels.map((s) => lost(s))],
      [500, isMaster(A)],
      [5000, suspect(A)],
      [9000, isMaster(A)],
    ],
    actions: [start, '1100 minority'],
  },
]);

cases('monitoring the master', [
  {
    title: 'a manually demoted master leads to its new master',
    history: [...settled, [100, isReplicaOf(A, C)], [105, isMaster(C)]],
    actions: [start, '100 hold demoted', '105 move A→C demotion'],
  },
  {
    title: 'a demoted master without a successor is held only until the timeout, once per demotion',
    history: [
      ...settled,
      [100, isReplicaOf(A, C)],
      [1000, isDown(A)],
      [1500, isReplicaOf(A, C)],
      [5000, isMaster(A)],
      [6000, isReplicaOf(A, C)],
      [9000, tick],
    ],
    actions: [
      ...[start, '100 hold demoted', '1000 release confirmed', '1500 hold demoted', '2100 release deadline'],
      ...['6000 hold demoted', '8000 release deadline'],
    ],
  },
  {
    title: 'the successor must confirm its role',
    history: [...settled, [100, isReplicaOf(A, C)], [105, isReplicaOf(C, A)], [900, isMaster(A)]],
    actions: [start, '100 hold demoted', '900 release confirmed'],
  },
  {
    title: 'a suspicion alone causes no move',
    history: [...settled, [100, suspect(A)], [101, isMaster(A)]],
    actions: [start],
  },
]);

cases('minority', [
  {
    title: 'a repeated `connected` state keeps a sentinel reachable',
    history: [...settled, [100, connected('s1'), connected('s2')], [9000, tick]],
    actions: [start],
  },
  {
    title: 'a removed sentinel does not count',
    history: [...settled, [100, lost('s1'), lost('s2'), forgotten('s1'), forgotten('s2')], [9000, tick]],
    actions: [start],
  },
  {
    title: 'one unreachable sentinel of three is not a minority',
    history: [...settled, [100, lost('s1')], [9000, tick]],
    actions: [start],
  },
  {
    title: "onMinority 'hold' holds when two of three are unreachable for longer than the ping timeout",
    history: [...settled, [100, lost('s1'), lost('s2')], [3000, connected('s1')], [3005, reports('s1', A)]],
    settings: { onMinority: 'hold' },
    actions: [start, '1100 minority', '1100 hold minority', '3005 majority back', '3005 release majority'],
  },
  {
    title:
      'traffic is released only after a reconnected sentinel has reported, since the master may have changed',
    history: [
      ...settled,
      [100, lost('s1'), lost('s2')],
      [3000, connected('s1'), isMaster(A)],
      [3005, reports('s1', B, 2)],
      [3010, isMaster(B)],
    ],
    settings: { onMinority: 'hold' },
    actions: [
      ...[start, '1100 minority', '1100 hold minority', '3005 majority back'],
      '3010 move A→B announcement',
    ],
  },
  {
    title: 'a brief reconnect without a report does not count',
    history: [
      ...settled,
      [100, lost('s1'), lost('s2')],
      [3000, connected('s1')],
      [4000, lost('s1', 3001)],
      [9000, tick],
    ],
    settings: { onMinority: 'hold' },
    actions: [start, '1100 minority', '1100 hold minority'],
  },
  {
    title: 'the timeout runs from the last received byte',
    history: [...settled, [1200, lost('s1', 100), lost('s2', 200)]],
    settings: { onMinority: 'hold' },
    actions: [start, '1200 minority', '1200 hold minority'],
  },
  {
    title: 'a replaced sentinel that no peer lists does not count',
    history: [
      ...settled,
      [100, connected('s4'), connected('s5'), lost('s1'), lost('s2')],
      [101, ...['s3', 's4', 's5'].map((s) => reports(s, A, 1, { of: ['s3', 's4', 's5'] }))],
      [5000, tick],
    ],
    settings: { onMinority: 'hold' },
    actions: [start],
  },
  {
    title: 'a move during the hold is applied, and the hold continues',
    history: [...settled, [100, lost('s1'), lost('s2')], [2000, reports('s3', B, 2), isMaster(B)]],
    settings: { onMinority: 'hold' },
    actions: [
      start,
      '1100 minority',
      '1100 hold minority',
      '2000 move A→B announcement',
      '2000 hold minority',
    ],
  },
]);

test('a minority hold does not hide a failover from the reply check', () => {
  const safeUntilAfter = (...events: ObservationAt[]): number =>
    safeUntil(
      runHistory([...settled, [100, lost('s1'), lost('s2')], [2000, tick, ...events]], { onMinority: 'hold' })
        .end,
    );
  expect(safeUntilAfter()).toBe(Infinity);
  expect(safeUntilAfter(reports('s3', B, 2))).toBe(-Infinity);
});
