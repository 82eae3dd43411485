import { expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import { confirmUntil } from '../../../src/topology/holds/pending-promotion.ts';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import {
  A,
  B,
  cases,
  chosen,
  isDown,
  isMaster,
  isReplicaOf,
  keyOf,
  lost,
  polledAt,
  publishes,
  reports,
  runHistory,
  settled,
  stage,
  start,
  tick,
  type History,
} from './history.ts';

/* After a stall, the process reads replies to queries that it sent long before. */

const announced: History = [...settled, [2000, reports('s1', B, 2, { askedMsAgo: 50 })]];

cases("a sentinel's new master that reports the role replica", [
  {
    title: 'is rejected if it was polled after the report',
    history: [...announced, [2010, isReplicaOf(B, A)]],
    actions: [start, '2000 hold announced', '2010 release confirmed'],
  },
  {
    title: 'stays rejected if the sentinel repeats its report',
    history: [...announced, [2010, isReplicaOf(B, A)], [2500, reports('s1', B, 2)]],
    actions: [start, '2000 hold announced', '2010 release confirmed'],
  },
  ...[100, 1990].map((askedAt) => ({
    title: `is not rejected if it was polled at ${askedAt}, before the report was read`,
    history: [
      ...announced,
      [2010, polledAt(askedAt, isReplicaOf(B, A))],
      [2020, isMaster(B)],
    ] satisfies History,
    actions: [start, '2000 hold announced', '2020 move A→B announcement'],
  })),
]);

const candidateFails: History = [
  ...settled,
  [100, stage('s1', 'waiting', B)],
  [170, isMaster(B)],
  [200, isDown(B)],
];

cases('a promoted replica that is unreachable', [
  {
    title: 'is awaited until a poll fails that was sent 30 s after the first failure',
    history: [...candidateFails, [40_000, polledAt(250, isDown(B))], [40_050, isDown(B)]],
    actions: [start, '100 hold failover', '40050 release confirmed'],
  },
]);

test('a failed poll from before a stall does not show that the master has stayed down', () => {
  const recreated: History = [
    ...settled,
    [100, isDown(A), lost('s2'), lost('s3'), reports('s1', B, 0)],
    [9000, polledAt(150, isDown(A)), isMaster(B)],
  ];
  expect(runHistory(recreated).end.master).toEqual(A);
  expect(runHistory([...recreated, [9050, isDown(A), isMaster(B)]]).end.master).toEqual(B);
});

test('the candidate is not in sync with an offset that was requested before the selection', () => {
  const inSyncAt = (askedAt: number): number | undefined =>
    runHistory([...chosen, [103, polledAt(askedAt, isMaster(A, 900))], [104, isReplicaOf(B, A, 900)]]).end
      .failover?.inSyncAt;
  expect([99, 101].map(inSyncAt)).toEqual([undefined, 104]);
});

test('replicas confirm writes for the full time, however early the first event may have arrived', () => {
  const begun = { type: 'notice', sentinel: keyOf('s1'), notice: { kind: 'begun' }, lateMs: 5000 } as const;
  expect(confirmUntil(runHistory([...settled, [6000, () => begun]]).end)).toBe(6500);
});

test('a stall after the first event does not count towards that time', () => {
  const { end } = runHistory([...settled, [6000, publishes('s1', { kind: 'begun' })]]);
  const [resumed] = step(end, tick(7500), 7500);
  expect(confirmUntil(resumed)).toBe(7800);
});

test('that time also ends in a process that stalls again and again', () => {
  let { end } = runHistory([...settled, [6000, publishes('s1', { kind: 'begun' })]]);
  for (let now = 6250; now <= 8000; now += 250) [end] = step(end, tick(now), now);
  expect(confirmUntil(end)).toBe(-Infinity);
});

test.each([
  ['has ended its failover', [reports('s1', B, 2, { tickMs: 100 })]],
  [
    'has seen the promotion, although an older report is read after that event',
    [
      stage('s1', 'promoted', B),
      reports('s1', A, 1, { failover: { stage: 'promoting', candidate: B }, tickMs: 100, askedMsAgo: 1900 }),
    ],
  ],
])('the tick does not date the promotion if the leader %s', (_, observations) => {
  const { end } = runHistory([...chosen, [2000, ...observations]]);
  // Selected at 100, promoted 52 ms later at the earliest, minus 3 ms of margin.
  expect(safeUntil(end)).toBe(149);
});
