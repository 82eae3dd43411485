import { expect, test } from 'vitest';
import { step } from '../../../src/topology/decisions.ts';
import { readOnlyMaster } from '../../../src/topology/holds/few-replicas.ts';
import { diagnose, diagnoseRejectedWrites } from '../../../src/topology/reporting/diagnosis.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import {
  type ObservationAt,
  type History,
  cases,
  hasReplicas,
  isDown,
  isRefused,
  promoted,
  refuses,
  settled,
  reports,
  threeSentinels,
  A,
  B,
  announcement,
  C,
  listed,
  runHistory,
  start,
  tick,
} from './history.ts';

/** B has replaced A, and requires a replica that has not connected yet. */
const alone: History = [...promoted.slice(0, -1), [170, hasReplicas(B, 0, true)], announcement];
const actions = ['0 start A', '100 hold failover', '170 move A→B promotion'];

cases('a new master with min-replicas-to-write', [
  {
    title: 'is held until it has enough replicas',
    history: [...alone, [900, hasReplicas(B, 0, true)], [1200, hasReplicas(B, 1, true)]],
    actions: [...actions, '170 hold few-replicas', '1200 release confirmed'],
  },
  {
    title: 'is held beyond hold.timeoutMs until the old master becomes its only replica',
    history: [...alone, [9000, hasReplicas(B, 0, true)], [11_000, hasReplicas(B, 1, true)]],
    actions: [...actions, '170 hold few-replicas', '11000 release confirmed'],
  },
  {
    title: 'is held for at most 15 s',
    history: [...alone, [9000, hasReplicas(B, 0, true)], [16_000, refuses(B)]],
    actions: [...actions, '170 hold few-replicas', '15170 release deadline'],
  },
  {
    title: 'is not held if it already has replicas',
    history: [...promoted.slice(0, -1), [170, hasReplicas(B, 1, true)]],
    actions,
  },
  {
    title: 'is detected by a rejected write if INFO is denied',
    history: [...promoted, [172, hasReplicas(B, 0)], [180, refuses(B)], [1200, hasReplicas(B, 1)]],
    actions: [...actions, '180 hold few-replicas', '1200 release confirmed'],
  },
  {
    title: 'is polled again after a rejected write that its last reply does not explain',
    history: [...promoted, [172, hasReplicas(B, 1)], [180, refuses(B)], [182, hasReplicas(B, 1)]],
    actions: [...actions, '180 hold few-replicas', '182 release confirmed'],
  },
  {
    title: 'is not held if no node is left that could become its replica',
    history: [
      ...settled,
      [50, isDown(A)],
      [100, ...threeSentinels.map((one) => reports(one, B, 2))],
      [110, hasReplicas(B, 0, true)],
    ],
    actions: ['0 start A', '100 hold announced', '110 move A→B announcement'],
  },
  {
    title: 'is not held when its last replica has stopped',
    history: [
      ...alone,
      [200, hasReplicas(B, 1, true)],
      [59_000, isDown(A)],
      [60_000, hasReplicas(B, 0)],
      [60_001, refuses(B)],
    ],
    actions: [...actions, '170 hold few-replicas', '200 release confirmed'],
  },
  {
    title: 'is not held in a deployment without replicas',
    history: [...settled, [10, hasReplicas(A, 0, true)], [20, refuses(A)]],
    actions: ['0 start A'],
  },
  {
    title: 'is not held if holds are disabled',
    history: alone,
    settings: { holdTimeoutMs: undefined },
    actions: ['0 start A', '170 move A→B promotion'],
  },
]);

const lists = (...replicas: ReportedReplica[]): ObservationAt[] =>
  threeSentinels.map((one) => reports(one, A, 1, { replicas }));
const withReplicas: History = [...settled, [5, ...lists(listed(B), listed(C))]];
const waiting: History = [...withReplicas, [10, hasReplicas(A, 0, true)]];
const held = [start, '10 hold few-replicas'];
/** The reply on a client's new connection, which has a run ID, but does not show the setting. */
const startedAs =
  (runId: string): ObservationAt =>
  () => ({
    type: 'role',
    address: A,
    role: { kind: 'master', offset: 0, replicas: 0, instance: { runId, peer: undefined, startedBy: 0 } },
  });

