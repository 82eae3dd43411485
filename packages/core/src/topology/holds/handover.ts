import { addressKey, sameAddress } from '../../address.ts';
import { fitnessOf } from '../replicas/replica-fitness.ts';
import type { ReportedMaster } from '../state/consensus.ts';
import { announced, areHoldsEnabled, isMaster } from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';

/*
 * After `FAILOVER TO` or `REPLICAOF`, the sentinels still name the former master, and may promote a node that replicates
 * through it. So traffic flows only while the former master replicates from the new one. It can hang long before a poll
 * fails, so a replica must also confirm each write.
 */

/** Whether traffic has left this master without the sentinels. With a lower config epoch, they have lost their state instead. */
export function isHandedOver(topology: Topology, { address, configEpoch }: ReportedMaster): boolean {
  const isAbandoned = topology.abandoned !== undefined && sameAddress(topology.abandoned, address);
  return isAbandoned && configEpoch >= topology.configEpoch && areHoldsEnabled(topology);
}

/** Sentinels name a replica of our master after a handover, or if they have lost their state. Only a higher config epoch shows a failover. */
export function isOwnReplica(topology: Topology, named: ReportedMaster): boolean {
  if (named.configEpoch > topology.configEpoch) return false;
  const role = topology.roles.get(addressKey(named.address));
  if (role?.kind !== 'replica' || role.of === undefined) return false;
  if (isHandedOver(topology, named)) return fitnessOf(topology, named.address, role) === 'fit';
  return isMaster(topology, role.of);
}

/** Whether the sentinels still name the former master, which replicates from ours. */
export function isHandoverPending(topology: Topology, now: number): boolean {
  if (topology.abandoned === undefined || topology.settings.standalone) return false;
  const named = announced(topology, now);
  return named !== undefined && isHandedOver(topology, named) && isOwnReplica(topology, named);
}

/** Whether traffic is held because the former master does not replicate from ours. */
export function isHeldForHandover(topology: Topology): boolean {
  const named = topology.hold?.kind === 'replaced' ? announced(topology, topology.decidedAt) : undefined;
  return named?.configEpoch === topology.configEpoch && isHandedOver(topology, named);
}
