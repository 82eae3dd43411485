import { expect, test } from 'vitest';
import { nextDeadline, step } from '../../src/topology/decisions.ts';
import { B, runHistory, settled, stage, tick } from './history.ts';

/** When the hold that begins at 100 ms times out, if the process does not run during `stalls`. */
function releasedAt(stalls: readonly (readonly [from: number, to: number])[]): number {
  let { end: topology } = runHistory([...settled, [100, stage('s1', 'selected', B)]]);
  let now = 100;
  while (topology.hold) {
    const due = nextDeadline(topology, now);
    now = stalls.find(([from, to]) => due > from && due < to)?.[1] ?? due;
    [topology] = step(topology, tick(now), now);
  }
  return now;
}

test.each<[stalls: [number, number][], at: number]>([
  [[], 2100],
  [[[100, 250]], 2100],
  [[[100, 5100]], 7100],
  [[[100, 2050]], 4050],
  [
    [
      [100, 1100],
      [1200, 3200],
    ],
    5100,
  ],
])('with the stalls %j, a hold of 2 s times out at %i ms', (stalls, at) => {
  expect(releasedAt(stalls)).toBe(at);
});
