import { expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import {
  A,
  B,
  C,
  cases,
  connected,
  connecting,
  early,
  isMaster,
  isReplicaOf,
  listed,
  lost,
  reports,
  reportsHistory,
  runHistory,
  settled,
  stage,
  start,
  threeSentinels,
  tick,
  type History,
} from './history.ts';

const allConnected = threeSentinels.map(connected);
const others = [reports('s2', A), reports('s3', A)];
const promoting = reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } });
const announcing = reports('s1', B, 2, { failover: { stage: 'promoted', candidate: B } });

cases('a resolver that starts during a failover', [
  {
    title: 'holds if the old master confirms its role first',
    history: [
      [0, ...allConnected, ...others, promoting, isMaster(A)],
      [20, isMaster(B)],
      [90, reports('s2', B, 2)],
    ],
    actions: [start, '0 hold failover', '90 move A→B announcement'],
  },
  {
    title: 'moves early if it has seen the selection during its discovery',
    history: [
      [0, ...allConnected, connecting('s4'), ...others, reports('s1', A), isMaster(A)],
      [100, stage('s1', 'selected', B)],
      [160, stage('s1', 'waiting', B), ...others, promoting],
      [170, isMaster(B)],
      [300, isMaster(B)],
    ],
    settings: early,
    actions: ['300 start B'],
  },
  {
    title: 'holds if the candidate confirms its role first',
    history: [
      [0, ...allConnected, ...others, promoting, isMaster(B)],
      [20, isMaster(A), ...others, promoting],
    ],
    actions: ['20 start A', '20 hold failover'],
  },
  {
    title: 'waits for the leader, although two sentinels agree',
    history: [
      [0, ...allConnected, ...others, isMaster(A)],
      [30, promoting],
      [32, isMaster(B)],
    ],
    actions: ['30 start A', '30 hold failover'],
  },
  {
    title: 'does not use the old master at once if the leader is lost after its announcement',
    history: [
      [0, ...allConnected, ...others, announcing, isMaster(B)],
      [10, lost('s1')],
      [20, isMaster(A)],
    ],
    actions: ['20 start A', '20 hold failover'],
  },
  {
    title: "waits after a stall, when the leader's events are newer than every report",
    history: [
      [0, ...allConnected, ...others, reports('s1', A)],
      [2000, stage('s1', 'selected', B, 2000), stage('s1', 'promoted', B, 2000), isMaster(A)],
      [2060, reports('s2', B, 2), isMaster(B)],
    ],
    actions: ['2060 start B'],
  },
  {
    title: "keeps a promotion that is newer than its leader's report of the old master",
    history: [
      [0, ...allConnected, ...others, reports('s1', A), stage('s1', 'promoted', B)],
      [10, isMaster(A)],
    ],
    actions: ['10 start A', '10 hold failover'],
  },
  {
    title: 'does not hold for a promotion that a later failover has reversed',
    history: [
      [0, ...allConnected, stage('s1', 'promoted', B)],
      [10, ...threeSentinels.map((one) => reports(one, A, 3)), isMaster(A)],
    ],
    actions: ['10 start A'],
  },
  {
    title: "waits for the announcement with switchOn 'announcement'",
    history: [
      [0, ...allConnected, ...others, announcing, isMaster(A), isMaster(B)],
      [20, reports('s2', B, 2), isMaster(B)],
    ],
    settings: { switchOn: 'announcement' },
    actions: ['20 start B'],
  },
  {
    title: 'ignores the candidate of a superseded failover',
    history: [
      [0, ...allConnected, reports('s2', C, 3), reports('s3', C, 3), promoting, isMaster(B), isMaster(C)],
    ],
    actions: ['0 start C'],
  },
  {
    title: 'is not misled by the leader of the previous failover',
    history: [
      [0, ...allConnected, promoting, reports('s2', A)],
      [1, reports('s3', A, 1, { failover: { stage: 'promoted', candidate: A } }), isMaster(A)],
    ],
    actions: ['1 start A', '1 hold failover'],
  },
]);

const withoutLeader = ['s2', 's3'].map((one) => reports(one, A, 1, { replicas: [listed(B)] }));
const starting: History = [[0, ...allConnected, lost('s1'), ...withoutLeader, isMaster(A)]];
const watching: History = [...settled, [10, lost('s1'), ...withoutLeader, isReplicaOf(B, A)]];

cases('while a sentinel is unreachable', [
  {
    title: 'discovery waits for the replicas',
    history: [...starting, [5, isReplicaOf(B, A)]],
    actions: ['5 start A'],
  },
  {
    title: 'discovery does not wait for a replica that is down',
    history: [
      [0, ...allConnected, lost('s1'), lost('s2')],
      [1, reports('s3', A, 1, { replicas: [listed(B, { isDown: true })] }), isMaster(A)],
    ],
    actions: ['1 start A'],
  },
  {
    title: 'a new resolver holds if a replica has been promoted',
    history: [...starting, [5, isMaster(B)], [900, reports('s2', B, 2), isMaster(B)]],
    actions: ['5 start A', '5 hold failover', '900 move A→B announcement'],
  },
  {
    title: 'a running resolver holds at the promotion, also after the leader reconnects',
    history: [...watching, [100, isMaster(B)], [150, connected('s1'), promoting, isMaster(B)]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'a promotion that is never announced holds once',
    history: [
      ...watching,
      [100, isMaster(B)],
      [1500, isMaster(A), isMaster(B)],
      [1600, reports('s2', A)],
      [3000, isMaster(A), isMaster(B)],
    ],
    actions: [start, '100 hold failover', '1600 release confirmed'],
  },
  {
    title: 'the predecessor of the master causes no hold',
    history: [
      [0, ...allConnected, lost('s1'), ...withoutLeader, reportsHistory(A, 'a', 9, { before: ['b', 5] })],
      [5, isMaster(A), reportsHistory(B, 'b', 5, { before: ['c', 2] })],
    ],
    actions: ['5 start A'],
  },
  {
    title: 'a replica that has restarted as a master holds only until its INFO is known',
    history: [...watching, [100, isMaster(B)], [102, reportsHistory(B, 'new', 0)]],
    actions: [start, '100 hold failover', '102 release confirmed'],
  },
]);

test('a stall does not use up the discovery timeout', () => {
  const { end } = runHistory([[0, ...threeSentinels.map(connecting), connected('s2'), reports('s2', A)]]);
  const [resumed] = step(end, isMaster(A)(2000), 2000);
  expect(step(resumed, tick(2001), 2001)[0].master).toBeUndefined();
});
