import type { Observation, Topology } from '../topology/state/topology.ts';

/** What the parts of a `MasterMonitor` use of it. */
export interface TopologyOwner {
  readonly topology: Topology;
  observe(observation: Observation): void;
}
