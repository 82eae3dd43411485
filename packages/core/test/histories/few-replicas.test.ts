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

/** B has taken over from A, and needs a replica, which has not connected yet. */
const alone: History = [...promoted.slice(0, -1), [170, hasReplicas(B, 0, true)]];
const actions = ['0 start A', '100 hold failover', '170 move A→B promotion'];

cases('a new master that wants replicas before it accepts a write', [
  {
    title: 'is held for until it has enough',
    history: [...alone, [900, hasReplicas(B, 0, true)], [1200, hasReplicas(B, 1, true)]],
    actions: [...actions, '170 hold few-replicas', '1200 release confirmed'],
  },
  {
    title: 'is held for until the old master is back, its only replica, whatever the limit of other holds',
    history: [...alone, [9000, hasReplicas(B, 0, true)], [11_000, hasReplicas(B, 1, true)]],
    actions: [...actions, '170 hold few-replicas', '11000 release confirmed'],
  },
  {
    title: 'and no longer than 15 s',
    history: [...alone, [9000, hasReplicas(B, 0, true)], [16_000, refuses(B)]],
    actions: [...actions, '170 hold few-replicas', '15170 release deadline'],
  },
  {
    title: 'is not held for where it has them at once',
    history: [...promoted.slice(0, -1), [170, hasReplicas(B, 1, true)]],
    actions,
  },
  {
    title: 'tells what it wants by a refusal where it may not be asked',
    history: [...promoted, [172, hasReplicas(B, 0)], [180, refuses(B)], [1200, hasReplicas(B, 1)]],
    actions: [...actions, '180 hold few-replicas', '1200 release confirmed'],
  },
  {
    title: 'is asked again after a refusal that the last answer cannot explain',
    history: [...promoted, [172, hasReplicas(B, 1)], [180, refuses(B)], [182, hasReplicas(B, 1)]],
    actions: [...actions, '180 hold few-replicas', '182 release confirmed'],
  },
  {
    title: 'is not waited for where no node is left that could be a replica',
    history: [
      ...settled,
      [50, isDown(A)],
      [100, ...threeSentinels.map((one) => reports(one, B, 2))],
      [110, hasReplicas(B, 0, true)],
    ],
    actions: ['0 start A', '100 hold announced', '110 move A→B announcement'],
  },
  {
    title: 'is none long after it has taken over: the refusal is what was asked for',
    history: [...alone, [200, hasReplicas(B, 1, true)], [60_000, hasReplicas(B, 0)], [60_001, refuses(B)]],
    actions: [...actions, '170 hold few-replicas', '200 release confirmed'],
  },
  {
    title: 'is none where it was the first to be found',
    history: [...settled, [10, hasReplicas(A, 0, true)], [20, refuses(A)]],
    actions: ['0 start A'],
  },
  {
    title: 'is not held for without holding',
    history: alone,
    settings: { holdTimeoutMs: undefined },
    actions: ['0 start A', '170 move A→B promotion'],
  },
]);
