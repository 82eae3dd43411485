import {
  A,
  B,
  C,
  connected,
  lost,
  threeSentinels,
  reports,
  stage,
  aborted,
  isDown,
  isMaster,
  isReplicaOf,
  tick,
  settled,
  cases,
  start,
  promoted,
  promotedChanges,
} from './history.ts';

cases('announcements', [
  {
    title: 'a lower config epoch counts after the master is down for 5 s, if all reachable sentinels agree',
    history: [
      ...settled,
      [100, isDown(A), lost('s2'), lost('s3')],
      [1000, reports('s1', B, 0), isDown(A), isMaster(B)],
      [5000, isDown(A), isMaster(B)],
      [5200, isDown(A), isMaster(B)],
    ],
    actions: [start, '1100 minority', '5200 move A→B announcement'],
  },
  {
    title: 'a lower config epoch does not count while the master is up, or a reachable sentinel reports it',
    history: [
      ...settled,
      [100, lost('s3'), reports('s1', B, 0), isMaster(B)],
      [9000, isDown(A), isMaster(B)],
      [15_000, isDown(A), isMaster(B)],
    ],
    actions: [start],
  },
  {
    title: 'the first announcement causes the move, and later ones change nothing',
    history: [
      ...settled,
      [500, reports('s2', B, 2)],
      [505, isMaster(B)],
      [600, reports('s1', B, 2)],
      [1500, reports('s3', B, 2)],
    ],
    actions: [start, '500 hold announced', '505 move A→B announcement'],
  },
  {
    title: 'there is no move to a node that does not report the role master',
    history: [...settled, [500, reports('s2', B, 2), isReplicaOf(B, A)], [800, reports('s1', B, 2)]],
    actions: [start, '500 hold announced'],
  },
  {
    title: 'an outdated sentinel causes no move back, even if it is the only reachable one',
    history: [
      ...promoted,
      [1000, ...threeSentinels.map((s) => reports(s, B, 2))],
      [5000, lost('s1'), lost('s2'), lost('s3')],
      [9000, connected('s3'), reports('s3', A, 1), isMaster(A)],
    ],
    actions: [...promotedChanges, '6000 minority'],
  },
  {
    title: 'an equal config epoch counts if no sentinel disagrees',
    history: [...settled, [100, lost('s2'), lost('s3')], [200, reports('s1', B, 1), isMaster(B)]],
    actions: [start, '200 move A→B announcement'],
  },
  {
    title: 'an equal config epoch does not count against as many sentinels, or against a failover leader',
    history: [
      ...settled,
      [100, lost('s3')],
      [200, reports('s1', B, 1), isMaster(B)],
      [300, connected('s3'), reports('s3', A, 1, { leading: true }), isMaster(B)],
    ],
    actions: [start],
  },
  {
    title: 'an announcement by one of two sentinels is provisional, and is held if that sentinel disconnects',
    history: [
      ...settled,
      [400, lost('s3')],
      [500, reports('s2', B, 2)],
      [505, isMaster(B)],
      [600, lost('s2', 600)],
    ],
    actions: [start, '500 hold announced', '505 move A→B announcement', '600 hold leader-lost'],
  },
  {
    title: 'a single announcement is released if the node is a replica, and followed once it is a master',
    history: [...settled, [500, reports('s2', B, 9)], [503, isReplicaOf(B, A)], [900, isMaster(B)]],
    actions: [start, '500 hold announced', '503 release confirmed', '900 move A→B announcement'],
  },
  {
    title: 'an announcement by a majority is confirmed immediately',
    history: [
      ...settled,
      [500, isMaster(B), reports('s2', B, 2), reports('s3', B, 2)],
      [505, isMaster(B)],
      [506, lost('s2')],
    ],
    actions: [start, '500 hold announced', '505 move A→B announcement'],
  },
  {
    title: 'a different announcement starts a new hold, and a repeated one does not',
    history: [
      ...settled,
      [500, reports('s2', B, 2)],
      [3000, lost('s2')],
      [3100, connected('s2'), reports('s2', B, 2)],
      [5000, reports('s2', C, 3)],
      [9000, tick],
    ],
    actions: [
      ...[start, '500 hold announced', '2500 release deadline'],
      ...['5000 hold announced', '7000 release deadline'],
    ],
  },
  {
    title: 'a withdrawn announcement is released as confirmed, even after an earlier abort',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [150, aborted('s1')],
      [500, reports('s2', B, 2)],
      [600, reports('s2', A, 1)],
    ],
    actions: [
      ...[start, '100 hold failover', '150 release aborted'],
      ...['500 hold announced', '600 release confirmed'],
    ],
  },
  {
    title: 'reports from an unknown sentinel are ignored',
    history: [...settled, [100, reports('s9', B, 9), isMaster(B)]],
    actions: [start],
  },
  {
    title: 'an unconfirmed announcement by one sentinel is held only until the timeout',
    history: [...settled, [500, reports('s2', B, 2)], [4000, tick]],
    actions: [start, '500 hold announced', '2500 release deadline'],
  },
]);

const alone = { of: ['s1'] };
const promotedByLeader = { failover: { stage: 'promoted', candidate: B } } as const;

cases('a leader that is still reconfiguring the replicas', [
  {
    title: 'is followed if it is the only sentinel',
    history: [
      [0, connected('s1'), reports('s1', A, 1, alone), isMaster(A)],
      [1000, reports('s1', B, 2, { ...alone, ...promotedByLeader }), isMaster(B)],
    ],
    actions: [start, '1000 hold failover', '1000 move A→B announcement'],
  },
  {
    title: 'is not followed if the others are only unreachable',
    settings: { switchOn: 'announcement' },
    history: [
      ...settled,
      [900, lost('s2'), lost('s3')],
      [1000, reports('s1', B, 2, promotedByLeader), isMaster(B)],
    ],
    actions: [start, '1000 hold failover'],
  },
]);
