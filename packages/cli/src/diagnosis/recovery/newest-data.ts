import { sameAddress } from '@switchmaster/core/internal';
import { toNumber } from '../../servers/replies.ts';
import { keyCount, offsetOf, sharesReplicationId, wasReplica } from '../../snapshot/replication-history.ts';
import {
  isLoading,
  isQueryable,
  isSameProcess,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  priorityOf,
  replicasOf,
  type Snapshot,
  viewsOf,
} from '../../snapshot/snapshot.ts';

/** Replicas report the time since their link went down in whole seconds. */
const toleranceMs = 1500;

/** The responding replicas, sorted so that the replica with the newest data comes first. */
export function replicasByRecency(snapshot: Snapshot): NodeSnapshot[] {
  const master = masterOf(snapshot);
  const upstreams = [...snapshot.nodes, ...snapshot.unmonitored].filter(
    (node) => node !== master && isQueryable(node),
  );
  // A replica of a responding node cannot have newer data than that node.
  const unmonitored = snapshot.unmonitored.filter(
    ({ replicates }) => replicates && !upstreams.some(({ address }) => sameAddress(replicates, address)),
  );
  const replicas = [...(master ? [master] : []), ...replicasOf(snapshot), ...unmonitored].filter(
    (node) => isQueryable(node) && node.role === 'replica' && !isLoading(node),
  );
  const keys = (node: NodeSnapshot): number => (replicas.some(hasLostOffset) ? (keyCount(node) ?? 0) : 0);
  const isExcluded = (node: NodeSnapshot): number => Number(priorityOf(snapshot, node) === '0');
  return replicas.toSorted(
    (a, b) => keys(b) - keys(a) || offsetOf(b) - offsetOf(a) || isExcluded(a) - isExcluded(b),
  );
}

/** A replica that restarted from its append-only file has data, but no offset that says how recent it is. */
export function hasLostOffset(node: NodeSnapshot): boolean {
  return node.role === 'replica' && offsetOf(node) <= 1 && (keyCount(node) ?? 0) > 0;
}

/** Whether promoting either node keeps the same data. */
export function hasSameData(one: NodeSnapshot, other: NodeSnapshot): boolean {
  if (one === other) return true;
  const isComparable = [one, other].every((node) => node.role === 'replica' && !hasLostOffset(node));
  return isComparable && offsetOf(one) === offsetOf(other);
}

/** A node that was already promoted by hand, if no replica has newer data. Clients may be writing to it. */
export function actingMaster(snapshot: Snapshot, newest: NodeSnapshot | undefined): NodeSnapshot | undefined {
  const [acting] = [...replicasOf(snapshot), ...snapshot.unmonitored]
    .filter((node) => isQueryable(node) && node.role === 'master')
    .filter((node) => (newest ? sharesReplicationId(node, newest) : wasReplica(node)))
    .toSorted((a, b) => offsetOf(b) - offsetOf(a));
  return acting && (!newest || offsetOf(acting) >= offsetOf(newest)) ? acting : undefined;
}

/**
 * The responding nodes that may have writes which `target` lacks, whatever their offsets are: other masters, and replicas
 * that received more after `target` was promoted.
 */
export function divergedFrom(snapshot: Snapshot, target: NodeSnapshot): NodeSnapshot[] {
  const unmonitored = snapshot.unmonitored.filter((node) => sharesReplicationId(node, target));
  const isPastPromotion = (node: NodeSnapshot): boolean =>
    !(node.replicates && sameAddress(node.replicates, target.address)) &&
    node.info.get('master_replid') === target.info.get('master_replid2') &&
    offsetOf(node) >= Number(target.info.get('second_repl_offset'));
  return [...replicasOf(snapshot), ...unmonitored]
    .filter((node) => !isSameProcess(node, target) && keyCount(node) !== 0)
    .filter((node) => node.role === 'master' || isPastPromotion(node));
}

/** The nodes that are down, and were still receiving writes after `replica` lost its link to the master. */
export function downWithNewerData(snapshot: Snapshot, replica: NodeSnapshot): NodeSnapshot[] {
  if (replica.role !== 'replica') return [];
  return snapshot.nodes
    .filter((node) => isUnresponsive(node) || (isLoading(node) && node.role === 'replica'))
    .filter((node) => minDataAgeMs(snapshot, node) + toleranceMs < replicaDataAgeMs(replica));
}

/** `master_link_down_since_seconds`, in milliseconds. It is negative after a restart, until the first sync. */
export function linkDownMs({ info }: NodeSnapshot): number {
  return 1000 * (toNumber(info.get('master_link_down_since_seconds')) ?? 0);
}

function replicaDataAgeMs(replica: NodeSnapshot): number {
  return linkDownMs(replica) < 0 ? Infinity : linkDownMs(replica);
}

/**
 * The minimum age of a node's data, according to the sentinels. The real age may be higher, because a sentinel that has
 * restarted measures from its own start.
 */
function minDataAgeMs(snapshot: Snapshot, node: NodeSnapshot): number {
  const ages = viewsOf(snapshot, node).map((row) => {
    const silentMs = toNumber(row.get('last-ok-ping-reply')) ?? 0;
    return silentMs + Math.max(0, toNumber(row.get('master-link-down-time')) ?? 0);
  });
  return ages.length === 0 ? 0 : Math.min(...ages);
}
