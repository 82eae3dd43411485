import { sameAddress, type NodeAddress } from '../address.ts';
import { diagnose, isFatal } from '../topology/reporting/diagnosis.ts';
import type { TopologySnapshot } from '../topology/reporting/snapshot.ts';
import type { Topology } from '../topology/state/topology.ts';

/** Whether this node is the verified master and traffic is not held. */
export function isWritable({ master, verified, hold }: Topology, address: NodeAddress): boolean {
  return master !== undefined && sameAddress(master, address) && verified && !hold;
}

/** The master, if it is verified and traffic is not held. Throws on a fatal configuration error. */
export function writableMaster(topology: Topology, snapshot: TopologySnapshot): NodeAddress | undefined {
  if (topology.master) return isWritable(topology, topology.master) ? snapshot.master : undefined;
  const diagnosis = diagnose(snapshot.name, topology);
  if (isFatal(topology, diagnosis)) throw diagnosis;
  return undefined;
}
