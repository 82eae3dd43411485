import {
  A,
  B,
  C,
  connected,
  forgotten,
  lost,
  threeSentinels,
  reports,
  stage,
  aborted,
  isMaster,
  isReplicaOf,
  isDown,
  tick,
  settled,
  cases,
  start,
  promoted,
  promotedChanges,
  type History,
} from './history.ts';

const allDown: History = [
  ...promoted,
  [180, ...threeSentinels.map((s) => lost(s)), isDown(A), isDown(B)],
  [2180, tick],
];
const allDownChanges = [...promotedChanges, '180 hold leader-lost', '1180 minority', '2180 release deadline'];

cases('a provisional move', [
  {
    title: 'is confirmed by a majority of the reachable sentinels',
    history: [...promoted, [900, reports('s1', B, 2)], [1000, reports('s2', B, 2)], [1100, lost('s1')]],
    actions: promotedChanges,
  },
  {
    title: 'is not undone by sentinels that still report the old master',
    history: [
      ...promoted,
      [300, ...threeSentinels.map((s) => reports(s, A, 1, { leading: s === 's1' })), isMaster(A)],
      [2000, reports('s2', A), isMaster(A)],
    ],
    actions: [...promotedChanges, '1600 hold leader-lost'],
  },
  {
    title: 'is held if the leader disconnects, until the other sentinels agree',
    history: [...promoted, [180, lost('s1')], [900, reports('s2', B, 2), reports('s3', B, 2)]],
    actions: [...promotedChanges, '180 hold leader-lost', '900 release confirmed'],
  },
  {
    title: 'is held if the leader is removed as a duplicate address',
    history: [...promoted, [180, forgotten('s1')], [900, reports('s2', B, 2), reports('s3', B, 2)]],
    actions: [...promotedChanges, '180 hold leader-lost', '900 release confirmed'],
  },
  {
    title: 'is undone if the leader disconnects and no announcement follows',
    history: [
      ...promoted,
      [180, lost('s1')],
      [1000, reports('s2', A), isMaster(A)],
      [1700, reports('s3', A), isMaster(A)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '1700 move B→A undone'],
  },
  {
    title: 'stays held if the leader and the old master are down, until the sentinels report a master',
    history: [
      ...promoted,
      [180, lost('s1'), isDown(A)],
      [9000, reports('s2', A), isDown(A)],
      [20_000, stage('s2', 'selected', C)],
      [20_100, stage('s2', 'waiting', C), isMaster(C)],
      [20_200, reports('s3', C, 3)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '20200 move B→C undone'],
  },
  {
    title: 'is not undone if the leader has finished before the others learn of it',
    history: [
      ...promoted,
      [1000, reports('s1', B, 2, { leading: true })],
      [1900, reports('s1', B, 2), reports('s2', A), isMaster(A), isMaster(B)],
    ],
    actions: [...promotedChanges, '1600 hold leader-lost', '1900 release confirmed'],
  },
  {
    title: 'is held only until the timeout if neither a sentinel nor the old master is reachable',
    history: [
      ...promoted,
      [180, lost('s1'), lost('s2'), lost('s3'), isDown(A)],
      [2179, tick],
      [2181, tick],
      [9000, tick],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '1180 minority', '2180 release deadline'],
  },
  {
    title: 'gets a new announcement timeout after an outage of all servers',
    history: [
      ...allDown,
      [12_000, isMaster(B)],
      [12_300, connected('s2'), reports('s2', A), isMaster(A)],
      [13_499, reports('s2', A), isMaster(A)],
      [13_500, reports('s2', A), isMaster(A)],
    ],
    actions: [...allDownChanges, '12000 hold leader-lost', '13500 move B→A undone'],
  },
  {
    title: 'survives an outage in which the leader returns last',
    history: [
      ...allDown,
      [12_000, isMaster(B)],
      [12_300, ...['s2', 's3'].flatMap((s) => [connected(s), reports(s, A)]), isMaster(A)],
      [12_600, connected('s1'), reports('s1', B, 2)],
      [13_500, reports('s3', A), isMaster(A), reports('s2', B, 2)],
    ],
    actions: [...allDownChanges, '12000 hold leader-lost', '12300 majority back', '12600 release confirmed'],
  },
  {
    title: 'is released when the leader reconnects and reports the new master',
    history: [
      ...promoted,
      [180, lost('s1')],
      [900, connected('s1'), reports('s1', B, 2, { leading: true })],
      [2000, reports('s2', A), isMaster(A), isMaster(B)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '900 release confirmed', '1600 hold leader-lost'],
  },
  {
    title: 'supersedes a failover whose leader has not learned of the promotion',
    history: [
      ...promoted,
      [1000, reports('s1', B, 3, { failover: { stage: 'promoted', candidate: B } })],
      [1100, stage('s2', 'promoting', C)],
      [1110, reports('s2', A, 1, { failover: { stage: 'promoting', candidate: C } })],
      [1200, stage('s2', 'waiting', C), isMaster(C), isMaster(B)],
    ],
    actions: [...promotedChanges, '1100 hold failover', '1110 release confirmed'],
  },
  {
    title: 'does not undo a second failover that follows it',
    history: [
      ...promoted,
      [200, ...['s4', 's5'].flatMap((s) => [connected(s), reports(s, A)])],
      [1000, reports('s1', B, 2, { failover: { stage: 'promoted', candidate: B } })],
      [
        1100,
        stage('s2', 'selected', C),
        reports('s2', B, 2, { failover: { stage: 'promoting', candidate: C } }),
      ],
      [1150, isMaster(C), reports('s1', B, 2), isMaster(B)],
    ],
    actions: [...promotedChanges, '1100 hold failover', '1150 move B→C promotion'],
  },
  {
    title: 'is not overridden by a late announcement of an older promotion',
    history: [
      ...promoted,
      [1000, reports('s1', B, 3, { leading: true })],
      [1010, lost('s1')],
      [1100, reports('s2', C, 2), isMaster(C)],
    ],
    actions: [...promotedChanges, '1010 hold leader-lost'],
  },
  {
    title: 'is not confirmed by exactly half of the reachable sentinels',
    history: [
      ...promoted,
      [300, lost('s3')],
      [1000, reports('s1', B, 2, { leading: true })],
      [1100, lost('s1')],
      [1101, tick],
    ],
    actions: [...promotedChanges, '1100 hold leader-lost'],
  },
  {
    title: 'is not held for a repeated `connected` state of the leader',
    history: [...promoted, [180, connected('s1')]],
    actions: promotedChanges,
  },
  {
    title: "is not undone by another sentinel's abort",
    history: [
      ...promoted,
      [200, aborted('s2')],
      [300, reports('s2', A), reports('s3', A), isMaster(A)],
      [2000, reports('s2', A), isMaster(A)],
    ],
    actions: [...promotedChanges, '1600 hold leader-lost'],
  },
  {
    title: 'is not undone if the two remaining sentinels disagree',
    history: [
      ...promoted,
      [180, lost('s1')],
      [1000, reports('s2', A), reports('s3', C)],
      [2000, reports('s2', A), isMaster(A), isMaster(C)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost'],
  },
  {
    title: 'is undone exactly at the announcement timeout',
    history: [...promoted, [180, lost('s1')], [1670, reports('s2', A), isMaster(A)], [1671, tick]],
    actions: [...promotedChanges, '180 hold leader-lost', '1670 move B→A undone'],
  },
  {
    title: 'causes no new hold after it is undone, although its leader still reports it',
    history: [
      ...promoted,
      [10_000, aborted('s1'), isMaster(A)],
      [10_100, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
    ],
    actions: [...promotedChanges, '1600 hold leader-lost', '10000 move B→A undone'],
  },
  {
    title: 'can return to the previous master, even if only a report shows the failover',
    history: [
      ...promoted,
      [1000, ...threeSentinels.map((s) => reports(s, B, 2))],
      [5000, reports('s2', B, 2, { failover: { stage: 'promoting', candidate: A } })],
    ],
    actions: [...promotedChanges, '5000 hold failover'],
  },
  {
    title: 'ignores a leader that is slow to end an older failover',
    history: [
      ...settled,
      [100, ...threeSentinels.map((s) => reports(s, A, 5))],
      [200, reports('s1', A, 5, { failover: { stage: 'promoted', candidate: B } })],
    ],
    actions: [start],
  },
  {
    title: 'is not made if the leader disconnects, and the failover expires exactly at the timeout',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [120, lost('s1')],
      [1600, reports('s2', A), isMaster(A), isReplicaOf(B, A)],
    ],
    actions: [start, '100 hold failover', '1600 release confirmed'],
  },
  {
    title: 'is undone immediately if the leader aborts',
    history: [...promoted, [10_000, aborted('s1'), isMaster(A)]],
    actions: [...promotedChanges, '1600 hold leader-lost', '10000 move B→A undone'],
  },
  {
    title: 'yields to a failover with a higher config epoch',
    history: [...promoted, [400, reports('s2', C, 3), reports('s3', C, 3)], [402, isMaster(C)]],
    actions: [...promotedChanges, '400 hold announced', '402 move B→C undone'],
  },
  {
    title: 'is not undone by the slow leader of an older failover',
    history: [
      ...promoted,
      [1000, reports('s1', B, 2, { failover: { stage: 'promoted', candidate: B } }), reports('s2', B, 2)],
      [1200, stage('s2', 'selected', C)],
      [1250, stage('s2', 'waiting', C), isMaster(C)],
      [1300, reports('s1', B, 2, { failover: { stage: 'promoted', candidate: B } }), isMaster(B)],
    ],
    actions: [...promotedChanges, '1200 hold failover', '1250 move B→C promotion'],
  },
  {
    title: 'causes no new hold after it is undone, although its leader still waits for the promotion',
    history: [
      ...promoted,
      [300, isReplicaOf(B, A), isMaster(A)],
      [5000, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
    ],
    actions: [...promotedChanges, '300 hold demoted', '300 move B→A demotion'],
  },
  {
    title: 'can be repeated if the candidate is selected again',
    history: [
      ...promoted,
      [300, isReplicaOf(B, A), isMaster(A)],
      [5000, stage('s2', 'selected', B)],
      [5060, stage('s2', 'waiting', B), isMaster(B)],
    ],
    actions: [
      ...[...promotedChanges, '300 hold demoted', '300 move B→A demotion'],
      ...['5000 hold failover', '5060 move A→B promotion'],
    ],
  },
  {
    title: 'is not undone by an outdated sentinel',
    history: [
      ...promoted,
      [1000, reports('s1', B, 2), reports('s2', B, 2), reports('s3', B, 2)],
      [5000, lost('s3')],
      [9000, connected('s3'), reports('s3', A, 1), isMaster(A)],
      [9100, reports('s3', A, 1), isMaster(A)],
    ],
    actions: promotedChanges,
  },
  {
    title: 'counts two of three sentinels as a majority after SENTINEL RESET',
    history: [
      [0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A, 7)), isMaster(A)],
      [100, lost('s3')],
      [200, reports('s1', B, 0), reports('s2', B, 0), isMaster(B)],
    ],
    actions: [start, '200 move A→B announcement'],
  },
  {
    title: 'yields to a majority with a lower epoch after SENTINEL RESET',
    history: [
      [0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A, 7)), isMaster(A)],
      [100, reports('s1', B, 0)],
      [200, reports('s2', B, 0)],
      [300, reports('s3', B, 0), isMaster(B)],
    ],
    actions: [start, '300 move A→B announcement'],
  },
  {
    title:
      'is not made if the leader disconnects before the promotion, and traffic is released at the timeout',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [120, lost('s1')],
      [1600, reports('s2', A), isReplicaOf(B, A)],
      [1650, isMaster(A)],
    ],
    actions: [start, '100 hold failover', '1650 release confirmed'],
  },
]);
