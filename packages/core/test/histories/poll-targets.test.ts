import { describe, expect, test } from 'vitest';
import { addressKey, type NodeAddress } from '../../src/address.ts';
import { nextDeadline, step } from '../../src/topology/decisions.ts';
import type { ReportedReplica } from '../../src/topology/sentinel-messages.ts';
import { pollTargets } from '../../src/topology/poll-targets.ts';
import { emptyTopology, type Topology } from '../../src/topology/topology.ts';
import {
  A,
  B,
  C,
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
  suspect,
  type History,
  settled,
  ticking,
  chosen,
  inSync,
  defaults,
  runHistory,
  promoted,
} from './history.ts';

describe('the config epoch', () => {
  test.each<[string, History, number]>([
    ['is what one sentinel says, where that is more', [...settled, [100, reports('s1', A, 4)]], 4],
    [
      'goes back by the word of a majority',
      [...settled, [100, reports('s1', A, 0), reports('s2', A, 0), reports('s3', A, 0)]],
      0,
    ],
    [
      'does not go back by the word of one',
      [...settled, [100, lost('s2'), lost('s3'), reports('s1', A, 0)]],
      1,
    ],
    [
      'does not go back by the word of one that has just been reset, and names nobody',
      [...settled, [100, lost('s2'), lost('s3'), reports('s1', A, 0, { of: [] })]],
      1,
    ],
    [
      'does not go back while the master does not say that it is one',
      [...settled, [100, isDown(A), ...threeSentinels.map((s) => reports(s, A, 0))]],
      1,
    ],
    [
      'does not go back with a promotion that is undone by what is left of the sentinels',
      [
        ...promoted,
        [1000, reports('s1', B, 2, { leading: true }), lost('s1'), lost('s3')],
        [1700, reports('s2', A, 1), isMaster(A)],
      ],
      2,
    ],
  ])('%s', (_, history, expected) => {
    expect(runHistory(history).end.configEpoch).toBe(expected);
  });
});

const replicaAt = (address: NodeAddress): ReportedReplica => ({
  ...{ ...address, healthy: true, masterLinkDownMs: 0, offset: 0, lagBytes: 0, priority: 100 },
});

describe('the watch list', () => {
  const rates = (t: Topology, now: number): string =>
    pollTargets(t, now)
      .map(({ address, rate }) => `${letter(address)} ${rate}`)
      .join(', ');

  test.each<[string, History, string]>([
    ['all is well', settled, 'A idle'],
    [
      'a candidate is asked each few milliseconds, and so is a master that is held for',
      [...settled, [100, stage('s1', 'selected', B)]],
      'B fast, A fast',
    ],
    ['until it is in step, too', [...chosen, [103, isMaster(A, 900)]], 'B fast, A medium'],
    ['not from then on', inSync, 'B medium, A medium'],
    ['but when it may be promoted', [...inSync, [200]], 'B fast, A fast'],
    [
      'and not where its master is gone, which has nothing more to give it',
      [...chosen, [103, isDown(A)]],
      'B medium, A medium',
    ],
    ['an old master is asked soon for what only it has', promoted, 'B idle, A medium'],
    ['and looked after from then on', [...promoted, [200, isMaster(A)]], 'B idle, A idle'],
    [
      'a candidate that is announced is asked once',
      [...settled, [100, stage('s1', 'promoting', B), reports('s2', B, 2)]],
      'B fast, A fast',
    ],
    [
      'where sentinels tell no events, the replicas tell of their promotion',
      [
        ...settled,
        [100, reports('s1', A, 1, { replicas: [replicaAt(B)] }), isRefused('sentinel', 'SUBSCRIBE')],
      ],
      'A idle, B idle',
    ],
    ['what is announced is fast', [...settled, [100, reports('s2', B, 2)]], 'B fast, A idle'],
    [
      'the first one named is asked before anything is decided',
      [[0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)]],
      'A medium',
    ],
    [
      'a rival is asked before it is followed',
      [...promoted, [180, lost('s1'), reports('s2', A), reports('s3', A)]],
      'A medium, B idle',
    ],
    ['a suspect is asked at once', [...settled, [100, suspect(A)]], 'A medium'],
    ['a demoted master names the next', [...settled, [100, isReplicaOf(A, C)]], 'C medium, A medium'],
  ])('%s', (_, history, expected) => {
    const { end } = runHistory(history);
    expect(rates(end, history.at(-1)?.[0] ?? 0)).toBe(expected);
  });

  test('answers of nodes that are not watched are forgotten', () => {
    const { end } = runHistory([...settled, [100, isReplicaOf(C, A)]]);
    expect([...end.roles.keys()]).toEqual([addressKey(A)]);
  });
});

describe('the next deadline', () => {
  test.each<[string, History, number]>([
    ['is that of the discovery', [[0, ...threeSentinels.map(connecting)]], 300],
    [
      'is an earlier one once the master has confirmed',
      [
        [0, ...threeSentinels.map(connecting)],
        [20, connected('s1'), reports('s1', A), isMaster(A)],
      ],
      30,
    ],
    ['is none where all is well', settled, Infinity],
    [
      'is when a failover is overdue, if its leader is lost',
      [...settled, [100, stage('s1', 'selected', B)]],
      1600,
    ],
    ['is the end of a hold', [...settled, [100, reports('s1', B, 2)]], 2100],
    ['is when a hold is due', [...ticking, [100, stage('s1', 'selected', B)]], 121],
    ['is when a promotion has to be announced', promoted, 1670],
    ['is when a majority is out of sight', [...settled, [100, lost('s1'), lost('s2')]], 1100],
    [
      'is when the last of a majority is, in whatever order they went',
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
    expect(nextDeadline(runHistory(history).end, history.at(-1)?.[0] ?? 0)).toBe(expected);
  });
});

test('a discovery that begins later waits as long', () => {
  const began = 1000;
  const [first] = step(emptyTopology(defaults, began), connected('s1')(began), began);
  const [known] = step(first, reports('s1', A)(began + 30), began + 30);
  const [confirmed] = step(known, isMaster(A)(began + 31), began + 31);
  const [others] = step(emptyTopology(defaults, began), connecting('s2')(began), began);
  expect(nextDeadline(others, began)).toBe(began + 300);
  expect(confirmed.master).toEqual(A);
  const [alone] = step(first, connecting('s2')(began), began);
  const [named] = step(alone, reports('s1', A)(began + 30), began + 30);
  const [waiting] = step(named, isMaster(A)(began + 31), began + 31);
  expect(nextDeadline(waiting, began + 31)).toBe(began + 45);
});
