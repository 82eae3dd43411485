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
  listed,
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

cases('hold, move and release', [
  {
    title: 'a failover is a hold, then a move when the candidate reports the role master',
    history: promoted,
    actions: promotedChanges,
  },
  {
    title: 'a role reported before the promotion started does not count',
    history: [
      ...settled,
      [90, isMaster(B)],
      [100, stage('s1', 'selected', B), isMaster(B)],
      [101, stage('s1', 'promoting', B)],
    ],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'with holds disabled, there is only the move',
    history: promoted,
    settings: { holdTimeoutMs: undefined },
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: "a healthy master gets traffic until shortly before the leader's promotion tick",
    history: [...inSync, [199, stage('s1', 'waiting', B)], [203, isMaster(B)]],
    actions: [start, '186 hold failover', '203 move A→B promotion'],
  },
  {
    title: 'the hold starts earlier if the candidate took longer to catch up',
    history: [
      ...chosen,
      [103, isMaster(A, 900), isReplicaOf(B, A, 800)],
      [120, isReplicaOf(B, A, 900)],
      [200],
    ],
    actions: [start, '170 hold failover'],
  },
  {
    title: 'the hold starts halfway to the promotion if the candidate lags',
    history: [...chosen, [103, isMaster(A, 900)], [104, isReplicaOf(B, A, 800)], [200]],
    actions: [start, '145 hold failover'],
  },
  {
    title: 'the hold starts halfway if the master has not been polled since the selection',
    history: [...chosen, [104, isReplicaOf(B, A, 900)], [200]],
    actions: [start, '145 hold failover'],
  },
  {
    title: 'the shortest tick is assumed until the leader reports its interval',
    history: [...ticking, [100, stage('s1', 'selected', B)], [130]],
    actions: [start, '121 hold failover'],
  },
  {
    title: 'the hold allows for the latency of a distant leader',
    history: [...tickingFarAway, [100, stage('s1', 'selected', B)], [130]],
    actions: ['1 start A', '100 hold failover'],
  },
  {
    title: 'the hold allows for the time that the event waited in the socket',
    history: [...ticking, [100, stage('s1', 'selected', B, 20)], [130]],
    actions: [start, '111 hold failover'],
  },
  {
    title: 'traffic is held immediately if the event waited for a whole tick',
    history: [...ticking, [100, stage('s1', 'selected', B, 60)], [130]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'traffic is held immediately if the promotion comes early',
    history: [...ticking, [100, stage('s1', 'selected', B)], [110, stage('s1', 'waiting', B)]],
    actions: [start, '110 hold failover'],
  },
  {
    title: 'traffic is held immediately if the leader disconnects',
    history: [...ticking, [100, stage('s1', 'selected', B)], [110, lost('s1')]],
    actions: [start, '110 hold failover'],
  },
  {
    title: 'traffic is held immediately if the selection event was missed',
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
    title: 'traffic is held at the selection if the master is down',
    history: [...ticking, [90, publishes('s2', { kind: 'down' })], [100, stage('s1', 'selected', B)]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'traffic is held at the selection if a client suspects the master',
    history: [...ticking, [90, suspect(A)], [100, stage('s1', 'selected', B)]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'a larger hold.leadMs holds earlier, but not before the selection',
    history: [
      ...[...ticking, [100, stage('s1', 'selected', B)] as const],
      ...[[101, reports('s1', A, 1, { leading: true, tickMs: 100 })] as const, [110] as const],
    ],
    settings: { holdLeadMs: 100 },
    actions: [start, '100 hold failover'],
  },
  {
    title: 'a hold continues even if the leader then reports a later tick',
    history: [
      ...[...ticking, [100, stage('s1', 'selected', B)] as const, [130] as const],
      ...[[131, reports('s1', A, 1, { leading: true, tickMs: 100 })] as const, [160] as const],
    ],
    actions: [start, '121 hold failover'],
  },
  {
    title: 'a failover that is aborted before the hold causes no calls',
    history: [...ticking, [100, stage('s1', 'selected', B)], [110, aborted('s1')], [300]],
    actions: [start],
  },
  {
    title: 'an abort releases traffic',
    history: [...settled, [100, stage('s1', 'selected', B)], [150, aborted('s1')]],
    actions: [start, '100 hold failover', '150 release aborted'],
  },
  {
    title: 'a reply that was requested before an abort does not start a new hold',
    history: [
      ...settled,
      [100, stage('s1', 'promoting', B)],
      [150, aborted('s1')],
      [152, reports('s1', A, 1, { failover: { stage: 'promoting', candidate: B }, askedMsAgo: 5 })],
    ],
    actions: [start, '100 hold failover', '150 release aborted'],
  },
  {
    title: 'a new failover after an abort starts a new hold',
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
    title: 'two overlapping causes each hold for one timeout',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [200, isReplicaOf(B, A)],
      [1000, reports('s2', C, 2), isReplicaOf(B, A)],
      [9000, reports('s2', C, 2)],
    ],
    actions: [start, '100 hold failover', '3000 release deadline'],
  },
  {
    title: 'an outdated role of an unreachable candidate causes no move',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B), stage('s1', 'waiting', B)],
      [110, lost('s1'), isMaster(B)],
      [600, connected('s1'), stage('s1', 'waiting', B)],
      [610, isMaster(B)],
    ],
    actions: [start, '100 hold failover', '610 move A→B promotion'],
  },
  {
    title: "another sentinel's abort does not become the reason of a later release",
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [120, aborted('s2')],
      [400, isMaster(A), reports('s1', A)],
    ],
    actions: [start, '100 hold failover', '400 release confirmed'],
  },
  {
    title: 'with holds disabled, a disconnected leader causes no hold',
    history: [...promoted, [180, lost('s1')]],
    settings: { holdTimeoutMs: undefined },
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: 'a second failover of the same leader starts a new hold',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [11_000, stage('s1', 'selected', C)],
      [30_000, tick],
    ],
    actions: [
      ...[start, '100 hold failover', '10100 release deadline'],
      ...['11000 hold failover', '21000 release deadline'],
    ],
  },
  {
    title: "another sentinel's abort does not end the leader's failover",
    history: [...settled, [100, stage('s1', 'selected', B)], [150, aborted('s2')]],
    actions: [start, '100 hold failover'],
  },
  {
    title: 'the timeout releases traffic until the leader sends the promotion',
    history: [...settled, [100, stage('s1', 'selected', B)], [11_000, stage('s1', 'promoting', B)]],
    actions: [start, '100 hold failover', '10100 release deadline'],
  },
  {
    title: 'a promotion after the timeout holds traffic again',
    history: [
      ...settled,
      [100, stage('s1', 'selected', B)],
      [11_000, stage('s1', 'waiting', B), isMaster(B)],
    ],
    actions: [start, '100 hold failover', '10100 release deadline', '11000 hold failover'],
  },
  {
    title: "a missed abort is detected from the leader's report",
    history: [...settled, [100, stage('s1', 'selected', B)], [400, isMaster(A), reports('s1', A)]],
    actions: [start, '100 hold failover', '400 release confirmed'],
  },
  {
    title: 'a connection opened during a failover learns of it from the report',
    history: [
      ...settled,
      [160, reports('s2', A, 1, { failover: { stage: 'waiting', candidate: B } })],
      [170, isMaster(B)],
      [200, reports('s3', B, 2)],
    ],
    actions: [start, '160 hold failover', '200 move A→B announcement'],
  },
  {
    title: "switchOn 'announcement' holds until a sentinel other than the leader announces the master",
    history: [
      ...promoted,
      [900, reports('s1', B, 2, { leading: true }), isMaster(B)],
      [1000, reports('s2', B, 2), isMaster(B)],
    ],
    settings: { switchOn: 'announcement' },
    actions: [start, '100 hold failover', '1000 move A→B announcement'],
  },
]);

