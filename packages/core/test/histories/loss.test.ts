import {
  A,
  B,
  cases,
  isDown,
  isMaster,
  isReplicaOf,
  promoted,
  reportsHistory,
  type History,
} from './history.ts';

/** B is promoted with 500 bytes of A's writes. */
const taken: History = [...promoted.slice(0, -1), [170, reportsHistory(B, 'b', 500, { before: ['a', 500] })]];
const actions = ['0 start A', '100 hold failover', '170 move A→B promotion'];

cases('the loss of a failover', [
  {
    title: 'is zero in the normal case',
    history: [
      ...taken,
      [200, reportsHistory(A, 'a', 500)],
      [1200, reportsHistory(A, 'a', 500)],
      [10_000, isReplicaOf(A, B)],
    ],
    actions: [...actions, '200 loss A 0', '10000 loss A 0, final'],
  },
  {
    title: 'includes later writes of other clients to the old master',
    history: [
      ...taken,
      [200, reportsHistory(A, 'a', 540)],
      [1200, reportsHistory(A, 'a', 900)],
      [10_000, isReplicaOf(A, B)],
    ],
    actions: [...actions, '200 loss A 40', '1200 loss A 400', '10000 loss A 400, final'],
  },
  {
    title: 'excludes replication pings and Sentinel hello messages',
    history: [
      ...[...promoted.slice(0, -1), [165, reportsHistory(A, 'a', 490, { changes: 7 })] as const],
      [170, reportsHistory(B, 'b', 500, { before: ['a', 500] })],
      [200, reportsHistory(A, 'a', 514, { changes: 7 })],
      [1200, reportsHistory(A, 'a', 900, { changes: 7 })],
      [10_000, isReplicaOf(A, B)],
    ],
    actions: [...actions, '200 loss A 0', '10000 loss A 0, final'],
  },
  {
    title: 'is unknown while the old master is down',
    history: [...taken, [200, isDown(A)], [30_000, isDown(A)], [60_171, isDown(A)]],
    actions: [...actions, '200 loss A unknown', '60171 loss A unknown, final'],
  },
  {
    title: 'is known once the old master is back with the same replication ID',
    history: [...taken, [200, isDown(A)], [5000, reportsHistory(A, 'a', 620)], [14_000, isReplicaOf(A, B)]],
    actions: [...actions, '200 loss A unknown', '5000 loss A 120', '14000 loss A 120, final'],
  },
  {
    title: 'stays unknown if the old master was restarted',
    history: [...taken, [200, isDown(A)], [5000, reportsHistory(A, 'c', 0)], [14_000, isReplicaOf(A, B)]],
    actions: [...actions, '200 loss A unknown', '14000 loss A unknown, final'],
  },
  {
    title: 'is everything if the new master had never synchronized',
    history: [
      ...promoted.slice(0, -1),
      [170, reportsHistory(B, 'b', 30, { before: ['own', 0] })],
      [200, reportsHistory(A, 'a', 500)],
    ],
    actions: [...actions, '200 loss A 500'],
  },
  {
    title: 'is unknown if INFO is denied',
    history: [...promoted, [200, isMaster(A)], [10_000, isReplicaOf(A, B)]],
    actions: [...actions, '200 loss A unknown', '10000 loss A unknown, final'],
  },
  {
    title: 'of an undone promotion is measured on the promoted node',
    history: [
      ...[...taken, [6000, isReplicaOf(B, A)] as const, [6001, reportsHistory(A, 'a', 900)] as const],
      [6100, reportsHistory(B, 'b', 530, { before: ['a', 500] })],
    ],
    actions: [...actions, '6000 hold demoted', '6001 move B→A demotion', '6100 loss B 30'],
  },
]);
