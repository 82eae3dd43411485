import { expect, test } from 'vitest';
import type { NodeAddress } from '../../../src/address.ts';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import { snapshot } from '../../../src/topology/reporting/snapshot.ts';
import {
  A,
  aborted,
  B,
  C,
  hasReplicas,
  isDown,
  isMaster,
  isRefused,
  listed,
  lists,
  lost,
  publishes,
  reports,
  reportsHistory,
  runHistory,
  settled,
  stage,
  threeSentinels,
  type History,
  type ObservationAt,
} from './history.ts';

const down = { healthy: false, isDown: true };
const allList = (...replicas: ReportedReplica[]): ObservationAt[] =>
  threeSentinels.map((sentinel) => reports(sentinel, A, 1, { replicas }));
const twoReplicas: History = [...settled, [100, ...allList(listed(B), listed(C))]];
const named = { host: 'redis-0', port: 6379 };
const excluded = { healthy: false, isExcluded: true } as const;
const promoted = { isMaster: true, wasReplica: true } as const;
const afterReset = allList(listed(B, excluded), listed(C, excluded));
const promotionOfB = [
  reports('s1', A, 1, { leading: true, replicas: [listed(B, excluded), listed(C)] }),
  ...allList(listed(B, excluded), listed(C)).slice(1),
  lists(A, C),
];
const s1SeesCDown = reports('s1', A, 1, { replicas: [listed(B), listed(C, down)] });
/** Only s1 is reachable, and neither it nor the master lists C. */
const onlyS1 = (peers: readonly string[], quorum = 2, lose = lost): ObservationAt[] => [
  ...['s2', 's3'].map((one) => lose(one)),
  reports('s1', A, 1, { replicas: [listed(B)], of: peers, quorum }),
  lists(A, B),
];
const neverReached =
  (sentinel: string): ObservationAt =>
  (now) => {
    const one = lost(sentinel)(now);
    return one.type === 'sentinel' ? { ...one, view: { ...one.view, id: undefined } } : one;
  };
/** The master lists B and C, and its `INFO` shows which of them have stopped acknowledging. */
const withSilent =
  (...silent: NodeAddress[]): ObservationAt =>
  (askedAt) => ({
    ...{ type: 'role', address: A, askedAt },
    role: { kind: 'master', offset: 0, online: [B, C], silent },
  });
/** The master has a third row, which has stopped acknowledging. */
const withSilentRow =
  (row: NodeAddress): ObservationAt =>
  (askedAt) => ({
    ...{ type: 'role', address: A, askedAt },
    role: { kind: 'master', offset: 0, online: [B, { ...row }, C], silent: [row] },
  });
const cIsDown = allList(listed(B), listed(C, down));
const withoutInfo = isRefused('node', 'INFO replication');

