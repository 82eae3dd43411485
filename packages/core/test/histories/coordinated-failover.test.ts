import {
  A,
  B,
  cases,
  connected,
  isMaster,
  isReplicaOf,
  lost,
  reports,
  settled,
  stage,
  start,
  threeSentinels,
  tick,
  type History,
} from './history.ts';

const coordinated = { leading: true, isCoordinated: true } as const;

/** The nodes have swapped roles at 170, but the leader has not seen it yet. */
const swapped: History = [
  ...settled,
  [100, stage('s1', 'selected', B)],
  [101, reports('s1', A, 1, coordinated)],
  [160, stage('s1', 'waiting', B)],
  [170, isReplicaOf(A, B), isMaster(B)],
];

/** The resolver starts after the nodes have swapped roles. */
const started: History = [
  [0, ...threeSentinels.map(connected), reports('s2', A), reports('s3', A)],
  [1, reports('s1', A, 1, { ...coordinated, failover: { stage: 'waiting', candidate: B } })],
  [5, isReplicaOf(A, B), isMaster(B)],
];

cases("Valkey's coordinated failover", [
  {
    title: 'moves only after the leader has disconnected the clients of the new master',
    history: [
      ...swapped,
      [1100, stage('s1', 'promoted', B), reports('s1', B, 2, coordinated), reports('s2', B, 2)],
      [1150, isMaster(B)],
      [1300, tick],
    ],
    actions: [start, '100 hold failover', '1200 move A→B promotion'],
  },
  {
    title: 'delays a resolver that starts during it in the same way',
    history: [
      ...started,
      [700, stage('s1', 'promoted', B), reports('s1', B, 2, coordinated), reports('s2', B, 2)],
      [750, isMaster(B)],
      [900, tick],
    ],
    actions: ['800 start B'],
  },
  {
    title: 'delays a start no longer than hold.timeoutMs',
    history: [...started, [1950, reports('s2', B, 2), isMaster(B)], [3000, tick]],
    actions: ['2001 start B'],
  },
  {
    title: 'moves immediately if the leader disconnects',
    history: [...swapped, [300, lost('s1')]],
    actions: [start, '100 hold failover', '300 move A→B demotion'],
  },
  {
    title: 'waits no longer than hold.timeoutMs',
    history: [...swapped, [2050, isMaster(B)], [3000, tick]],
    actions: [start, '100 hold failover', '2100 move A→B demotion'],
  },
  {
    title: 'moves at the promotion if holds are disabled',
    settings: { holdTimeoutMs: undefined },
    history: swapped,
    actions: [start, '170 move A→B promotion'],
  },
]);
