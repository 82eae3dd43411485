import type { NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { isOnline, isResponsive } from '../servers/replica-rows.ts';
import { isRowOf, isSameProcess, masterOf, type NodeSnapshot, type Snapshot } from './snapshot.ts';

/*
 * Which node a replica is attached to. Its `replicaof` may be any name of that node, and every replica in a chain has
 * the master's replication ID. So neither decides alone.
 */

/** Whether the node has the master's replication ID, directly or through other replicas. */
export function hasMasterReplicationId(snapshot: Snapshot, node: NodeSnapshot): boolean {
  return node.info.get('master_replid') === masterOf(snapshot)?.info.get('master_replid');
}

/** Whether `upstream` lists the node as a connected replica. The sentinels may have resolved the name that it announces. */
export function isListedBy(upstream: NodeSnapshot, { address, config }: NodeSnapshot): boolean {
  const announced = { ...address, host: config.get('replica-announce-ip') || address.host };
  return upstream.replicas.some(
    (row) => (isRowOf(row, address) || isRowOf(row, announced)) && isOnline(row) && isResponsive(row),
  );
}

/** Whether the node replicates another replica, and so loses its link when that one stops. */
export function isChained(snapshot: Snapshot, node: NodeSnapshot): boolean {
  const { replicates } = node;
  const replicas = [...snapshot.nodes, ...snapshot.unmonitored].filter(({ role }) => role === 'replica');
  if (replicates && replicas.some(({ address }) => sameAddress(address, replicates))) return true;
  const master = masterOf(snapshot);
  // The previous upstream node may not have noticed yet that the replica has left.
  return !(master && isListedBy(master, node)) && replicas.some((one) => isListedBy(one, node));
}

/** Whether the node's `replicaof` names a known node that is not the master. */
export function replicatesOtherNode(snapshot: Snapshot, { replicates }: NodeSnapshot): boolean {
  const upstream = replicates && nodeAt(snapshot, replicates);
  const master = masterOf(snapshot);
  return upstream !== undefined && master !== undefined && !isSameProcess(upstream, master);
}

/** Whether the node's own replies show that it is neither the master nor attached to it. */
export function isDetached(snapshot: Snapshot, node: NodeSnapshot): boolean {
  const master = masterOf(snapshot);
  if (!master || isSameProcess(node, master)) return false;
  return (
    node.role === 'master' ||
    node.info.get('master_link_status') === 'down' ||
    replicatesOtherNode(snapshot, node)
  );
}

export function nodeAt({ nodes, unmonitored }: Snapshot, address: NodeAddress): NodeSnapshot | undefined {
  return [...nodes, ...unmonitored].find((node) => sameAddress(node.address, address));
}
