import { describe, expect, test } from 'vitest';
import type { NodeAddress } from '../../src/address.ts';
import { readCandidates, replicasOf } from '../../src/topology/replicas.ts';
import type { ReportedReplica } from '../../src/topology/sentinel-messages.ts';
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
const adrift = { healthy: false } as const;
const letters = (nodes: readonly NodeAddress[]): string => nodes.map(letter).join('');

/** The states of the replicas B and C by each sentinel. */
const of = (
  ...views: readonly (readonly [b: Partial<ReportedReplica>, c: Partial<ReportedReplica>])[]
): ObservationAt[] =>
  views.map(([b, c], index) =>
    reports(threeSentinels[index] ?? '', A, 1, { replicas: [seen(B, b), seen(C, c)] }),
  );
const allWell = of([{}, {}], [{}, {}], [{}, {}]);

describe('the replicas that are healthy', () => {
  const healthy = (...seeing: readonly ObservationAt[]): string => {
    const { end } = runHistory([...settled, [10, ...seeing]]);
    return letters(replicasOf(end).filter((replica) => replica.healthy));
  };

  test.each<[string, readonly ObservationAt[], string]>([
    ['all, where all is well', allWell, 'BC'],
    ['also one that a single sentinel calls down', of([silent, {}], [{}, {}], [{}, {}]), 'BC'],
    ['not one that most call down', of([silent, {}], [silent, {}], [{}, {}]), 'C'],
    ['not one that has lost its master', of([adrift, {}], [adrift, {}], [{}, {}]), 'C'],
    ['but where that is gone', [...of([adrift, {}], [adrift, {}], [adrift, silent]), isDown(A)], 'BC'],
    ['not one that is gone with it', [...of([silent, {}], [silent, {}], [silent, {}]), isDown(A)], 'C'],
    ['one that says so itself', [...of([silent, {}], [silent, {}]), readFrom(B), isReplicaOf(B, A)], 'BC'],
    ['not one that says otherwise', [...allWell, readFrom(B, C), isUnlinked(B), isMaster(C)], ''],
  ])('are %s', (_, seeing, expected) => {
    expect(healthy(...seeing)).toBe(expected);
  });
});

test('who looks for a replica tries the healthy ones first, and none that is known to be gone', () => {
  const places = (...seeing: readonly ObservationAt[]): string[] => {
    const { healthy, others } = readCandidates(runHistory([...settled, [10, ...seeing]]).end);
    return [letters(healthy), letters(others)];
  };
  expect(places(...of([adrift, {}], [adrift, {}], [adrift, {}]))).toEqual(['C', 'B']);
  expect(places(...of([silent, {}], [silent, {}], [adrift, {}]))).toEqual(['C', '']);
  expect(places(...allWell, readFrom(B, C), isDown(B), isUnlinked(C))).toEqual(['', 'C']);
});

describe('a node that is read from', () => {
  const unfit = (history: History): string => letters(runHistory(history).end.unfit);
  const reading: History = [
    ...settled,
    [10, ...allWell, readFrom(B, C), isReplicaOf(B, A), isReplicaOf(C, A)],
  ];

  test.each<[string, History]>([
    ['while all is well', reading],
    ['because sentinels call it down', [...reading, [20, ...of([silent, silent], [silent, silent])]]],
    [
      'because no sentinel names it any more',
      [...reading, [20, ...threeSentinels.map((one) => reports(one, A))]],
    ],
    [
      'because its master is gone',
      [...reading, [20, isDown(A), isUnlinked(B), isUnlinked(C)], [60_000, tick]],
    ],
    [
      'because it has yet to follow the next master',
      [
        ...[
          ...reading,
          [20, isDown(A), isUnlinked(C)] as const,
          [9000, reports('s1', B, 2), isMaster(B)] as const,
        ],
        [9100, isUnlinked(C)],
      ],
    ],
    ['because it loses its master for a moment', [...reading, [20, isUnlinked(B)], [5000, isUnlinked(B)]]],
    ['because it is asked for the first time', [...settled, [10, ...allWell, readFrom(B)]]],
  ])('is not left %s', (_, history) => {
    expect(unfit(history)).toBe('');
  });

  test.each<[string, History, string]>([
    ['it is gone', [...reading, [20, isDown(B)]], 'B'],
    ['it is a master now', [...reading, [20, isMaster(B)]], 'B'],
    [
      'it has lost a master that is well for long',
      [...reading, [20, isUnlinked(B)], [5020, isUnlinked(B)]],
      'B',
    ],
    ['it is the master, and a replica is healthy', [...reading, [20, readFrom(A)]], 'A'],
    ['it was the master', [...reading, [20, readFrom(A)], ...promoted.slice(1), [180, isMaster(A)]], 'A'],
  ])('is left for a better one where %s', (_, history, expected) => {
    expect(unfit(history)).toBe(expected);
  });

  test('is the master as long as no replica is healthy', () => {
    expect(unfit([...reading, [20, readFrom(A), isUnlinked(B), isUnlinked(C)]])).toBe('');
  });
});
