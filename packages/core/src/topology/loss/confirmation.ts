import { sameAddress, type NodeAddress } from '../../address.ts';
import { maxPolledReplicas } from '../master/discovery.ts';
import { isReportedDown, replicasOf } from '../replicas/replicas.ts';
import { activeFailover, isMaster } from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';
import { replicatedThrough } from './offsets.ts';

/* A stream confirms its writes with `WAIT`. For other clients, the resolver compares the offsets of the nodes instead. */

/** The replicas that the failover in progress can promote. */
export function possibleCandidates(topology: Topology): NodeAddress[] {
  const failover = activeFailover(topology);
  if (failover) return [failover.candidate];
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
  return Math.min(...possibleCandidates(topology).map((one) => replicatedThrough(topology, one) ?? Infinity));
}
