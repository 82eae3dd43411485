import {
  A,
  B,
  C,
  type ObservationAt,
  connected,
  lost,
  reports,
  stage,
  aborted,
  isMaster,
  isReplicaOf,
  suspect,
  publishes,
  tick,
  type History,
  settled,
  ticking,
  tickingFarAway,
  chosen,
  inSync,
  cases,
  start,
  promoted,
  promotedChanges,
} from './history.ts';

cases('rules 2 and 3: hold, move, release', [
  {
    title: 'a failover is hold, then move when the candidate says master',
    history: promoted,
    actions: promotedChanges,
  },
  {
    title: 'what the candidate said before it was being promoted does not count',
    history: [
      ...settled,
      [90, isMaster(B)],
      [100, stage('s1', 'selected', B), isMaster(B)],
      [101, stage('s1', 'promoting', B)],
    ],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'without holding there is only the move',
    history: promoted,
    settings: { holdTimeoutMs: undefined },
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: 'a master that is well goes on until shortly before the tick at which the leader promotes',
    history: [...inSync, [199, stage('s1', 'waiting', B)], [203, isMaster(B)]],
    actions: [start, '186 hold failover', '203 move A→B promotion'],
  },
  {
    title: 'and sooner the longer the replica took to have what the master had written',
    history: [
      ...chosen,
      [103, isMaster(A, 900), isReplicaOf(B, A, 800)],
      [120, isReplicaOf(B, A, 900)],
      [200],
    ],
    actions: [start, '170 hold failover'],
  },
  {
    title: 'half of the time is for a replica that is behind',
    history: [...chosen, [103, isMaster(A, 900)], [104, isReplicaOf(B, A, 800)], [200]],
    actions: [start, '145 hold failover'],
  },
  {
    title: 'or may be, for all that the master has said since the choice',
    history: [...chosen, [104, isReplicaOf(B, A, 900)], [200]],
    actions: [start, '145 hold failover'],
  },
  {
    title: 'until the leader has said at which tick it promotes, the earliest that there is counts',
    history: [...ticking, [100, stage('s1', 'selected', B)], [130]],
    actions: [start, '121 hold failover'],
  },
  {
    title: 'the choice was made before the news of it came from a leader that is far away',
    history: [...tickingFarAway, [100, stage('s1', 'selected', B)], [130]],
    actions: ['1 start A', '102 hold failover'],
  },
  {
    title: 'and before a process that was busy has read it',
    history: [...ticking, [100, stage('s1', 'selected', B, 20)], [130]],
    actions: [start, '111 hold failover'],
  },
  {
    title: 'where that took as long as a promotion, traffic is held at once',
    history: [...ticking, [100, stage('s1', 'selected', B, 60)], [130]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'a promotion that comes sooner holds at once',
    history: [...ticking, [100, stage('s1', 'selected', B)], [110, stage('s1', 'waiting', B)]],
    actions: [start, '110 hold failover'],
  },
  {
    title: 'so does the loss of the leader',
    history: [...ticking, [100, stage('s1', 'selected', B)], [110, lost('s1')]],
    actions: [start, '110 hold failover'],
  },
  {
    title: 'so does a choice that was missed: nobody knows how long ago it was',
    history: [
      ...ticking,
      [
        100,
        reports('s1', A, 1, { tickMs: 90, failover: { stage: 'promoting', candidate: B }, askedMsAgo: 1 }),
      ],
    ],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'a master that is down is held as soon as a replica is chosen',
    history: [...ticking, [90, publishes('s2', { kind: 'down' })], [100, stage('s1', 'selected', B)]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'and one that somebody complains of',
    history: [...ticking, [90, suspect(A)], [100, stage('s1', 'selected', B)]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'who wants more time for replicas holds sooner, though not before one is chosen',
    history: [
      ...[...ticking, [100, stage('s1', 'selected', B)] as const],
      ...[[101, reports('s1', A, 1, { leading: true, tickMs: 100 })] as const, [110] as const],
    ],
    settings: { holdLeadMs: 100 },
    actions: [start, '100 hold failover'],
  },
  {
    title: 'what is held stays so, whatever the leader says of later ticks',
    history: [
      ...[...ticking, [100, stage('s1', 'selected', B)] as const, [130] as const],
      ...[[131, reports('s1', A, 1, { leading: true, tickMs: 100 })] as const, [160] as const],
    ],
    actions: [start, '121 hold failover'],
  },
  {
    title: 'a failover that is called off before anybody was held is no matter of theirs',
    history: [...ticking, [100, stage('s1', 'selected', B)], [110, aborted('s1')], [300]],
    actions: [start],
  },
  {
    title: 'an abort releases',
    history: [...settled, [100, stage('s1', 'selected', B)], [150, aborted('s1')]],
    actions: [start, '100 hold failover', '150 release aborted'],
  },
  {
    title: 'what the leader was asked before its abort does not hold again, when it comes after it',
    history: [
      ...settled,
      [100, stage('s1', 'promoting', B)],
      [150, aborted('s1')],
      [152, reports('s1', A, 1, { failover: { stage: 'promoting', candidate: B }, askedMsAgo: 5 })],
    ],
    actions: [start, '100 hold failover', '150 release aborted'],
  },
  {
    title: 'a failover that a leader begins after an abort holds',
    history: [
      ...settled,
      [100, stage('s1', 'promoting', B)],
      [150, aborted('s1')],
      [190, reports('s1', A, 1, { failover: { stage: 'promoting', candidate: C }, askedMsAgo: 5 })],
      [195, reports('s2', A, 1, { failover: { stage: 'promoting', candidate: C }, askedMsAgo: 195 })],
    ],
    actions: [start, '100 hold failover', '150 release aborted', '190 hold failover'],
  },
  {
    title: 'two occasions hold for as long as one each, and not for ever in turns',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [1000, reports('s2', C, 2)],
      [9000, reports('s2', C, 2)],
    ],
    actions: [start, '100 hold failover', '3000 release deadline'],
  },
  {
    title: 'a candidate that is asked in vain moves nobody by what it said long ago',
    history: [
      ...settled,
      [100, stage('s1', 'waiting', B)],
      [110, lost('s1'), isMaster(B)],
      [600, connected('s1'), stage('s1', 'waiting', B)],
      [610, isMaster(B)],
    ],
    actions: [start, '100 hold failover', '610 move A→B promotion'],
  },
  {
    title: 'an abort of another sentinel is no reason for a later release',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [120, aborted('s2')],
      [400, isMaster(A), reports('s1', A)],
    ],
    actions: [start, '100 hold failover', '400 release confirmed'],
  },
  {
    title: 'without holding nothing holds, a lost leader neither',
    history: [...promoted, [180, lost('s1')]],
    settings: { holdTimeoutMs: undefined },
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: 'another failover of the same leader is another occasion',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [3000, stage('s1', 'selected', C)],
      [9000, tick],
    ],
    actions: [
      ...[start, '100 hold failover', '2100 release deadline'],
      ...['3000 hold failover', '5000 release deadline'],
    ],
  },
  {
    title: 'an abort of another sentinel says nothing about the leader',
    history: [...settled, [100, stage('s1', 'selected', B)], [150, aborted('s2')]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'the deadline releases, once and for the whole occasion',
    history: [...settled, [100, stage('s1', 'selected', B)], [3000, stage('s1', 'waiting', B)]],
    actions: [start, '100 hold failover', '2100 release deadline'],
  },
  {
    title: 'a promotion after the deadline still moves',
    history: [...settled, [100, stage('s1', 'selected', B)], [3000, stage('s1', 'waiting', B), isMaster(B)]],
    actions: [start, '100 hold failover', '2100 release deadline', '3000 move A→B promotion'],
  },
  {
    title: 'a missed abort is made good by what the leader says',
    history: [...settled, [100, stage('s1', 'selected', B)], [400, isMaster(A), reports('s1', A)]],
    actions: [start, '100 hold failover', '400 release confirmed'],
  },
  {
    title: 'a link that comes up in the middle of a failover is told of it',
    history: [
      ...settled,
      [160, reports('s2', A, 1, { failover: { stage: 'waiting', candidate: B } })],
      [170, isMaster(B)],
    ],
    actions: [start, '160 hold failover', '170 move A→B promotion'],
  },
  {
    title: "switchOn 'announcement' holds until a sentinel that does not lead announces it",
    history: [
      ...promoted,
      [900, reports('s1', B, 2, { leading: true }), isMaster(B)],
      [1000, reports('s2', B, 2), isMaster(B)],
    ],
    settings: { switchOn: 'announcement' },
    actions: [start, '100 hold failover', '1000 move A→B announcement'],
  },
]);

const undemotedB = { undemoted: [B] };
const doubting = (...doubts: readonly ObservationAt[]): History => [
  ...settled,
  [90, ...doubts],
  ...promoted.slice(settled.length),
];
const doubted = doubting(reports('s2', A, 1, undemotedB));

cases('rule 3: a candidate that another sentinel may turn back', [
  {
    title: 'is the master when it is announced',
    history: [
      ...doubted,
      [1000, stage('s1', 'promoted', B), reports('s1', B, 2, { leading: true }), isMaster(B)],
    ],
    actions: [start, '100 hold failover', '1000 move A→B announcement'],
  },
  {
    title: 'is the master at once where that sentinel has seen its demotion meanwhile',
    history: [
      ...settled,
      [90, reports('s2', A, 1, undemotedB)],
      [100, stage('s1', 'selected', B)],
      [101, reports('s2', A)],
      ...promoted.slice(settled.length + 1),
    ],
    actions: promotedChanges,
  },
  {
    title: 'is turned back, and nobody has moved',
    history: [...doubted, [182, isReplicaOf(B, A)], [1900, aborted('s1'), isMaster(A)]],
    actions: [start, '100 hold failover', '1900 release aborted'],
  },
  {
    title: 'is turned back, and the hold ends at its deadline',
    history: [...doubted, [182, isReplicaOf(B, A)], [9000, tick]],
    actions: [start, '100 hold failover', '2100 release deadline'],
  },
  {
    title: 'is the master at once without holding',
    history: doubted,
    settings: { holdTimeoutMs: undefined },
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: 'is not doubted for what its own leader thinks',
    history: doubting(reports('s1', A, 1, undemotedB)),
    actions: promotedChanges,
  },
  {
    title: 'is not doubted for another node, or by a sentinel that is lost',
    history: doubting(reports('s2', A, 1, { undemoted: [C] }), reports('s3', A, 1, undemotedB), lost('s3')),
    actions: promotedChanges,
  },
]);
