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

cases('rule 4: announcements', [
  {
    title: 'a lower config epoch counts once the master is gone for 5 s, where all in sight name another',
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
    title:
      'a lower config epoch does not count while the master answers, or where one in sight still names it',
    history: [
      ...settled,
      [100, lost('s3'), reports('s1', B, 0), isMaster(B)],
      [9000, isDown(A), isMaster(B)],
      [15_000, isDown(A), isMaster(B)],
    ],
    actions: [start],
  },
  {
    title: 'the first sentinel that announces moves; the others change nothing',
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
    title: 'nobody moves to what does not say master',
    history: [...settled, [500, reports('s2', B, 2), isReplicaOf(B, A)], [800, reports('s1', B, 2)]],
    actions: [start, '500 hold announced'],
  },
  {
    title: 'one that is behind, and alone in sight, moves nobody back',
    history: [
      ...promoted,
      [1000, ...threeSentinels.map((s) => reports(s, B, 2))],
      [5000, lost('s1'), lost('s2'), lost('s3')],
      [9000, connected('s3'), reports('s3', A, 1), isMaster(A)],
    ],
    actions: [...promotedChanges, '6000 minority'],
  },
  {
    title: 'an equal config epoch counts where nobody says otherwise',
    history: [...settled, [100, lost('s2'), lost('s3')], [200, reports('s1', B, 1), isMaster(B)]],
    actions: [start, '200 move A→B announcement'],
  },
  {
    title: 'an equal config epoch does not count where as many say otherwise, or one that leads a failover',
    history: [
      ...settled,
      [100, lost('s3')],
      [200, reports('s1', B, 1), isMaster(B)],
      [300, connected('s3'), reports('s3', A, 1, { leading: true }), isMaster(B)],
    ],
    actions: [start],
  },
  {
    title: 'what one of two announces is provisional, and held where that one is lost',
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
    title: 'what one announces is not held for once that node says no, and is followed when it says yes',
    history: [...settled, [500, reports('s2', B, 9)], [503, isReplicaOf(B, A)], [900, isMaster(B)]],
    actions: [start, '500 hold announced', '503 release confirmed', '900 move A→B announcement'],
  },
  {
    title: 'what a majority announces is settled at once',
    history: [
      ...settled,
      [500, isMaster(B), reports('s2', B, 2), reports('s3', B, 2)],
      [505, isMaster(B)],
      [506, lost('s2')],
    ],
    actions: [start, '500 hold announced', '505 move A→B announcement'],
  },
  {
    title: 'other news is another occasion, and the same news is not',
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
    title: 'news that is taken back releases, whatever ended the last failover',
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
    title: 'a sentinel that is not known, or was forgotten, says nothing',
    history: [...settled, [100, reports('s9', B, 9), isMaster(B)]],
    actions: [start],
  },
  {
    title: 'an announcement that nobody confirms holds for no longer than allowed',
    history: [...settled, [500, reports('s2', B, 2)], [4000, tick]],
    actions: [start, '500 hold announced', '2500 release deadline'],
  },
]);
