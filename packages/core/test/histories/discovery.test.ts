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

cases('rule 1: discovery', [
  {
    title: 'a majority of the sentinels and ROLE make a master',
    history: [
      [0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)],
      [5, isMaster(A)],
      [9, connected('s2'), reports('s2', A), isMaster(A)],
    ],
    actions: ['9 start A'],
  },
  {
    title: 'one answer is enough where the others have failed',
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
    title: 'a hung majority is waited for half as long again as the first answer took',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [20, connected('s3'), reports('s3', A)],
      [25, isMaster(A)],
      [1000],
    ],
    actions: ['30 start A'],
  },
  {
    title: 'and that for 10 ms at least',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s3'), reports('s3', A)],
      [3, isMaster(A)],
      [1000],
    ],
    actions: ['12 start A'],
  },
  {
    title: 'and for discoveryTimeoutMs at most',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [200, connected('s3'), reports('s3', A), isMaster(A)],
      [400, isMaster(A)],
    ],
    actions: ['300 start A'],
  },
  {
    title: 'which may be less than that',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s3'), reports('s3', A), isMaster(A)],
      [1000],
    ],
    settings: { discoveryTimeoutMs: 8 },
    actions: ['8 start A'],
  },
  {
    title: 'who refuses is not waited for at all',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s3'), reports('s3', A), isMaster(A)],
      [4, lost('s1')],
      [6, lost('s2')],
    ],
    actions: ['6 start A'],
  },
  {
    title: 'a majority that comes in time decides at once',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [19, connected('s2'), reports('s2', A)],
    ],
    actions: ['19 start A'],
  },
  {
    title: 'and decides for who knows better',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [19, connected('s2'), reports('s2', B, 2)],
      [60, isMaster(B)],
    ],
    actions: ['60 start B'],
  },
  {
    title: 'who comes later and knows better is followed then',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isMaster(A)],
      [70, connected('s2'), reports('s2', B, 2)],
      [73, isMaster(B)],
    ],
    actions: ['20 start A', '70 hold announced', '73 move A→B announcement'],
  },
  {
    title: 'who comes later and knows no better changes nothing',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', B, 2), isMaster(B)],
      [70, connected('s2'), reports('s2', A, 1), isMaster(A)],
    ],
    actions: ['20 start B'],
  },
  {
    title: 'nothing is decided before the node says that it is a master, and then at once',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A)],
      [90, isMaster(A)],
    ],
    actions: ['90 start A'],
  },
  {
    title: 'an answer whose node is no master gets the others the whole wait',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isReplicaOf(A, B)],
      [280, connected('s2'), reports('s2', B, 2), connected('s3'), reports('s3', B, 2), isMaster(B)],
    ],
    actions: ['280 start B'],
  },
  {
    title: 'so does one whose node is out of reach',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A), isDown(A)],
      [280, isMaster(A)],
      [1000],
    ],
    actions: ['280 start A'],
  },
  {
    title: 'and one that has a better one beside it, whose node is none',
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
    title: 'a sentinel that does not know the name is no first answer',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [2, connected('s1'), reports('s1', undefined)],
      [60, connected('s2'), reports('s2', A), isMaster(A)],
      [1000],
    ],
    actions: ['90 start A'],
  },
  {
    title: 'who holds traffic in a minority gives the others the whole wait',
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
    title: 'with switchOn announcement the leader alone decides nothing',
    history: [
      [0, ...threeSentinels.map(connecting)],
      [10, connected('s1'), reports('s1', A, 2, { leading: true }), isMaster(A)],
      [290, connected('s2'), reports('s2', A), isMaster(A)],
    ],
    settings: { switchOn: 'announcement' },
    actions: ['290 start A'],
  },
  {
    title: 'the highest config epoch wins against the greater number',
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
    title: 'an address that does not say master is not taken',
    history: [
      [0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A)), isReplicaOf(A, B)],
      [50, isMaster(A)],
    ],
    actions: ['50 start A'],
  },
  {
    title: 'one sentinel that is wrong keeps nobody from the master that most name',
    history: [
      [0, ...threeSentinels.map(connected), reports('s1', B, 1_000_000), reports('s2', A), reports('s3', A)],
      [5, isReplicaOf(B, A)],
      [6, isMaster(A)],
    ],
    actions: ['6 start A'],
  },
  {
    title: 'nor does one that names a node out of reach',
    history: [
      [0, ...threeSentinels.map(connected), reports('s1', B, 1_000_000), reports('s2', A), reports('s3', A)],
      [5, isDown(B)],
      [6, isMaster(A)],
      [3000, isMaster(A)],
    ],
    actions: ['6 start A', '6 hold announced', '2006 release deadline'],
  },
  {
    title: 'where no majority names another, what says no is waited for',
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
    title: 'sentinels that do not know the name have no say',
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
