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

const allGone: History = [...promoted, [180, ...threeSentinels.map((s) => lost(s)), isDown(B)], [2180, tick]];
const allGoneWords = [...promotedChanges, '180 hold leader-lost', '1180 minority', '2180 release deadline'];

cases('rule 5: a move at promotion is provisional', [
  {
    title: 'a majority of the reachable sentinels settles it',
    history: [...promoted, [900, reports('s1', B, 2)], [1000, reports('s2', B, 2)], [1100, lost('s1')]],
    actions: promotedChanges,
  },
  {
    title: 'sentinels that still name the old master do not call back',
    history: [
      ...promoted,
      [300, ...threeSentinels.map((s) => reports(s, A, 1, { leading: s === 's1' })), isMaster(A)],
      [2000, isMaster(A)],
    ],
    actions: promotedChanges,
  },
  {
    title: 'a lost leader holds; the others end it by agreeing',
    history: [...promoted, [180, lost('s1')], [900, reports('s2', B, 2), reports('s3', B, 2)]],
    actions: [...promotedChanges, '180 hold leader-lost', '900 release confirmed'],
  },
  {
    title: 'and so does one whose address is forgotten, since it is known by another one',
    history: [...promoted, [180, forgotten('s1')], [900, reports('s2', B, 2), reports('s3', B, 2)]],
    actions: [...promotedChanges, '180 hold leader-lost', '900 release confirmed'],
  },
  {
    title: 'a lost leader holds; the others still name the old master when an announcement is overdue: back',
    history: [
      ...promoted,
      [180, lost('s1')],
      [1000, reports('s2', A), isMaster(A)],
      [1700, reports('s3', A), isMaster(A)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '1700 move B→A undone'],
  },
  {
    title: 'a lost leader and a dead old master: held until the sentinels find another',
    history: [
      ...promoted,
      [180, lost('s1'), isDown(A)],
      [9000, isDown(A)],
      [20_000, stage('s2', 'selected', C)],
      [20_100, stage('s2', 'waiting', C), isMaster(C)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '20100 move B→C promotion'],
  },
  {
    title: 'a leader that is done, and has yet to be heard by the others, is not followed back',
    history: [
      ...promoted,
      [1000, reports('s1', B, 2, { leading: true })],
      [1900, reports('s1', B, 2), isMaster(A), isMaster(B)],
    ],
    actions: promotedChanges,
  },
  {
    title: 'a lost leader, and no sentinel in sight to settle it: held for as long as allowed',
    history: [
      ...promoted,
      [180, lost('s1'), lost('s2'), lost('s3')],
      [2179, tick],
      [2181, tick],
      [9000, tick],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '1180 minority', '2180 release deadline'],
  },
  {
    title:
      'where all servers were gone, the new master is held until the sentinels have had their time again',
    history: [
      ...allGone,
      [12_000, isMaster(B)],
      [12_300, connected('s2'), reports('s2', A), isMaster(A)],
      [13_499, isMaster(A)],
      [13_500, isMaster(A)],
    ],
    actions: [...allGoneWords, '12000 hold leader-lost', '13500 move B→A undone'],
  },
  {
    title: 'its leader may come back after the others',
    history: [
      ...allGone,
      [12_000, isMaster(B)],
      [12_300, ...['s2', 's3'].flatMap((s) => [connected(s), reports(s, A)]), isMaster(A)],
      [12_600, connected('s1'), reports('s1', B, 2)],
      [13_500, isMaster(A), reports('s2', B, 2)],
    ],
    actions: [...allGoneWords, '12000 hold leader-lost', '12300 majority back', '12600 release confirmed'],
  },
  {
    title: 'a lost leader that is back, and names what it promoted, ends the hold',
    history: [
      ...promoted,
      [180, lost('s1')],
      [900, connected('s1'), reports('s1', B, 2, { leading: true })],
      [2000, isMaster(A), isMaster(B)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost', '900 release confirmed'],
  },
  {
    title: 'a failover whose leader has not heard of the promotion is overtaken by it',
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
    title: 'a failover that follows one nobody has agreed to yet is not called back by it',
    history: [
      ...promoted,
      [200, ...['s4', 's5'].flatMap((s) => [connected(s), reports(s, A)])],
      [1000, reports('s1', B, 2, { failover: { stage: 'promoted', candidate: B } })],
      [1100, reports('s2', B, 2, { failover: { stage: 'promoting', candidate: C } })],
      [1150, isMaster(C), reports('s1', B, 2), isMaster(B)],
    ],
    actions: [...promotedChanges, '1100 hold failover', '1150 move B→C promotion'],
  },
  {
    title: 'an older promotion that one sentinel announces late does not win over a newer one',
    history: [
      ...promoted,
      [1000, reports('s1', B, 3, { leading: true })],
      [1010, lost('s1')],
      [1100, reports('s2', C, 2), isMaster(C)],
    ],
    actions: [...promotedChanges, '1010 hold leader-lost'],
  },
  {
    title: 'half of those in reach are no majority',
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
    title: 'a leader that is told of again is not lost',
    history: [...promoted, [180, connected('s1')]],
    actions: promotedChanges,
  },
  {
    title: 'another sentinel cannot give up for the leader',
    history: [
      ...promoted,
      [200, aborted('s2')],
      [300, reports('s2', A), reports('s3', A), isMaster(A)],
      [2000, isMaster(A)],
    ],
    actions: promotedChanges,
  },
  {
    title: 'two that are left and disagree call nobody back',
    history: [
      ...promoted,
      [180, lost('s1')],
      [1000, reports('s2', A), reports('s3', C)],
      [2000, isMaster(A), isMaster(C)],
    ],
    actions: [...promotedChanges, '180 hold leader-lost'],
  },
  {
    title: 'an announcement is overdue at its deadline, not after it',
    history: [...promoted, [180, lost('s1')], [1670, isMaster(A)], [1671, tick]],
    actions: [...promotedChanges, '180 hold leader-lost', '1670 move B→A undone'],
  },
  {
    title: 'a promotion that was given up holds nobody again because its leader still names it',
    history: [
      ...promoted,
      [10_000, aborted('s1'), isMaster(A)],
      [10_100, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
    ],
    actions: [...promotedChanges, '10000 move B→A undone'],
  },
  {
    title: 'the master before the last may be promoted again, also where that is only reported',
    history: [
      ...promoted,
      [1000, ...threeSentinels.map((s) => reports(s, B, 2))],
      [5000, reports('s2', B, 2, { failover: { stage: 'promoting', candidate: A } })],
    ],
    actions: [...promotedChanges, '5000 hold failover'],
  },
  {
    title: 'a leader that is slow to end an older failover is not listened to',
    history: [
      ...settled,
      [100, ...threeSentinels.map((s) => reports(s, A, 5))],
      [200, reports('s1', A, 5, { failover: { stage: 'promoted', candidate: B } })],
    ],
    actions: [start],
  },
  {
    title: 'a lost leader calls its failover off when an announcement is overdue, not after it',
    history: [...settled, [100, stage('s1', 'selected', B)], [120, lost('s1')], [1600, isMaster(A)]],
    actions: [start, '100 hold failover', '1600 release confirmed'],
  },
  {
    title: 'a leader that gives up is followed back at once',
    history: [...promoted, [10_000, aborted('s1'), isMaster(A)]],
    actions: [...promotedChanges, '10000 move B→A undone'],
  },
  {
    title: 'a superseding failover wins by its config epoch',
    history: [...promoted, [400, reports('s2', C, 3), reports('s3', C, 3)], [402, isMaster(C)]],
    actions: [...promotedChanges, '400 hold announced', '402 move B→C undone'],
  },
  {
    title: 'a leader that is slow to end its failover calls nobody back from a newer one',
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
    title: 'a promotion that was undone holds nobody again because its leader still waits for it',
    history: [
      ...promoted,
      [300, isReplicaOf(B, A), isMaster(A)],
      [5000, reports('s1', A, 1, { failover: { stage: 'waiting', candidate: B } })],
    ],
    actions: [...promotedChanges, '300 hold demoted', '300 move B→A demotion'],
  },
  {
    title: 'a promotion that was undone may be chosen anew',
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
    title: 'a sentinel that is behind moves nobody back',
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
    title: 'after SENTINEL RESET two of three are a majority',
    history: [
      [0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A, 7)), isMaster(A)],
      [100, lost('s3')],
      [200, reports('s1', B, 0), reports('s2', B, 0), isMaster(B)],
    ],
    actions: [start, '200 move A→B announcement'],
  },
  {
    title: 'after SENTINEL RESET a majority with a lower epoch is followed',
    history: [
      [0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A, 7)), isMaster(A)],
      [100, reports('s1', B, 0)],
      [200, reports('s2', B, 0)],
      [300, reports('s3', B, 0), isMaster(B)],
    ],
    actions: [start, '300 move A→B announcement'],
  },
  {
    title: 'a leader lost before the promotion releases when an announcement is overdue',
    history: [...settled, [100, stage('s1', 'selected', B)], [120, lost('s1')], [1650, isMaster(A)]],
    actions: [start, '100 hold failover', '1650 release confirmed'],
  },
]);