const withoutSetting: ObservationAt = (askedAt) => ({
  type: 'role',
  askedAt,
  address: A,
  role: { kind: 'master', offset: 0, replicas: 0, history: { id: 'a', offset: 0 }, wantsReplicas: false },
});

cases('a master with min-replicas-to-write whose promotion was not seen', [
  {
    title: 'is held until a replica has synchronized, also across replies without INFO',
    history: [...waiting, [20, hasReplicas(A, 0)], [6000, hasReplicas(A, 1, true)]],
    actions: [...held, '6000 release confirmed'],
  },
  {
    title: 'is held for an old master that no sentinel lists as a replica yet',
    history: [...settled, [5, reports('s3', B, 0)], [10, hasReplicas(A, 0, true)]],
    actions: held,
  },
  {
    title: 'is held only once for a replica that never connects',
    history: [...withReplicas, [10, hasReplicas(A, 0), refuses(A)], [90_000, hasReplicas(A, 0), refuses(A)]],
    actions: [...held, '15010 release deadline'],
  },
  {
    title: 'is released when the setting is turned off, and gets no second limit if it still rejects writes',
    history: [...waiting, [14_800, refuses(A)], [15_000, withoutSetting], [15_020, refuses(A)]],
    actions: [...held, '15000 release confirmed'],
  },
  {
    title: 'is held again in a later shortage',
    history: [...waiting, [20_000, hasReplicas(A, 1, true)], [30_000, hasReplicas(A, 0)]],
    actions: [...held, '15010 release deadline', '30000 hold few-replicas'],
  },
  {
    title: 'is held again after a restart, from the first reply',
    history: [...waiting, [20, startedAs('first')], [20_000, isDown(A)], [20_100, startedAs('second')]],
    actions: [...held, '15010 release deadline', '20100 reconnect', '20100 hold few-replicas'],
  },
  {
    title: 'is tried every 100 ms if it requires a further replica',
    history: [
      ...waiting,
      [20, hasReplicas(A, 1)],
      [30, refuses(A)],
      [80, hasReplicas(A, 1)],
      [130, hasReplicas(A, 1)],
    ],
    actions: [...held, '20 release confirmed', '30 hold few-replicas', '130 release confirmed'],
  },
  {
    title: 'is tried again if a rejection is read after the last replica has connected',
    history: [...waiting, [20, hasReplicas(A, 2)], [21, refuses(A)], [130, hasReplicas(A, 2)]],
    actions: [...held, '20 release confirmed', '21 hold few-replicas', '130 release confirmed'],
  },
  {
    title: 'is released when a replica connects right after a rejection',
    history: [...waiting, [20, refuses(A)], [30, hasReplicas(A, 1)]],
    actions: [...held, '30 release confirmed'],
  },
  {
    title: 'is released as soon as its replicas turn out to have stopped',
    history: [
      ...waiting,
      [11, ...lists(listed(B, { isExcluded: true }))],
      [12, isDown(B)],
      [900, refuses(A)],
    ],
    actions: [...held, '12 release confirmed'],
  },
  {
    title: 'is not held if its replicas are marked as down',
    history: [
      ...settled,
      [5, ...lists(listed(B, { isDown: true }))],
      [10, hasReplicas(A, 0, true), refuses(A)],
    ],
    actions: [start],
  },
  {
    title: 'is not held if all replicas are connected, and lag or are too few',
    history: [...withReplicas, [10, hasReplicas(A, 2, true)], [20, refuses(A)]],
    actions: [start],
  },
]);

/** A poll with `INFO` of a master that has no synchronized replica. */
const polled =
  (connectedReplicas: number, { address = A, startedBy = -60_000, runId = 'first' } = {}): ObservationAt =>
  () => ({
    type: 'role',
    address,
    role: {
      ...{ kind: 'master', offset: 0, replicas: 0, wantsReplicas: true, connectedReplicas },
      instance: { runId, peer: undefined, startedBy },
    },
  });

