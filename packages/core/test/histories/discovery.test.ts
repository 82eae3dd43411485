import {
  A,
  B,
  connecting,
  connected,
  lost,
  threeSentinels,
  fiveSentinels,
  reports,
  isMaster,
  isReplicaOf,
  isDown,
  cases,
} from './history.ts';

cases('discovery', [
  {
    title: 'needs a majority of the sentinels and a ROLE reply',
    history: [
      [0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)],
      [5, isMaster(A)],
      [9, connected('s2'), reports('s2', A), isMaster(A)],
    ],
    actions: ['9 start A'],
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
    title: 'waits for an unresponsive majority for half the latency of the first reply',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [20, connected('s3'), reports('s3', A)],
      [25, isMaster(A)],
      [1000],
    ],
    actions: ['30 start A'],
  },
  {
    title: 'waits at least 10 ms',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s3'), reports('s3', A)],
      [3, isMaster(A)],
      [1000],
    ],
    actions: ['12 start A'],
  },
  {
    title: 'waits at most discoveryTimeoutMs',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [200, connected('s3'), reports('s3', A), isMaster(A)],
      [400, isMaster(A)],
    ],
    actions: ['300 start A'],
  },
  {
    title: 'uses a discoveryTimeoutMs that is below the minimum wait',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s3'), reports('s3', A), isMaster(A)],
      [1000],
    ],
    settings: { discoveryTimeoutMs: 8 },
    actions: ['8 start A'],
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
    title: 'ends as soon as a majority has replied',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [19, connected('s2'), reports('s2', A)],
    ],
    actions: ['19 start A'],
  },
  {
    title: 'picks the highest config epoch among the majority',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [19, connected('s2'), reports('s2', B, 2)],
      [60, isMaster(B)],
    ],
    actions: ['60 start B'],
  },
  {
    title: 'follows a later report with a higher config epoch',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [70, connected('s2'), reports('s2', B, 2)],
      [73, isMaster(B)],
    ],
    actions: ['20 start A', '70 hold announced', '73 move A→B announcement'],
  },
  {
    title: 'ignores a later report without a higher config epoch',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', B, 2), isMaster(B)],
      [70, connected('s2'), reports('s2', A, 1), isMaster(A)],
    ],
    actions: ['20 start B'],
  },
  {
    title: 'ends only when the node confirms its role',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A)],
      [90, isMaster(A)],
    ],
    actions: ['90 start A'],
  },
  {
    title: 'waits for the full timeout if the reported node is a replica',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isReplicaOf(A, B)],
      [280, connected('s2'), reports('s2', B, 2), connected('s3'), reports('s3', B, 2), isMaster(B)],
    ],
    actions: ['280 start B'],
  },
  {
    title: 'waits for the full timeout if the reported node is unreachable',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isDown(A)],
      [280, isMaster(A)],
      [1000],
    ],
    actions: ['280 start A'],
  },
  {
    title: 'waits for the full timeout if the node with the highest epoch is not a master',
    history: [
      [0, ...fiveSentinels.of.map(connecting)],
      [10, connected('s1'), reports('s1', A, 1, fiveSentinels), isMaster(A)],
      [15, connected('s2'), reports('s2', B, 2, fiveSentinels), isReplicaOf(B, A)],
      [299, isMaster(A)],
      [310, isMaster(B)],
    ],
    actions: ['310 start B'],
  },
  {
    title: 'does not start the grace period for a sentinel that does not monitor the name',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s1'), reports('s1', undefined)],
      [60, connected('s2'), reports('s2', A), isMaster(A)],
      [1000],
    ],
    actions: ['90 start A'],
  },
  {
    title: "waits for the full timeout with onMinority 'hold'",
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A)],
      [290, isMaster(A)],
      [400],
    ],
    settings: { onMinority: 'hold' },
    actions: ['300 start A'],
  },
  {
    title: "ignores a lone failover leader with switchOn 'announcement'",
    history: [
      [0, ...threeSentinels.map(connecting)],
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
