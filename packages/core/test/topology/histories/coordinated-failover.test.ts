import { expect, test } from 'vitest';
import {
  A,
  B,
  cases,
  connected,
  isMaster,
  isReplicaOf,
  lost,
  reports,
  runHistory,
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

/** The nodes swap roles at 2500, and the leader sees that a second later. */
const slowHandover: History = [
  [2500, isReplicaOf(A, B), isMaster(B)],
  [3500, stage('s1', 'promoted', B), reports('s1', B, 2, coordinated), reports('s2', B, 2), isMaster(B)],
  [4000, tick],
];

test.each([2000, 100])('a slow handover waits for the leader, with hold.timeoutMs %i', (holdTimeoutMs) => {
  const actionsAfter = (history: History): string[] =>
    runHistory([...history, ...slowHandover], { holdTimeoutMs }).actions.filter((one) => one.includes('B'));
  expect(actionsAfter(swapped.slice(0, -1))).toEqual(['3600 move A→B announcement']);
  expect(actionsAfter(started.slice(0, -1))).toEqual(['3600 start B']);
  expect(actionsAfter([...started.slice(0, -1), [2100, isMaster(A)]])).toEqual([
    '3600 move A→B announcement',
  ]);
});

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
    title: 'delays a start no longer than hold.timeoutMs after the promotion',
    history: [...started, [1950, reports('s2', B, 2), isMaster(B)], [3000, tick]],
    actions: ['2005 start B'],
  },
  {
    title: 'moves immediately if the leader disconnects',
    history: [...swapped, [300, lost('s1')]],
    actions: [start, '100 hold failover', '300 move A→B demotion'],
  },
  {
    title: 'waits no longer than hold.timeoutMs after the promotion',
    history: [...swapped, [2050, isMaster(B)], [3000, tick]],
    actions: [start, '100 hold failover', '2170 move A→B demotion'],
  },
  {
    title: 'moves at the promotion if holds are disabled',
    settings: { holdTimeoutMs: undefined },
    history: swapped,
    actions: [start, '170 move A→B promotion'],
  },
]);
