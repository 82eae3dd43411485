import {
  A,
  B,
  announcement,
  cases,
  isDown,
  isMaster,
  isReplicaOf,
  polledAt,
  promoted,
  reports,
  reportsHistory,
  type History,
  type ObservationAt,
} from './history.ts';

/** B is promoted with 500 bytes of A's writes. */
const taken: History = [
  ...promoted.slice(0, -1),
  [170, reportsHistory(B, 'b', 500, { before: ['a', 500] })],
  announcement,
];
/** The same, and A was polled before the promotion. */
const watched: History = [...taken.slice(0, -2), [165, reportsHistory(A, 'a', 500)], ...taken.slice(-2)];
const actions = ['0 start A', '100 hold failover', '170 move A→B promotion'];

const running = { runId: 'first' };
/** A hands over to B, and is a replica before the move. */
const handedOver = (demoted: ObservationAt): History => [
  ...promoted.slice(0, -1),
  [165, reportsHistory(A, 'a', 480, running)],
  [169, demoted],
  [170, reportsHistory(B, 'b', 500, { before: ['a', 500] })],
  [175, demoted],
];

cases(
  'the loss of a failover',
  [
    {
      title: 'is zero in the normal case',
      history: [
        ...taken,
        [200, reportsHistory(A, 'a', 500)],
        [1200, reportsHistory(A, 'a', 500)],
        [10_000, isReplicaOf(A, B)],
      ],
      actions: [...actions, '200 loss A 0', '10000 loss A 0, final'],
    },
    {
      title: 'is not taken from a poll that was sent before the move',
      history: [
        ...watched,
        [200, polledAt(166, reportsHistory(A, 'a', 500))],
        [250, reportsHistory(A, 'a', 540)],
      ],
      actions: [...actions, '250 loss A 40'],
    },
    {
      title: 'includes later writes of other clients to the old master',
      history: [
        ...watched,
        [200, reportsHistory(A, 'a', 540)],
        [1200, reportsHistory(A, 'a', 900)],
        [10_000, isReplicaOf(A, B)],
      ],
      actions: [...actions, '200 loss A 40', '1200 loss A 400', '10000 loss A 400, final'],
    },
    {
      title: 'excludes replication pings and Sentinel hello messages',
      history: [
        ...[...promoted.slice(0, -1), [165, reportsHistory(A, 'a', 490, { changes: 7 })] as const],
        [170, reportsHistory(B, 'b', 500, { before: ['a', 500] })],
        announcement,
        [200, reportsHistory(A, 'a', 514, { changes: 7 })],
        [1200, reportsHistory(A, 'a', 900, { changes: 7 })],
        [10_000, isReplicaOf(A, B)],
      ],
      actions: [...actions, '200 loss A 0', '10000 loss A 0, final'],
    },
    {
      title: 'excludes the hello messages between two writes',
      history: [
        ...watched,
        [200, reportsHistory(A, 'a', 540, { changes: 7 })],
        [1200, reportsHistory(A, 'a', 900, { changes: 7 })],
        [2200, reportsHistory(A, 'a', 930, { changes: 8 })],
      ],
      actions: [...actions, '200 loss A 40', '2200 loss A 70'],
    },
    {
      title: 'excludes the hello messages around a snapshot, or a failed poll',
      history: [
        ...taken,
        [200, reportsHistory(A, 'a', 500, { changes: 7, snapshot: '1', writeCalls: 9 })],
        [1200, reportsHistory(A, 'a', 900, { changes: 0, snapshot: '2', writeCalls: 9 })],
        [2200, isDown(A)],
        [3200, reportsHistory(A, 'a', 1300, { changes: 0, snapshot: '2', writeCalls: 9 })],
      ],
      actions: [...actions, '200 loss A 0'],
    },
    {
      title: 'includes a write that a snapshot has followed, but no command that changed nothing',
      history: [
        ...taken,
        [200, reportsHistory(A, 'a', 500, { changes: 0, snapshot: '1', writeCalls: 9 })],
        [1200, reportsHistory(A, 'a', 900, { changes: 0, snapshot: '1', writeCalls: 10 })],
        [2200, reportsHistory(A, 'a', 930, { changes: 0, snapshot: '2', writeCalls: 11 })],
      ],
      actions: [...actions, '200 loss A 0', '2200 loss A 30'],
    },
    ...(
      [
        ['has not connected yet', 'a', 500, running, '0'],
        ['had further writes', 'a', 520, running, '20'],
        ['has continued with the new history', 'b', 700, { ...running, before: ['a', 500] }, '0'],
        ['has replaced its data', 'b', 700, running, 'unknown'],
        ['was restarted from a snapshot', 'b', 700, { runId: 'second', before: ['a', 300] }, 'unknown'],
      ] as const
    ).map(([what, id, offset, fields, bytes]) => ({
      title: `is ${bytes} if a demoted master ${what}`,
      history: handedOver(reportsHistory(A, id, offset, { ...fields, of: B })),
      actions: [...actions, `175 loss A ${bytes}, final`],
    })),
    {
      title: 'is unknown if the first poll follows the promotion, until a write is seen',
      history: [
        ...taken,
        [200, reportsHistory(A, 'a', 640, { changes: 7 })],
        [1200, reportsHistory(A, 'a', 900, { changes: 7 })],
        [2200, reportsHistory(A, 'a', 930, { changes: 8 })],
      ],
      actions: [...actions, '200 loss A unknown', '2200 loss A 430'],
    },
    {
      title: 'is measured at the last poll of a master that is stopped after the promotion',
      settings: { switchOn: 'announcement' },
      history: [
        ...watched.slice(0, -1),
        [200, reportsHistory(A, 'a', 640, { changes: 500 })],
        [300, isDown(A)],
        [400, reports('s1', B, 2)],
        [450, isDown(A)],
      ],
      actions: [...actions.slice(0, -1), '400 move A→B announcement', '450 loss A 0'],
    },
    {
      title: 'is unknown while the old master is down',
      history: [...taken, [200, isDown(A)], [30_000, isDown(A)], [60_171, isDown(A)]],
      actions: [...actions, '200 loss A unknown', '60171 loss A unknown, final'],
    },
    {
      title: 'is known once the old master is back with the same replication ID',
      history: [
        ...watched,
        [200, isDown(A)],
        [5000, reportsHistory(A, 'a', 620)],
        [14_000, isReplicaOf(A, B)],
      ],
      actions: [...actions, '200 loss A unknown', '5000 loss A 120', '14000 loss A 120, final'],
    },
    {
      title: 'stays unknown if the old master was restarted',
      history: [...taken, [200, isDown(A)], [5000, reportsHistory(A, 'c', 0)], [14_000, isReplicaOf(A, B)]],
      actions: [...actions, '200 loss A unknown', '14000 loss A unknown, final'],
    },
    {
      title: 'is everything if the new master had never synchronized',
      history: [
        ...promoted.slice(0, -1),
        [170, reportsHistory(B, 'b', 30, { before: ['own', 0] })],
        [200, reportsHistory(A, 'a', 500)],
      ],
      actions: [...actions, '200 loss A 500'],
    },
    {
      title: 'is unknown if INFO is denied',
      history: [...promoted, announcement, [200, isMaster(A)], [10_000, isReplicaOf(A, B)]],
      actions: [...actions, '200 loss A unknown', '10000 loss A unknown, final'],
    },
    {
      title: 'of an undone promotion is measured on the promoted node',
      history: [
        ...[
          ...taken.slice(0, -1),
          [6000, isReplicaOf(B, A)] as const,
          [6001, reportsHistory(A, 'a', 900)] as const,
        ],
        [6100, reportsHistory(B, 'b', 530, { before: ['a', 500] })],
      ],
      actions: [...actions, '1600 hold leader-lost', '6001 move B→A demotion', '6100 loss B 30'],
    },
  ],
  { including: ['loss'] },
);