test.each<[string, ObservationAt[], number]>([
  ['two healthy replicas', [], 2],
  ['all sentinels report one as down', allList(listed(B), listed(C, down)), 1],
  ['only one sentinel reports one as down', [s1SeesCDown], 2],
  ['the only reachable sentinel reports one as down', [lost('s2'), lost('s3'), s1SeesCDown], 2],
  ['one is disconnected from all sentinels', allList(listed(B), listed(C, excluded)), 1],
  ['one has priority 0 and acknowledges writes', allList(listed(B), listed(C, { priority: 0 })), 2],
  ['one has priority 0 and no link', allList(listed(B), listed(C, { priority: 0, healthy: false })), 1],
  [
    'the old master is not a replica yet',
    [
      ...threeSentinels.map((s) =>
        reports(s, B, 2, { replicas: [listed(A, { healthy: false }), listed(C)] }),
      ),
      isMaster(B),
    ],
    1,
  ],
  [
    'SENTINEL REPLICAS is denied',
    [isRefused('sentinel', 'SENTINEL REPLICAS'), ...allList(), hasReplicas(A, 2)],
    2,
  ],
  ['the master has a replica that no sentinel lists', [...allList(listed(B)), lists(A, B, C)], 2],
  ['the master has a replica with port 0', [lists(A, B, C, { host: '', port: 0 })], 3],
  ['a replica with port 0 hangs', [withSilentRow({ host: '', port: 0 })], 2],
  ['the master has two replicas with one address', [lists(A, B, C, { ...C })], 3],
  ['a replica has reconnected, and the master still lists its dead connection', [withSilentRow(C)], 2],
  ['the master has only a replica that no sentinel lists', [...allList(listed(B)), lists(A, C)], 2],
  ['the master lists a replica by its host name', [lists(A, B, { host: 'redis-2', port: 6379 })], 2],
  ['the master still lists a replica that is down', [...cIsDown, withSilent(C)], 1],
  ['the master still lists a replica that is down, before its INFO is read', [...cIsDown, lists(A, B, C)], 2],
  [
    'the master still lists a replica that is down, and INFO is denied',
    [withoutInfo, ...cIsDown, lists(A, B, C)],
    1,
  ],
  ['a replica that is down still acknowledges', [...cIsDown, withSilent()], 2],
  ['a replica that is up has stopped acknowledging', [withSilent(C)], 2],
  ['one is down by its host name', [...allList(listed(B), listed(named, down)), withSilent(C)], 1],
  [
    'one is down by its host name, without INFO, and beside a replica that no sentinel lists',
    [withoutInfo, ...allList(listed(named, down)), lists(A, B, C)],
    1,
  ],
  ['the sentinels were reset, and the master lists both', [...afterReset, lists(A, B, C)], 2],
  [
    'one has priority 0, and only the master knows of its link',
    [...allList(listed(B), listed(C, { priority: 0, healthy: false })), lists(A, B, C)],
    2,
  ],
  [
    'the old master is online, although the sentinels still report its old role',
    [
      ...threeSentinels.map((s) => reports(s, B, 2, { replicas: [listed(A, excluded), listed(C)] })),
      isMaster(B),
      lists(B, A, C),
    ],
    2,
  ],
  [
    'a node that is listed by name is not the online replica with the same port',
    [...allList(listed(named, excluded), listed(C)), lists(A, C)],
    1,
  ],
  [
    'one is listed by its name too',
    [
      reports('s1', A, 1, {
        replicas: [B, C, named].map((one) => listed(one)),
        runIds: [B, named].map((one) => ({ ...one, runId: 'b', infoAgeMs: 0 })),
      }),
      lists(A, B, C),
    ],
    2,
  ],
  ['the promotion has disconnected the candidate', [stage('s1', 'waiting', B), ...promotionOfB], 2],
  [
    'the promotion has disconnected the candidate before the selection is read',
    [publishes('s1', { kind: 'begun' }), ...promotionOfB],
    2,
  ],
  [
    'the promotion has disconnected the candidate, and the failover is aborted',
    [stage('s1', 'waiting', B), ...promotionOfB, aborted('s1')],
    1,
  ],
  [
    'one was promoted, and its leader is cut off',
    [...allList(listed(B, { isExcluded: true }), listed(C)), lost('s1'), lists(A, C)],
    2,
  ],
  [
    'one was promoted after a crash that broke its link, and its leader is cut off',
    [...allList(listed(B, { ...excluded, ...promoted }), listed(C)), lost('s1'), lists(A, C)],
    2,
  ],
  [
    'only this process has seen that promotion, which has disconnected the sentinels',
    [
      ...allList(listed(B, { ...excluded, wasReplica: true }), listed(C)),
      lost('s1'),
      lists(A, C),
      reportsHistory(B, 'b', 0),
    ],
    2,
  ],
  [
    'a replica has closed its connections',
    allList(listed(B, { ...excluded, wasReplica: true }), listed(C)),
    1,
  ],
  ['a former master has returned', allList(listed(B, { ...excluded, isMaster: true }), listed(C)), 1],
  ['a promoted one is marked as down', allList(listed(B, { ...down, ...promoted }), listed(C)), 1],
  [
    'one is announced, and no longer listed',
    [...threeSentinels.map((s) => reports(s, B, 2, { replicas: [listed(C)] })), lists(A, C)],
    2,
  ],
  ['only a sentinel that was not reset lists one, as down', [...allList(listed(B)), s1SeesCDown], 1],
  ['only the master lists one, and then hangs', [lists(A, B, C), ...allList(listed(B)), isDown(A)], 2],
  ['the only reachable sentinel was reset', onlyS1([]), 2],
  ['the only reachable sentinel has found its peers again after a reset', onlyS1(threeSentinels), 1],
  ['only one sentinel remains, and it has the quorum 1', onlyS1([], 1), 1],
  ['the other addresses have never replied', onlyS1([], 2, neverReached), 1],
  ['all sentinels become unreachable', [hasReplicas(A, 2), ...threeSentinels.map((s) => lost(s))], 2],
])('promotable replicas: %s', (_, observations, count) => {
  const { end } = runHistory([...twoReplicas, [200, ...observations]]);
  expect(snapshot('mymaster', end).promotableReplicas).toBe(count);
});

