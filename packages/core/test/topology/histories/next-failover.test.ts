import { expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import { confirmUntil } from '../../../src/topology/holds/pending-promotion.ts';
import { safeUntil } from '../../../src/topology/holds/safe-until.ts';
import {
  A,
  B,
  C,
  aborted,
  cases,
  early,
  isMaster,
  isReplicaOf,
  keyOf,
  lost,
  promoted,
  promotedChanges,
  publishes,
  queryFails,
  reports,
  runHistory,
  settled,
  stage,
  start,
  threeSentinels,
  type History,
} from './history.ts';

/* The process stalls until 5000. Meanwhile s1 has replaced A with B, and s2 has begun to replace B. */

const first = [stage('s1', 'promoted', B, 4000), publishes('s1', { kind: 'switched', from: A, to: B })];
const announcement = [5010, reports('s1', B, 2), reports('s3', B, 2), isMaster(B)] as const;
const held = [start, '5000 hold failover'];
const second = stage('s2', 'waiting', C, 4000);
const bothRead: History = [...settled, [5000, ...first, second], announcement];

cases('after a stall through two failovers, traffic', [
  ...[
    { order: 'in order', candidate: C, events: [...first, second] },
    { order: 'in reverse order', candidate: C, events: [second, ...first] },
    { order: 'of a return to the old master', candidate: A, events: [...first, stage('s2', 'waiting', A)] },
  ].map(({ order, candidate, events }) => ({
    title: `is held for the second, with the events ${order}`,
    history: [
      ...settled,
      [5000, ...events],
      announcement,
      [5300, reports('s2', B, 2, { failover: { stage: 'waiting', candidate } }), isMaster(B)],
    ] satisfies History,
    actions: [...held, '5300 move A→B announcement', '5300 hold failover'],
  })),
  {
    title: 'is held for the second if the report has no candidate, because SENTINEL REPLICAS is denied',
    history: [...bothRead, [5020, reports('s2', B, 2, { leading: true })]],
    actions: [...held, '5020 move A→B announcement', '5020 hold failover'],
  },
  {
    title: 'skips the first new master if the next leader already names its candidate',
    history: [...bothRead, [5020, reports('s2', C, 3, { failover: { stage: 'promoted', candidate: C } })]],
    actions: held,
  },
  {
    title: 'skips the first new master if the second failover has ended',
    history: [
      ...settled,
      [5000, ...first, publishes('s2', { kind: 'switched', from: B, to: C })],
      announcement,
      [5020, reports('s2', C, 3), isMaster(C)],
    ],
    actions: [...held, '5020 move A→C announcement'],
  },
  {
    title: 'does not follow a report of the first once the old master has led to the second candidate',
    history: [
      ...settled,
      [5000, ...first, second],
      [5005, reports('s1', A, 1), isReplicaOf(A, C), isMaster(C)],
      announcement,
      [5020, ...threeSentinels.map((one) => reports(one, C, 3))],
    ],
    actions: [...held, '5005 move A→C demotion', '5010 hold announced', '5020 release confirmed'],
  },
  ...Object.entries({ aborts: aborted, 'is lost': lost, 'sends an invalid reply': queryFails }).map(
    ([what, observation]) => ({
      title: `moves if the second leader ${what}`,
      history: [...bothRead, [5020, observation('s2')]] satisfies History,
      actions: [...held, '5020 move A→B announcement'],
    }),
  ),
  {
    title: 'does not wait again for a first leader that hangs, once the announcement has been followed',
    history: [
      ...settled,
      [5000, ...first],
      [5010, reports('s2', B, 2), reports('s3', B, 2), isMaster(B)],
      [5100, isReplicaOf(B, C), isMaster(C)],
    ],
    actions: [...held, '5010 move A→B announcement', '5100 hold demoted', '5100 move B→C demotion'],
  },
  {
    title: 'is not held for a sentinel that has lost the election for the first',
    history: [
      ...settled,
      [5000, publishes('s2', { kind: 'begun' }), ...first],
      [5005, reports('s2', A, 1, { leading: true })],
      announcement,
    ],
    actions: [...held, '5010 move A→B announcement'],
  },
  {
    title: 'moves without waiting if holds are disabled',
    settings: { holdTimeoutMs: undefined },
    history: bothRead,
    actions: [start, '5010 move A→B announcement'],
  },
]);

cases('without a stall, traffic', [
  {
    title: 'does not wait for a sentinel that hangs after it has begun a rival failover',
    history: [...settled, [90, publishes('s2', { kind: 'begun' })], ...promoted.slice(1)],
    actions: promotedChanges,
  },
]);

cases(
  'with two leaders at once, traffic stays held for the first if the second',
  Object.entries({ 'is reset': reports('s2', A, 1), aborts: aborted('s2') }).map(([title, observation]) => ({
    title,
    history: [
      ...settled,
      [5000, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
      [5050, stage('s2', 'waiting', C)],
      [5300, isMaster(A), observation],
    ] satisfies History,
    actions: held,
  })),
);

test('a failover back to the current master needs no confirmation once it has a candidate', () => {
  const { end } = runHistory([
    ...settled,
    [5000, publishes('s2', { kind: 'begun' }), stage('s2', 'promoted', A)],
  ]);
  expect(confirmUntil(end)).toBe(-Infinity);
});

test('the move requests the report for which it waits', () => {
  const [, changes] = step(runHistory(bothRead).end, { type: 'tick' }, 5011);
  expect(changes).toEqual([{ type: 'ask', sentinel: keyOf('s2') }]);
});

test.each([
  ['the next failover', reports('s2', B, 2, { leading: true }), 5505],
  ['an election for the last one', reports('s2', A, 1, { leading: true }), -Infinity],
])('confirmation after a move, if a sentinel has begun %s', (_, report, until) => {
  const { end } = runHistory(
    [
      ...settled,
      [5000, publishes('s2', { kind: 'begun' }), ...first],
      [5005, report, reports('s1', B, 2), isMaster(B)],
    ],
    early,
  );
  expect([end.master, confirmUntil(end)]).toEqual([B, until]);
});

test('the selection of a second failover makes no reply of the first master safe', () => {
  const replaced: History = [...settled, [5000, ...first], [5010, reports('s1', B, 2), reports('s3', B, 2)]];
  const { end } = runHistory([...replaced, [5300, stage('s2', 'selected', C)]]);
  expect([end.master, safeUntil(end)]).toEqual([A, -Infinity]);
});

test('traffic does not move early to the second candidate if only an event has announced the first', () => {
  const selected = [stage('s1', 'selected', C), stage('s1', 'waiting', C)];
  const { end } = runHistory([...settled, [5000, ...first], [5300, ...selected], [5310, isMaster(C)]]);
  expect([end.master, safeUntil(end)]).toEqual([A, -Infinity]);
});

const allReport = (master: typeof A, epoch: number) =>
  threeSentinels.map((one) => reports(one, master, epoch));
const switched = (from: typeof A, to: typeof A) => publishes('s1', { kind: 'switched', from, to });

test.each<[string, History]>([
  [
    'the reports',
    [
      [100, switched(A, B), ...allReport(B, 2)],
      [5000, ...allReport(A, 3), isMaster(A)],
    ],
  ],
  ['an event', [[5000, switched(A, B), switched(B, A)]]],
])('the selection of a failover counts again after a return to the master, known from %s', (_, undone) => {
  const { end } = runHistory([...settled, ...undone, [9000, stage('s2', 'selected', C)]]);
  expect(end.failover?.selectedAt).toBe(9000);
});
