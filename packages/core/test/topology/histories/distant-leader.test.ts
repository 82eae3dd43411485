import { expect, test } from 'vitest';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import {
  A,
  B,
  aborted,
  cases,
  connected,
  connecting,
  isDown,
  isMaster,
  publishes,
  reports,
  runHistory,
  stage,
  threeSentinels,
  tick,
  type History,
} from './history.ts';

/** The round trip to each sentinel takes `roundTripMs`, and s1 starts a failover whose event arrives at 1000. */
const begun = (roundTripMs: number): History => [
  [0, ...threeSentinels.map(connecting), ...threeSentinels.map(connected)],
  [100, ...threeSentinels.map((s) => reports(s, A, 1, { askedMsAgo: roundTripMs, tickMs: 90 })), isMaster(A)],
  [1000, publishes('s1', { kind: 'begun' })],
];
const start = '100 start A';

cases('a leader that is far away', [
  {
    title: 'the hold begins before the selection arrives, and lasts until the move',
    history: [
      ...begun(60),
      [1100, stage('s1', 'selected', B)],
      [1160, stage('s1', 'waiting', B)],
      [1200, isMaster(B)],
    ],
    // Published at 970. The promotion is at 1074 at the earliest, minus the 60 ms round trip and 10 ms of lead.
    actions: [start, '1004 hold failover', '1200 move A→B promotion'],
  },
  {
    title: 'the hold continues if a later round trip is shorter',
    history: [
      ...begun(60),
      [1020, reports('s1', A, 1, { askedMsAgo: 1, tickMs: 90 })],
      [1160, stage('s1', 'selected', B), stage('s1', 'waiting', B)],
      [1200, isMaster(B)],
    ],
    actions: [start, '1004 hold failover', '1200 move A→B promotion'],
  },
  {
    title: 'an abort before the selection releases traffic',
    history: [...begun(60), [1100, aborted('s1')]],
    actions: [start, '1004 hold failover', '1100 release aborted'],
  },
  {
    title: 'traffic is released if no selection follows',
    history: [...begun(60), [5000, tick]],
    actions: [start, '1004 hold failover', '2000 release confirmed'],
  },
  {
    title: 'nothing is held early if the master is down',
    history: [...begun(60), [1001, isDown(A)], [5000, tick]],
    actions: [start],
  },
  {
    title: 'nothing is held early for a leader nearby',
    history: [...begun(2), [5000, tick]],
    actions: [start],
  },
]);

test('a reply is safe only if the write had time to reach the distant zone before the promotion', () => {
  const { end } = runHistory([...begun(60), [1100, stage('s1', 'selected', B)]]);
  // Selected at 1070, promoted 52 ms later at the earliest, minus 30 ms of replication and 3 ms of margin.
  expect(safeUntil(end)).toBe(1089);
});
