import { describe, expect, test } from 'vitest';
import type { NodeAddress } from '../../../src/address.ts';
import { readCandidates, replicasOf } from '../../../src/topology/replicas/replicas.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import {
  A,
  B,
  C,
  isUnlinked,
  isDown,
  isMaster,
  isReplicaOf,
  letter,
  runHistory,
  lists,
  promoted,
  readFrom,
  reports,
  settled,
  tick,
  threeSentinels,
  type History,
  type ObservationAt,
} from './history.ts';

const seen = (address: NodeAddress, fields: Partial<ReportedReplica> = {}): ReportedReplica => ({
  ...{ ...address, healthy: true, isDown: false, masterLinkDownMs: 0, offset: 0, lagBytes: 0, priority: 100 },
  ...fields,
});
const silent = { healthy: false, isDown: true } as const;
const unlinked = { healthy: false } as const;
const letters = (nodes: readonly NodeAddress[]): string => nodes.map(letter).join('');

/** The states of the replicas B and C, as each sentinel reports them. */
const of = (
  ...views: readonly (readonly [b: Partial<ReportedReplica>, c: Partial<ReportedReplica>])[]
): ObservationAt[] =>
  views.map(([b, c], index) =>
    reports(threeSentinels[index] ?? '', A, 1, { replicas: [seen(B, b), seen(C, c)] }),
  );
const allHealthy = of([{}, {}], [{}, {}], [{}, {}]);

describe('healthy replicas', () => {
  const healthy = (...seeing: readonly ObservationAt[]): string => {
    const { end } = runHistory([...settled, [10, ...seeing]]);
    return letters(replicasOf(end).filter((replica) => replica.healthy));
  };

  test.each<[string, readonly ObservationAt[], string]>([
    ['include all replicas in a healthy deployment', allHealthy, 'BC'],
    ['include one that only a single sentinel reports as down', of([silent, {}], [{}, {}], [{}, {}]), 'BC'],
    ['exclude one that a majority reports as down', of([silent, {}], [silent, {}], [{}, {}]), 'C'],
    ['exclude one that has lost its master link', of([unlinked, {}], [unlinked, {}], [{}, {}]), 'C'],
    [
      'include one without a master link if the master is down',
      [...of([unlinked, {}], [unlinked, {}], [unlinked, silent]), isDown(A)],
      'BC',
    ],
    [
      'exclude one that is down together with the master',
      [...of([silent, {}], [silent, {}], [silent, {}]), isDown(A)],
      'C',
    ],
    [
      'include one whose own reply is healthy',
      [...of([silent, {}], [silent, {}]), readFrom(B), isReplicaOf(B, A)],
      'BC',
    ],
    [
      'exclude one whose own reply is unhealthy',
      [...allHealthy, readFrom(B, C), isUnlinked(B), isMaster(C)],
      '',
    ],
  ])('%s', (_, seeing, expected) => {
    expect(healthy(...seeing)).toBe(expected);
  });
});

test('read candidates list healthy replicas first, and omit those that are down', () => {
  const candidates = (...seeing: readonly ObservationAt[]): string[] => {
    const { healthy, others } = readCandidates(runHistory([...settled, [10, ...seeing]]).end);
    return [letters(healthy), letters(others)];
  };
  expect(candidates(...of([unlinked, {}], [unlinked, {}], [unlinked, {}]))).toEqual(['C', 'B']);
  expect(candidates(...of([silent, {}], [silent, {}], [unlinked, {}]))).toEqual(['C', '']);
  expect(candidates(...allHealthy, readFrom(B, C), isDown(B), isUnlinked(C))).toEqual(['', 'C']);
});

describe('a node with readers', () => {
  const unfit = (history: History): string => letters(runHistory(history).end.unfit);
  const reading: History = [
    ...settled,
    [10, ...allHealthy, readFrom(B, C), isReplicaOf(B, A), isReplicaOf(C, A)],
  ];

  test.each<[string, History]>([
    ['in a healthy deployment', reading],
    [
      'if only the sentinels report it as down',
      [...reading, [20, ...of([silent, silent], [silent, silent])]],
    ],
    ['if no sentinel lists it any more', [...reading, [20, ...threeSentinels.map((one) => reports(one, A))]]],
    ['if its master is down', [...reading, [20, isDown(A), isUnlinked(B), isUnlinked(C)], [60_000, tick]]],
    [
      'if it has not linked to the new master yet',
      [
        ...[
          ...reading,
          [20, isDown(A), isUnlinked(C)] as const,
          [9000, reports('s1', B, 2), isMaster(B)] as const,
        ],
        [9100, isReplicaOf(C, B, 0, false)],
      ],
    ],
    ['if it loses its master link briefly', [...reading, [20, isUnlinked(B)], [5000, isUnlinked(B)]]],
    [
      'if it knows the master by another name',
      [...reading, [20, lists(A, B, C), isReplicaOf(B, { host: 'redis', port: 6379 })]],
    ],
    ['if it is the master, until a replica has replied', [...settled, [10, ...allHealthy, readFrom(A)]]],
    ['before its first poll', [...settled, [10, ...allHealthy, readFrom(B)]]],
  ])('stays in use %s', (_, history) => {
    expect(unfit(history)).toBe('');
  });

  test.each<[string, History, string]>([
    ['it is down', [...reading, [20, isDown(B)]], 'B'],
    ['it is a master now', [...reading, [20, isMaster(B)]], 'B'],
    [
      'it has been disconnected from a healthy master for 5 s',
      [...reading, [20, isUnlinked(B)], [5020, isUnlinked(B)]],
      'B',
    ],
    ['it is the master, and a replica is healthy', [...reading, [20, readFrom(A)]], 'A'],
    [
      'it follows the former master',
      [...reading, [20, readFrom(C)], ...promoted.slice(1), [171, reports('s2', B, 2)]],
      'C',
    ],
    [
      'it follows another node, and the master does not list it',
      [...reading, [20, lists(A, C), isReplicaOf(B, { host: 'old', port: 6379 })]],
      'B',
    ],
    ['it was the master', [...reading, [20, readFrom(A)], ...promoted.slice(1), [180, isMaster(A)]], 'A'],
  ])('becomes unusable if %s', (_, history, expected) => {
    expect(unfit(history)).toBe(expected);
  });

  test('may be the master while no replica is healthy', () => {
    expect(unfit([...reading, [20, readFrom(A), isUnlinked(B), isUnlinked(C)]])).toBe('');
  });
});
