import { expect, test } from 'vitest';
import type { NodeAddress } from '../../../src/address.ts';
import { nextHoldAt } from '../../../src/topology/holds/start-time.ts';
import { confirmedThrough } from '../../../src/topology/loss/confirmation.ts';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import {
  A,
  B,
  C,
  aborted,
  isDown,
  deadReplicas,
  inSync,
  isRefused,
  letter,
  listed,
  lists,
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

const confirms: ObservationAt = () => ({ type: 'confirms-by-offsets' });
const reached = (replica: NodeAddress, offset: number): ObservationAt =>
  reportsHistory(replica, 'a', offset, { of: A });
const listing = (replicas: readonly ReportedReplica[]): ObservationAt[] =>
  threeSentinels.map((one) => reports(one, A, 1, { replicas }));
const begun: History = [
  ...settled,
  [10, ...listing([listed(B), listed(C)])],
  [100, publishes('s1', { kind: 'begun' })],
];
/** The master's offset is 10 times the time of the poll, from 101 to 110. */
const polled: History = [
  ...begun,
  [100, confirms],
  ...Array.from(
    { length: 10 },
    (_, index) => [101 + index, reportsHistory(A, 'a', 1010 + 10 * index)] as const,
  ),
];
const promotion = [
  stage('s1', 'selected', B),
  stage('s1', 'waiting', B),
  reportsHistory(B, 'b', 2000, { before: ['a', 1035] }),
];

test.each<[string, ObservationAt[], number]>([
  ['the slower replica decides', [reached(B, 1100), reached(C, 1025)], 102],
  ['a replica that has not replied proves nothing', [reached(B, 1100)], -Infinity],
  ['an unreachable replica proves nothing', [reached(B, 1100), isDown(C)], -Infinity],
  [
    'nothing is proven while a replica is not announced',
    [reached(B, 1100), reached(C, 1100), lists(A, B, C, { host: '10.0.0.4', port: 6379 })],
    -Infinity,
  ],
  [
    'a replica with port 0 cannot be promoted',
    [reached(B, 1100), reached(C, 1100), lists(A, B, C, { host: '', port: 0 })],
    120,
  ],
  [
    'replicas that are down do not count towards the polling limit',
    [...listing([...deadReplicas, listed(B), listed(C)]), reached(B, 1100), reached(C, 1025)],
    102,
  ],
  ['without INFO, the time alone decides', [isRefused('node', 'INFO replication')], Infinity],
  ['after the selection, only the candidate counts', [stage('s1', 'selected', B), reached(B, 1100)], 110],
  ['nothing is proven while no replica is listed', threeSentinels.map((one) => reports(one, A)), -Infinity],
  [
    'after an announcement, only that node counts',
    [reports('s1', B, 2), reports('s2', B, 2), reached(C, 1100)],
    -Infinity,
  ],
  [
    "another master's offsets do not count",
    [stage('s1', 'selected', C), reportsHistory(C, 'b', 2000, { of: B, before: ['a', 1025] })],
    102,
  ],
  ['after the move, the offset of the promotion decides', promotion, 103],
])('confirmation by offsets: %s', (_, observations, through) => {
  expect(confirmedThrough(runHistory([...polled, [120, ...observations]]).end, A)).toBe(through);
});

test('nothing is proven about the master before the last one', () => {
  expect(confirmedThrough(runHistory([...polled, [120, ...promotion]]).end, C)).toBe(-Infinity);
});

test.each<[string, History, string]>([
  ['only for a client that needs it', begun, ''],
  ['from the first event', polled, 'ABC'],
  ['until the failover ends', [...polled, [120, aborted('s1')]], ''],
])('the offsets are polled %s', (_, history, nodes) => {
  const fast = pollTargets(runHistory(history).end, 120).filter(({ rate }) => rate === 'fast');
  expect(
    fast
      .map(({ address }) => letter(address))
      .toSorted()
      .join(''),
  ).toBe(nodes);
});

test('the hold begins two round trips earlier, so that the offset after the last write can be polled', () => {
  const distant: ObservationAt = (askedAt) => ({
    type: 'role',
    address: A,
    askedAt,
    roundTripMs: 10,
    role: { kind: 'master', offset: 900 },
  });
  const holdAt = (...observations: ObservationAt[]): number =>
    nextHoldAt(runHistory([...inSync, [105, ...observations]]).end);
  expect([holdAt(distant), holdAt(distant, confirms)]).toEqual([180, 160]);
});
