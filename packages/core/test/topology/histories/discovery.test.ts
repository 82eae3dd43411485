import {
  A,
  B,
  connecting,
  connected,
  lost,
  threeSentinels,
  reports,
  isMaster,
  isReplicaOf,
  isDown,
  cases,
  type History,
} from './history.ts';

cases('discovery', [
  {
    title: 'waits for every sentinel, since any of them may lead a failover',
    history: [
      [0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)],
      [5, isMaster(A)],
      [9, connected('s2'), reports('s2', A), isMaster(A)],
      [40, connected('s3'), reports('s3', A)],
    ],
    actions: ['40 start A'],
  },
  {
    title: 'needs only one report if the other sentinels have failed',
    history: [
      [
        0,
        ...threeSentinels.map(connecting),
        lost('s1'),
        lost('s3'),
        connected('s2'),
        reports('s2', A),
        isMaster(A),
      ],
    ],
    actions: ['0 start A'],
  },
  {
    title: 'waits at most discoveryTimeoutMs after the first report',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [200, connected('s3'), reports('s3', A), isMaster(A)],
      [400, isMaster(A)],
      [600],
    ],
    actions: ['500 start A'],
  },
  ...Object.entries({ report: reports('s1', A), timeout: lost('s1') }).map(([what, observation]) => ({
    title: `waits longer for the ${what} of a sentinel that has connected by then`,
    history: [
      [0, ...threeSentinels.map(connecting), connected('s3'), reports('s3', A)],
      [280, connected('s1'), isMaster(A)],
      [350, observation],
    ] satisfies History,
    actions: ['350 start A'],
  })),
  {
    title: 'does not wait for a sentinel that the others report as unresponsive',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s1'), reports('s1', A, 1, { unresponsive: ['s3'] }), isMaster(A)],
      [4, connected('s2'), reports('s2', A, 1, { unresponsive: ['s3'] })],
    ],
    actions: ['4 start A'],
  },
  {
    title: 'waits for a sentinel that one of the others reaches',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s1'), reports('s1', A, 1, { unresponsive: ['s3'] }), isMaster(A)],
      [4, connected('s2'), reports('s2', A)],
      [30, connected('s3'), reports('s3', A)],
    ],
    actions: ['30 start A'],
  },
  {
    title: 'does not wait for a sentinel that returned an error',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s3'), reports('s3', A), isMaster(A)],
      [4, lost('s1')],
      [6, lost('s2')],
    ],
    actions: ['6 start A'],
  },
  {
    title: 'follows a later report with a higher config epoch',
    history: [
      [0, ...threeSentinels.map(connecting), lost('s2'), lost('s3')],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [70, connected('s2'), reports('s2', B, 2)],
      [73, isMaster(B)],
    ],
    actions: ['10 start A', '70 hold announced', '73 move A→B announcement'],
  },
  {
    title: 'ignores a later report without a higher config epoch',
    history: [
      [0, ...threeSentinels.map(connecting), lost('s2'), lost('s3')],
      [10, connected('s1'), reports('s1', B, 2), isMaster(B)],
      [70, connected('s2'), reports('s2', A, 1), isMaster(A)],
    ],
    actions: ['10 start B'],
  },
  {
    title: 'ends only when the node confirms its role',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A)],
      [500, isMaster(A)],
    ],
    actions: ['500 start A'],
  },
  {
    title: 'does not start the timeout for a sentinel that does not monitor the name',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s1'), reports('s1', undefined)],
      [60, connected('s2'), reports('s2', A)],
      [200, isMaster(A)],
      [1000],
    ],
    actions: ['360 start A'],
  },
  {
    title: "waits for an unresponsive majority with onMinority 'hold'",
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A, 1, { unresponsive: ['s2', 's3'] })],
      [290, isMaster(A)],
      [400],
    ],
    settings: { onMinority: 'hold' },
    actions: ['310 start A'],
  },
  {
    title: "ignores a lone failover leader with switchOn 'announcement'",
    history: [
      [0, ...threeSentinels.map(connecting), lost('s3')],
      [10, connected('s1'), reports('s1', A, 2, { leading: true }), isMaster(A)],
      [290, connected('s2'), reports('s2', A), isMaster(A)],
    ],
    settings: { switchOn: 'announcement' },
    actions: ['290 start A'],
  },
  {
    title: 'prefers the highest config epoch over the number of sentinels',
    history: [
      [
        0,
        ...threeSentinels.map(connected),
        reports('s1', A, 1),
        reports('s2', A, 1),
        reports('s3', B, 2),
        isMaster(A),
        isMaster(B),
      ],
    ],
    actions: ['0 start B'],
  },
  {
    title: 'does not accept a node that is not a master',
    history: [
      [0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A)), isReplicaOf(A, B)],
      [50, isMaster(A)],
    ],
    actions: ['50 start A'],
  },
  {
    title: "uses the majority's master if one sentinel reports a replica",
    history: [
      [0, ...threeSentinels.map(connected), reports('s1', B, 1_000_000), reports('s2', A), reports('s3', A)],
      [5, isReplicaOf(B, A)],
      [6, isMaster(A)],
    ],
    actions: ['6 start A'],
  },
  {
    title: "uses the majority's master if one sentinel reports an unreachable node",
    history: [
      [0, ...threeSentinels.map(connected), reports('s1', B, 1_000_000), reports('s2', A), reports('s3', A)],
      [5, isDown(B)],
      [6, isMaster(A)],
      [3000, isMaster(A)],
    ],
    actions: ['6 start A', '6 hold announced', '2006 release deadline'],
  },
  {
    title: 'waits for a node that is not a master if no majority reports another',
    history: [
      [
        0,
        ...['s1', 's2'].map(connected),
        reports('s1', B, 2, { of: ['s1', 's2'] }),
        reports('s2', A, 1, { of: ['s1', 's2'] }),
      ],
      [5, isReplicaOf(B, A)],
      [6, isMaster(A)],
      [50, isMaster(B)],
    ],
    actions: ['50 start B'],
  },
  {
    title: 'ignores sentinels that do not monitor the name',
    history: [
      [
        0,
        ...threeSentinels.map(connected),
        reports('s1', undefined),
        reports('s2', undefined),
        reports('s3', A),
        isMaster(A),
      ],
    ],
    actions: ['0 start A'],
  },
]);
