import { decide } from './decisions.ts';
import { record } from './observations.ts';
import type { Change, Observation, Topology } from './topology.ts';

/** The entry to `judgement/`. Returns the topology after an observation, and the changes to act on. */
export function step(topology: Topology, observation: Observation, now: number): [Topology, Change[]] {
  const changes: Change[] = [];
  const emit = (change: Change): void => void changes.push(change);
  return [decide(record(topology, observation, now, emit), now, emit), changes];
}