cases('a replica that is up, but not synchronized', [
  {
    title: 'is not awaited without evidence that it will connect',
    history: [...withReplicas, [10, polled(0)], [20, refuses(A), hasReplicas(A, 0)]],
    actions: [start],
  },
  {
    title: 'is awaited for one poll if the last reply had no INFO',
    history: [...waiting, [12, polled(0)], [20, refuses(A)]],
    actions: [...held, '12 release confirmed'],
  },
  {
    title: 'is not awaited for that poll if INFO is denied',
    history: [...withReplicas, [10, isRefused('node', 'INFO'), hasReplicas(A, 0), refuses(A)]],
    actions: [start, '10 restricted INFO'],
  },
  {
    title: 'is awaited while it synchronizes',
    history: [...withReplicas, [10, polled(1)], [20, hasReplicas(A, 0)], [900, polled(0)]],
    actions: [...held, '900 release confirmed'],
  },
  {
    title: 'is awaited after a promotion',
    history: [
      ...settled,
      [50, isDown(A), ...threeSentinels.map((one) => reports(one, B, 2, { replicas: [listed(C)] }))],
      [60, polled(0, { address: B })],
    ],
    actions: [start, '50 hold announced', '60 move A→B announcement', '60 hold few-replicas'],
  },
  ...[{ masterAgeMs: 14_000 }, { leading: true }].map((fields) => ({
    title: `is awaited by a new process if a sentinel reports ${JSON.stringify(fields)}`,
    history: [...withReplicas, [10, reports('s1', A, 1, fields), polled(0)]] satisfies History,
    actions: held,
  })),
  {
    title: 'is not awaited long after the promotion',
    history: [...withReplicas, [10, reports('s1', A, 1, { masterAgeMs: 15_000 }), polled(0)]],
    actions: [start],
  },
  {
    title: 'is awaited after an outage',
    history: [...withReplicas, [8, isDown(A)], [10, polled(0)]],
    actions: held,
  },
  {
    title: 'is awaited after a restart, however long the master took to load its data',
    history: [...withReplicas, [8, polled(0)], [10, polled(0, { runId: 'second' })]],
    actions: [start, '10 reconnect', '10 hold few-replicas'],
  },
  {
    title: 'is awaited by a new process in the first 15 s of the master',
    history: [...withReplicas, [10, polled(0, { startedBy: -14_000 })], [1000, tick]],
    actions: [...held, '1000 release confirmed'],
  },
  {
    title: 'is not awaited in that time if it was connected before',
    history: [...withReplicas, [8, hasReplicas(A, 2)], [10, polled(0, { startedBy: -3000 })]],
    actions: [start],
  },
]);

test('a master that lacks replicas serves reads, unless a majority has replaced it', () => {
  expect(readOnlyMaster(runHistory(waiting).end)).toEqual(A);
  const replaced = threeSentinels.map((one) => reports(one, B, 2));
  const { end } = runHistory([...waiting, [20, ...replaced], [3000, tick]]);
  expect(end.hold?.kind).toBe('few-replicas');
  expect(readOnlyMaster(end)).toBeUndefined();
});

test('the end of the wait is reported once, and diagnosed until a replica connects', () => {
  const [expired, changes] = step(runHistory([...waiting, [15_000, tick]]).end, { type: 'tick' }, 15_010);
  expect(changes).toContainEqual({ type: 'fault' });
  expect(diagnose('mymaster', expired).message).toMatch(/NOREPLICAS: after 15 s.*min-replicas-to-write/);
  expect(step(expired, refuses(A)(15_020), 15_020)[1]).toEqual([]);
  const [recovered] = step(expired, hasReplicas(A, 1, true)(16_000), 16_000);
  expect(diagnoseRejectedWrites('mymaster', recovered)).toBeUndefined();
});

test('a wait that has ended in time is not reported', () => {
  const { end } = runHistory([
    ...waiting,
    [20, hasReplicas(A, 1)],
    [21, refuses(A)],
    [200, hasReplicas(A, 1)],
  ]);
  expect(step(end, { type: 'tick' }, 15_010)[1]).toEqual([]);
});

test('the sentinels are queried when the master loses a replica during a shortage', () => {
  const { end } = runHistory([...waiting, [20, hasReplicas(A, 1)]]);
  expect(step(end, hasReplicas(A, 0)(5000), 5000)[1]).toContainEqual({ type: 'ask', sentinel: undefined });
});
