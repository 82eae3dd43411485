// Some Kubernetes operators start sentinels with a placeholder as their master, and correct it later.

import { addressKey, type NodeAddress } from '../../address.ts';
import type { ReportedMaster } from '../state/consensus.ts';
import { lacksReplicaList } from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';

/**
 * The config epoch alone is no proof: it is also 0 after `SENTINEL MONITOR`, and for a user who may not run
 * `SENTINEL MASTER`. Nor is the address, because a deployment on one host has real nodes there.
 */
export function isPlaceholder(topology: Topology, { address, configEpoch }: ReportedMaster): boolean {
  const mayBeNode = topology.localNodes.has(addressKey(address)) || lacksReplicaList(topology);
  return configEpoch === 0 && isLocal(address) && !mayBeNode;
}

/** The sentinels forget their replicas when an operator registers a new master, so they have to be remembered. */
export function recordLocalNodes(topology: Topology): Topology {
  const { master, sentinels, localNodes } = topology;
  const replicas = [...sentinels.values()].flatMap(({ report }) => report?.replicas ?? []);
  const added = [...(master ? [master] : []), ...replicas.filter(({ healthy }) => healthy)]
    .filter(isLocal)
    .map(addressKey)
    .filter((key) => !localNodes.has(key));
  return added.length === 0 ? topology : { ...topology, localNodes: localNodes.union(new Set(added)) };
}

function isLocal({ host }: NodeAddress): boolean {
  return host === '0.0.0.0' || host === '127.0.0.1';
}
