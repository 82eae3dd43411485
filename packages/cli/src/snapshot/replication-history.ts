import { formatAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { bytesAhead, countKeys, lossOnResync } from '@switchmaster/core/internal/cli';
import { isOnline } from '../servers/replica-rows.ts';
import { toNumber } from '../servers/replies.ts';
import { count } from '../terminal/format.ts';
import { masterOf, type NodeSnapshot, type Snapshot } from './snapshot.ts';

/** The replicas that may have writes which the master lost in a restart. They delete them when they synchronize. */
export function replicasAheadOfMaster(snapshot: Snapshot): NodeSnapshot[] {
  const master = masterOf(snapshot);
  return snapshot.nodes.filter(
    (node) =>
      master &&
      node.replicates &&
      (lossOnResync(master.info, node.info) !== 'none' || restartedWithMoreKeys(node, master)),
  );
}

/** A replica that has restarted too does not know when it lost its link. A promoted master has received replication data. */
function restartedWithMoreKeys({ info }: NodeSnapshot, { info: master }: NodeSnapshot): boolean {
  return (
    info.get('master_link_down_since_seconds') === '-1' &&
    master.get('total_net_repl_input_bytes') === '0' &&
    countKeys(info) > countKeys(master) &&
    (countKeys(master) === 0 || master.get('master_replid2') === info.get('master_replid')) &&
    lossOnResync(master, new Map(info).set('master_link_down_since_seconds', 'Infinity')) === 'proven'
  );
}

/** Whether the master may have restarted with old data, and no replica has copied that data yet. */
export function isMasterOutdated(snapshot: Snapshot): boolean {
  const hasReplica = masterOf(snapshot)?.replicas.some(isOnline);
  return !hasReplica && replicasAheadOfMaster(snapshot).length > 0;
}

/** Precedes advice that lets the replicas synchronize. Empty, or a sentence with a trailing space. */
export function backupNote(snapshot: Snapshot): string {
  return replicasAheadOfMaster(snapshot).length > 0
    ? 'Follow the rule replica-link first, because a replica discards its data when it reconnects. '
    : '';
}

/** The node's replication offset. */
export function offsetOf({ info, role }: NodeSnapshot): number {
  const field = role === 'replica' ? 'slave_repl_offset' : 'master_repl_offset';
  return toNumber(info.get(field)) ?? 0;
}

/** The number of keys in all databases, or `undefined` if `INFO` is unavailable. */
export function keyCount({ info }: NodeSnapshot): number | undefined {
  return info.size === 0 ? undefined : countKeys(info);
}

/** Whether a master was promoted from a replica. False for a replica that restarted without its config. */
export function wasReplica({ info }: NodeSnapshot): boolean {
  return /[1-9a-f]/.test(info.get('master_replid2') ?? '');
}

/** Whether two nodes share a replication id. A replica takes its master's id, and keeps it as a second id when promoted. */
export function sharesReplicationId(one: NodeSnapshot, other: NodeSnapshot): boolean {
  const [oneIds, otherIds] = [one, other].map(({ info }) =>
    ['master_replid', 'master_replid2']
      .flatMap((field) => info.get(field) ?? [])
      .filter((id) => /[1-9a-f]/.test(id)),
  );
  const follows = (a: NodeSnapshot, b: NodeSnapshot): boolean =>
    a.replicates !== undefined && sameAddress(a.replicates, b.address);
  return (oneIds ?? []).some((id) => otherIds?.includes(id)) || follows(one, other) || follows(other, one);
}

/**
 * Whether `node` has keys, and neither it nor `master` continues the other's replication history. Two nodes with only a
 * common ancestor have diverged, and either may have the newer data.
 */
export function hasUnrelatedData(node: NodeSnapshot, master: NodeSnapshot): boolean {
  const continues = ({ info }: NodeSnapshot, other: NodeSnapshot): boolean =>
    [info.get('master_replid'), info.get('master_replid2')].includes(other.info.get('master_replid') ?? '');
  return keyCount(node) !== 0 && !continues(master, node) && !continues(node, master);
}

/** Whether a replica has more of the former master's stream than the master had when it was promoted. */
export function isAheadOfPromotion(node: NodeSnapshot, master: NodeSnapshot): boolean {
  return (bytesAhead(master.info, node.info) ?? 0) > 0;
}

/** What to ask before `REPLICAOF` deletes data that may exist nowhere else. */
export function deletionQuestion(node: NodeSnapshot): string {
  const keys = keyCount(node);
  const data = keys === undefined ? 'data' : count(keys, 'key');
  return `Does ${formatAddress(node.address)} belong to this deployment, and may its ${data} be deleted?`;
}
