import {
  A,
  B,
  C,
  cases,
  isMaster,
  isReplicaOf,
  lost,
  polledAt,
  reports,
  settled,
  start,
  type History,
} from './history.ts';

const replaced: History = [...settled, [100, reports('s2', C, 3), reports('s3', C, 3), isMaster(C)]];
const superseded: History = [
  ...replaced,
  [500, reports('s1', B, 2, { failover: { stage: 'promoted', candidate: B } })],
];
const demotion = [600, isReplicaOf(C, B), isMaster(B)] as const;
const moved = [start, '100 hold announced', '100 move A→C announcement'];
const held = [...moved, '600 hold demoted'];

cases("a master that becomes a replica of a superseded leader's candidate", [
  {
    title: 'is not followed, even if it has confirmed its role since the report',
    history: [...superseded, [550, isMaster(C)], demotion],
    actions: held,
  },
  {
    title: 'is not followed once that leader reports the newer failover',
    history: [...superseded, demotion, [700, reports('s1', C, 3)], [750, isReplicaOf(C, B), isMaster(B)]],
    actions: held,
  },
  {
    title: 'is not followed if that leader was lost just before',
    history: [...superseded, [550, lost('s1')], demotion],
    actions: held,
  },
  {
    title: "is not followed if its last role `master` was requested before that leader's last report",
    history: [...superseded, [540, reports('s1', C, 3)], [550, polledAt(490, isMaster(C))], demotion],
    actions: held,
  },
  {
    title: 'is followed once the sentinels announce that candidate',
    history: [...superseded, demotion, [700, reports('s2', B, 4)]],
    actions: [...held, '700 move C→B announcement'],
  },
]);

cases('a manual REPLICAOF is followed', [
  {
    title: 'to another node',
    history: [...superseded, [600, isReplicaOf(C, A), isMaster(A)]],
    actions: [...held, '600 move C→A demotion'],
  },
  {
    title: 'to that candidate, if the master has outlasted the superseded failover',
    history: [...superseded, [540, reports('s1', C, 3)], [550, isMaster(C)], demotion],
    actions: [...held, '600 move C→B demotion'],
  },
  {
    title: 'to a candidate whose config epoch is not known yet',
    history: [
      ...replaced,
      [500, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
      demotion,
    ],
    actions: [...held, '600 move C→B demotion'],
  },
]);
