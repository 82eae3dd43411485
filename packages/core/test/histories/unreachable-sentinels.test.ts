import {
  A,
  B,
  C,
  connected,
  lost,
  threeSentinels,
  reports,
  isMaster,
  isReplicaOf,
  isDown,
  suspect,
  forgotten,
  tick,
  settled,
  cases,
  start,
  promoted,
  promotedChanges,
} from './history.ts';

cases('rule 6: stale masters', [
  {
    title: 'the old master is told of as long as it says master',
    history: [
      ...promoted,
      [1200, isMaster(A)],
      [2200, isMaster(A)],
      [3200, isReplicaOf(A, B)],
      [4200, isMaster(A)],
    ],
    actions: [...promotedChanges, '1200 stale A', '2200 stale A'],
  },
  {
    title: 'one that cannot be reached may come back as a master, for a minute',
    history: [
      ...promoted,
      [1200, isDown(A)],
      [60_170, isDown(A)],
      [60_171, isMaster(A)],
      [70_000, isDown(A)],
      [70_001, isMaster(A)],
    ],
    actions: [...promotedChanges, '60171 stale A'],
  },
]);

cases('rule 7: no sentinel in reach', [
  {
    title: 'traffic goes on, and the master stays the master',
    history: [
      ...settled,
      [100, ...threeSentinels.map((s) => lost(s))],
      [500, isMaster(A)],
      [5000, isDown(A)],
      [9000, isMaster(A)],
    ],
    actions: [start, '1100 minority'],
  },
]);

cases('rule 10: the master is watched', [
  {
    title: 'a master that was demoted behind the sentinels leads to its own master',
    history: [...settled, [100, isReplicaOf(A, C)], [105, isMaster(C)]],
    actions: [start, '100 hold demoted', '105 move A→C demotion'],
  },
  {
    title: 'a master that leads nowhere is held for no longer than allowed, until it is a master again',
    history: [
      ...settled,
      [100, isReplicaOf(A, C)],
      [1000, isDown(A)],
      [1500, isReplicaOf(A, C)],
      [5000, isMaster(A)],
      [6000, isReplicaOf(A, C)],
      [9000, tick],
    ],
    actions: [
      ...[start, '100 hold demoted', '1000 release confirmed', '1500 hold demoted', '2100 release deadline'],
      ...['6000 hold demoted', '8000 release deadline'],
    ],
  },
  {
    title: 'what it names must confirm it',
    history: [...settled, [100, isReplicaOf(A, C)], [105, isReplicaOf(C, A)], [900, isMaster(A)]],
    actions: [start, '100 hold demoted', '900 release confirmed'],
  },
  {
    title: 'a suspicion alone moves nobody',
    history: [...settled, [100, suspect(A)], [101, isMaster(A)]],
    actions: [start],
  },
]);

cases('rule 11: minority', [
  {
    title: 'who is told of again is in sight all the while',
    history: [...settled, [100, connected('s1'), connected('s2')], [9000, tick]],
    actions: [start],
  },
  {
    title: 'who was forgotten does not count',
    history: [...settled, [100, lost('s1'), lost('s2'), forgotten('s1'), forgotten('s2')], [9000, tick]],
    actions: [start],
  },
  {
    title: 'one of three out of sight is none',
    history: [...settled, [100, lost('s1')], [9000, tick]],
    actions: [start],
  },
  {
    title: "onMinority 'hold' holds when two of three are gone for longer than their ping deadline",
    history: [...settled, [100, lost('s1'), lost('s2')], [3000, connected('s1')], [3005, reports('s1', A)]],
    settings: { onMinority: 'hold' },
    actions: [start, '1100 minority', '1100 hold minority', '3005 majority back', '3005 release majority'],
  },
  {
    title: 'who is back is listened to before anything is released: there may be another master',
    history: [
      ...settled,
      [100, lost('s1'), lost('s2')],
      [3000, connected('s1'), isMaster(A)],
      [3005, reports('s1', B, 2)],
      [3010, isMaster(B)],
    ],
    settings: { onMinority: 'hold' },
    actions: [
      ...[start, '1100 minority', '1100 hold minority', '3005 majority back'],
      '3010 move A→B announcement',
    ],
  },
  {
    title: 'who is back for a moment, and says nothing, was not back',
    history: [
      ...settled,
      [100, lost('s1'), lost('s2')],
      [3000, connected('s1')],
      [4000, lost('s1', 3001)],
      [9000, tick],
    ],
    settings: { onMinority: 'hold' },
    actions: [start, '1100 minority', '1100 hold minority'],
  },
  {
    title: 'silence counts from the last byte, not from when it was noticed',
    history: [...settled, [1200, lost('s1', 100), lost('s2', 200)]],
    settings: { onMinority: 'hold' },
    actions: [start, '1200 minority', '1200 hold minority'],
  },
  {
    title: 'one that was replaced, and that nobody names any more, does not count',
    history: [
      ...settled,
      [100, connected('s4'), connected('s5'), lost('s1'), lost('s2')],
      [101, ...['s3', 's4', 's5'].map((s) => reports(s, A, 1, { of: ['s3', 's4', 's5'] }))],
      [5000, tick],
    ],
    settings: { onMinority: 'hold' },
    actions: [start],
  },
  {
    title: 'a move goes through while held, and holding goes on after it',
    history: [...settled, [100, lost('s1'), lost('s2')], [2000, reports('s3', B, 2), isMaster(B)]],
    settings: { onMinority: 'hold' },
    actions: [
      start,
      '1100 minority',
      '1100 hold minority',
      '2000 move A→B announcement',
      '2000 hold minority',
    ],
  },
]);