const listsBAsMaster = reports('s2', A, 1, { replicas: [listed(B, { isMaster: true })] });
const undemotedB = { undemoted: [B] };
const listingBAsMaster = (...observations: readonly ObservationAt[]): History => [
  ...settled,
  [90, ...observations],
  ...promoted.slice(settled.length),
];
const withFormerMasterB = listingBAsMaster(reports('s2', A, 1, undemotedB));

cases('a candidate that another sentinel may demote again', [
  {
    title: 'is used only after the announcement',
    history: [
      ...withFormerMasterB,
      [1000, stage('s1', 'promoted', B), reports('s1', B, 2, { leading: true }), isMaster(B)],
      [1050, reports('s3', B, 2)],
    ],
    actions: [start, '100 hold failover', '1050 move A→B announcement'],
  },
  {
    title: 'is used immediately if that sentinel has since seen it as a replica',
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
    title: 'is not used until that sentinel has reported since the selection, as after a stall',
    history: [...listingBAsMaster(listsBAsMaster), [180, listsBAsMaster]],
    actions: [start, '100 hold failover', '180 move A→B promotion'],
  },
  {
    title: 'causes no move if it is demoted',
    history: [...withFormerMasterB, [182, isReplicaOf(B, A)], [1900, aborted('s1'), isMaster(A)]],
    actions: [start, '100 hold failover', '1900 release aborted'],
  },
  {
    title: 'is held only until the timeout if it is demoted',
    history: [
      ...withFormerMasterB,
      [182, isReplicaOf(B, A)],
      [1000, isReplicaOf(B, A)],
      [2200, isReplicaOf(B, A)],
    ],
    actions: [start, '100 hold failover', '2200 release deadline'],
  },
  {
    title: 'is used immediately if holds are disabled',
    history: withFormerMasterB,
    settings: { holdTimeoutMs: undefined },
    actions: [start, '170 move A→B promotion'],
  },
  {
    title: 'is used immediately if only its own leader lists it as a former master',
    history: listingBAsMaster(reports('s1', A, 1, undemotedB)),
    actions: promotedChanges,
  },
  {
    title: 'is used immediately if the report concerns another node, or comes from a disconnected sentinel',
    history: listingBAsMaster(
      reports('s2', A, 1, { undemoted: [C] }),
      reports('s3', A, 1, undemotedB),
      lost('s3'),
    ),
    actions: promotedChanges,
  },
]);
