import { sameAddress, type NodeAddress } from '../../address.ts';
import { maxPolledReplicas } from '../master/discovery.ts';
import { isReportedDown, replicasOf } from '../replicas/replicas.ts';
import { activeFailover, announced, isMaster } from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';
import { replicatedThrough } from './offsets.ts';

/* A stream confirms its writes with `WAIT`. For other clients, the resolver compares the offsets of the nodes instead. */

/** The nodes that may replace the master. Sentinels no longer list one that they have announced. */
export function possibleCandidates(topology: Topology): NodeAddress[] {
  const next = announced(topology, topology.decidedAt)?.address ?? activeFailover(topology)?.candidate;
  if (next) return [next];
  return replicasOf(topology)
    .filter((replica) => replica.priority > 0 && !isReportedDown(topology, replica))
    .slice(0, maxPolledReplicas);
}

/**
 * The successor of the master `node` has every write that it acknowledged before the returned time. If the user may not
 * read offsets, that is assumed.
 */
export function confirmedThrough(topology: Topology, node: NodeAddress): number {
  const { masterChange: change } = topology;
  if (!isMaster(topology, node))
    return change && sameAddress(change.from, node) ? (change.replicatedThrough ?? Infinity) : -Infinity;
  const times = possibleCandidates(topology).map((one) => replicatedThrough(topology, one) ?? Infinity);
  return times.length > 0 ? Math.min(...times) : -Infinity;
}
