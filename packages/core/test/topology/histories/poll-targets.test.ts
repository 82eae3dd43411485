import { describe, expect, test } from 'vitest';
import { addressKey, type NodeAddress } from '../../../src/address.ts';
import { nextTimeout } from '../../../src/topology/decisions.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import { replicasOf } from '../../../src/topology/replicas/replicas.ts';
import type { Topology } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  C,
  early,
  letter,
  connecting,
  connected,
  lost,
  threeSentinels,
  fiveSentinels,
  reports,
  stage,
  isMaster,
  isRefused,
  isReplicaOf,
  isDown,
  deadReplicas,
  readFrom,
  suspect,
  type History,
  settled,
  ticking,
  chosen,
  inSync,
  runHistory,
  promoted,
} from './history.ts';

describe('the config epoch', () => {
  test.each<[string, History, number]>([
    ['rises if one sentinel reports a higher one', [...settled, [100, reports('s1', A, 4)]], 4],
    [
      'falls if a majority reports a lower one',
      [...settled, [100, reports('s1', A, 0), reports('s2', A, 0), reports('s3', A, 0)]],
      0,
    ],
    ['does not fall for one sentinel', [...settled, [100, lost('s2'), lost('s3'), reports('s1', A, 0)]], 1],
    [
      'does not fall for one sentinel that was just reset and lists no peers',
      [...settled, [100, lost('s2'), lost('s3'), reports('s1', A, 0, { of: [] })]],
      1,
    ],
    [
      'does not fall while the master is unverified',
      [...settled, [100, isDown(A), ...threeSentinels.map((s) => reports(s, A, 0))]],
      1,
    ],
    [
      'does not fall when the remaining sentinels undo a promotion',
      [
        ...promoted,
        [1000, reports('s1', B, 2, { leading: true }), lost('s1'), lost('s3')],
        [1700, reports('s2', A, 1), isMaster(A)],
      ],
      2,
    ],
  ])('%s', (_, history, expected) => {
    expect(runHistory(history, early).end.configEpoch).toBe(expected);
  });
});

const replicaAt = (address: NodeAddress): ReportedReplica => ({
  ...{ ...address, healthy: true, masterLinkDownMs: 0, offset: 0, lagBytes: 0, priority: 100 },
});

describe('the poll targets', () => {
  const rates = (t: Topology, now: number): string =>
    pollTargets(t, now)
      .map(({ address, rate }) => `${letter(address)} ${rate}`)
      .join(', ');

  test.each<[string, History, string]>([
    ['a healthy master is polled at the idle rate', settled, 'A idle'],
    [
      'the candidate and a held master are polled fast',
      [...settled, [100, stage('s1', 'selected', B)]],
      'B fast, A fast',
    ],
    [
      'the candidate is polled fast until it is in sync',
      [...chosen, [103, isMaster(A, 900)]],
      'B fast, A medium',
    ],
    ['the candidate is polled less often once it is in sync', inSync, 'B medium, A medium'],
    ['the candidate is polled fast again when the promotion is due', [...inSync, [200]], 'B fast, A fast'],
    [
      'the candidate is not polled fast for its offset if the master is down',
      [...chosen, [103, isDown(A)]],
      'B medium, A medium',
    ],
    ['the old master is polled soon, to measure the loss', promoted, 'B idle, A medium'],
    [
      'the old master is polled at the idle rate after that',
      [...promoted, [200, isMaster(A)]],
      'B idle, A idle',
    ],
    [
      'an announced candidate is listed only once',
      [...settled, [100, stage('s1', 'promoting', B), reports('s2', B, 2)]],
      'B fast, A fast',
    ],
    [
      'replicas are polled if the sentinels send no events',
      [
        ...settled,
        [100, reports('s1', A, 1, { replicas: [replicaAt(B)] }), isRefused('sentinel', 'SUBSCRIBE')],
      ],
      'A idle, B idle',
    ],
    ['an announced master is polled fast', [...settled, [100, reports('s2', B, 2)]], 'B fast, A idle'],
    [
      'the first reported master is polled before discovery ends',
      [[0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)]],
      'A medium',
    ],
    [
      'the previous master is polled before a move is undone',
      [...promoted, [180, lost('s1'), reports('s2', A), reports('s3', A)]],
      'A medium, B idle',
    ],
    ['a suspected master is polled immediately', [...settled, [100, suspect(A)]], 'A medium'],
    ['the master of a demoted node is polled', [...settled, [100, isReplicaOf(A, C)]], 'C medium, A medium'],
  ])('%s', (_, history, expected) => {
    const { end } = runHistory(history, early);
    expect(rates(end, history.at(-1)?.[0] ?? 0)).toBe(expected);
  });

  test.each([
    ['if the sentinels send no events', isRefused('sentinel', 'SUBSCRIBE')],
    ['while a reader waits for a replica', readFrom(A)],
  ])('running replicas are polled before those that are down, %s', (_, cause) => {
    const replicas = [...deadReplicas, replicaAt(B), replicaAt(C)];
    const listing = threeSentinels.map((one) => reports(one, A, 1, { replicas }));
    const { end } = runHistory([...settled, [100, ...listing, cause]]);
    expect(
      pollTargets(end, 100)
        .map(({ address }) => letter(address))
        .join(''),
    ).toBe('ABC------');
    expect(replicasOf(end).map(addressKey)).toEqual(replicas.map(addressKey));
  });

  test('roles of nodes that are no longer polled are removed', () => {
    const { end } = runHistory([...settled, [100, isReplicaOf(C, A)]]);
    expect([...end.roles.keys()]).toEqual([addressKey(A)]);
  });
});

describe('the next deadline', () => {
  test.each<[string, History, number]>([
    [
      'is the discovery timeout, which starts with the first report',
      [
        [0, ...threeSentinels.map(connecting)],
        [20, connected('s1'), reports('s1', A), isMaster(A)],
      ],
      320,
    ],
    ['is none in a healthy deployment', settled, Infinity],
    [
      'is the announcement timeout if the leader disconnected',
      [...settled, [100, stage('s1', 'selected', B)]],
      1600,
    ],
    ['is the end of a hold', [...settled, [100, reports('s1', B, 2)]], 2100],
    ['is when a hold is due', [...ticking, [100, stage('s1', 'selected', B)]], 121],
    ['is the announcement timeout after a promotion', promoted, 1600],
    ['is when a majority becomes unreachable', [...settled, [100, lost('s1'), lost('s2')]], 1100],
    [
      'does not depend on the order in which sentinels disconnected',
      [
        [
          0,
          ...fiveSentinels.of.flatMap((one) => [
            connecting(one),
            connected(one),
            reports(one, A, 1, fiveSentinels),
          ]),
          isMaster(A),
        ],
        [300, lost('s1', 200), lost('s2', 50), lost('s3', 100)],
      ],
      1200,
    ],
  ])('%s', (_, history, expected) => {
    expect(nextTimeout(runHistory(history, early).end, history.at(-1)?.[0] ?? 0)).toBe(expected);
  });
});