test('a candidate that has died counts until its leader has given up', () => {
  const died: History = [
    ...twoReplicas,
    [200, stage('s1', 'promoting', B), ...allList(listed(B, down), listed(C))],
    [300, isDown(B)],
    [1000, isDown(B)],
  ];
  const steps: History = [
    [2000, isMaster(A)],
    [9000, isMaster(A)],
    [9000, isMaster(A), aborted('s1')],
  ];
  const ends = steps.map((last) => runHistory([...died, last]).end);
  expect(ends.map((end) => [end.hold?.kind, end.promotableReplicas])).toEqual([
    ['failover', 2],
    [undefined, 2],
    [undefined, 1],
  ]);
});

test.each<[string, ObservationAt[], string]>([
  ['as usual while all replicas are up', [lists(A, B, C)], 'idle none'],
  ['at once for the lag of a replica that is down', [...cIsDown, lists(A, B, C)], 'medium offsets'],
  [
    'at the usual rate once the lag of a replica that is down is known',
    [...cIsDown, withSilent()],
    'idle offsets',
  ],
  ['as usual once a replica that is down is disconnected', [...cIsDown, lists(A, B)], 'idle none'],
  ['as usual if INFO is denied', [withoutInfo, ...cIsDown, lists(A, B, C)], 'idle none'],
])('the master is polled %s', (_, observations, expected) => {
  const { end } = runHistory([...twoReplicas, [200, ...observations]]);
  expect(pollTargets(end, 200).map(({ rate, info }) => `${rate} ${info}`)).toEqual([expected]);
});

test.each<[string, ObservationAt[], number]>([
  ['the master has a replica that is not among the nodes', [...allList(listed(B)), withSilent()], 2],
  [
    'a replica that is not among the nodes has stopped acknowledging',
    [...allList(listed(B)), withSilent(C)],
    1,
  ],
  ['the listed one has stopped acknowledging', [...allList(listed(B)), withSilent(B)], 2],
  ['the listed one has lost its link', [...allList(listed(B, { healthy: false })), lists(A, C)], 2],
  [
    'only the master knows that the link of the listed replica is back',
    [...allList(listed(B, { healthy: false })), lists(A, B)],
    1,
  ],
  ['INFO is denied', [withoutInfo, ...allList(listed(B)), lists(A, B, C)], 1],
  ['the master knows its replicas by other addresses', [lists(A, named, { ...named, port: 6380 })], 2],
])('promotable replicas without Sentinel: %s', (_, observations, count) => {
  const { end } = runHistory([...twoReplicas, [200, ...observations]], { standalone: true });
  expect(end.promotableReplicas).toBe(count);
});
