import { expect, test } from 'vitest';
import { nextDeadline, step } from '../../../src/topology/decisions.ts';
import type { Topology } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  connected,
  connecting,
  isMaster,
  publishes,
  reports,
  runHistory,
  settled,
  stage,
  threeSentinels,
  tick,
  tickingFarAway,
  type History,
  type ObservationAt,
} from './history.ts';

type Stalls = readonly (readonly [from: number, to: number])[];

/** When the wait that begins at the end of the history times out, if the process does not run during `stalls`. */
function timedOutAt(
  history: History,
  stalls: Stalls,
  isWaiting: (topology: Topology) => boolean,
  poll: ObservationAt = tick,
): number {
  let { end: topology } = runHistory(history);
  let now = topology.decidedAt;
  while (isWaiting(topology)) {
    const due = nextDeadline(topology, now);
    now = stalls.find(([from, to]) => due > from && due < to)?.[1] ?? due;
    [topology] = step(topology, poll(now), now);
  }
  return now;
}

const isHeld = ({ hold }: Topology): boolean => hold !== undefined;

test.each<[stalls: [number, number][], at: number]>([
  [[], 10_100],
  [[[100, 250]], 10_100],
  [[[100, 5100]], 15_100],
  [[[100, 10_050]], 20_050],
  [
    [
      [100, 1100],
      [1200, 3200],
    ],
    13_100,
  ],
])('with the stalls %j, a hold of 10 s times out at %i ms', (stalls, at) => {
  expect(timedOutAt([...settled, [100, stage('s1', 'selected', B)]], stalls, isHeld)).toBe(at);
});

test('a stall also extends the wait for the selection by a distant leader', () => {
  const begun: History = [...tickingFarAway, [1000, publishes('s1', { kind: 'begun' })], [1050, tick]];
  expect([timedOutAt(begun, [], isHeld), timedOutAt(begun, [[1050, 2550]], isHeld)]).toEqual([2000, 3500]);
});

test.each<[stalls: Stalls, at: number]>([
  [[], 300],
  [[[160, 310]], 430],
  [
    [
      [50, 100],
      [200, 250],
    ],
    360,
  ],
  [Array.from({ length: 100 }, (_, index) => [50 * index, 50 * index + 50]), 750],
])('discovery does not count stalls: %#', (stalls, at) => {
  const history: History = [[0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)]];
  expect(timedOutAt(history, stalls, ({ master }) => !master, isMaster(A))).toBe(at);
});
