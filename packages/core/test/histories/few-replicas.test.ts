import {
  type History,
  cases,
  hasReplicas,
  isDown,
  promoted,
  refuses,
  settled,
  reports,
  threeSentinels,
  A,
  B,
} from './history.ts';

/** B has replaced A, and requires a replica that has not connected yet. */
const alone: History = [...promoted.slice(0, -1), [170, hasReplicas(B, 0, true)]];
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
    title: 'is not held long after the failover, when rejecting writes is intended',
    history: [...alone, [200, hasReplicas(B, 1, true)], [60_000, hasReplicas(B, 0)], [60_001, refuses(B)]],
    actions: [...actions, '170 hold few-replicas', '200 release confirmed'],
  },
  {
    title: 'is not held after the first discovery',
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
