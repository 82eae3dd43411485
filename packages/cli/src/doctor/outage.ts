import { addressKey, formatAddress, sameAddress } from '@switchmaster/core';
import { countKeys, lossOnResync } from '@switchmaster/core/internal';
import { type Row, toNumber } from '../replies.ts';
import type { Precondition } from './advice.ts';
import { count } from './format.ts';
import {
  hasFlag,
  isQueryable,
  isRowOf,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
  monitoringSentinels,
} from './snapshot.ts';

/**
 * The state of the node that the sentinels report as the master:
 *
 * - `healthy`: it responds as a master. Rules check whether it accepts every write.
 * - `dead`: its host refuses connections. `unreachable`: its host is unreachable. `hung`: it accepts connections but does not
 * reply.
 * - `busy`: it runs a script. `loading`: it loads its data from disk. `full`: it has reached `maxclients`.
 * - `replica`: it responds as a replica.
 * - `unknown`: it cannot be queried from here, but may be fine.
 * - `none`: the sentinels report no master.
 */
export type MasterState =
  | 'healthy'
  | 'dead'
  | 'unreachable'
  | 'hung'
  | 'busy'
  | 'loading'
  | 'full'
  | 'replica'
  | 'unknown'
  | 'none';

export function masterState(snapshot: Snapshot): MasterState {
  const master = masterOf(snapshot);
  if (!master) return 'none';
  const { failure, info, role } = master;
  if (!failure) {
    if (info.get('loading') === '1') return 'loading';
    return role === 'replica' ? 'replica' : 'healthy';
  }
  if (failure.reason === 'busy' || failure.reason === 'full') return failure.reason;
  if (!isUnresponsive(master) || wasSeenRecently(snapshot, master)) return 'unknown';
  if (failure.reason === 'silent') return 'hung';
  return isProcessDown(master) ? 'dead' : 'unreachable';
}

/** Whether the host is up but nothing listens on the port. */
export function isProcessDown({ failure }: Pick<NodeSnapshot, 'failure'>): boolean {
  return failure?.reason === 'unreachable' && /ECONNREFUSED|ECONNRESET|EPIPE|closed/.test(failure.message);
}

/** The maximum age of a reply that counts as recent. Sentinels send `PING` every second. */
const freshMs = 2000;

/** Whether any sentinel got a reply from the node in the last two seconds. */
export function wasSeenRecently(snapshot: Snapshot, { address }: NodeSnapshot): boolean {
  const rows = monitoringSentinels(snapshot).flatMap(({ master, replicas }) => [master, ...replicas]);
  return rows.filter((row) => isRowOf(row, address)).some(isFresh);
}

function isFresh(row: Row): boolean {
  return (
    !hasFlag(row, 's_down', 'o_down', 'disconnected') &&
    (toNumber(row.get('last-ok-ping-reply')) ?? 0) < freshMs
  );
}

export function isFailingOver(snapshot: Snapshot): boolean {
  return monitoringSentinels(snapshot).some(({ master }) => hasFlag(master, 'failover_in_progress'));
}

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
  const hasReplica = masterOf(snapshot)?.replicas.some((row) => row.get('state') === 'online');
  return !hasReplica && replicasAheadOfMaster(snapshot).length > 0;
}

/** Precedes advice that lets the replicas synchronize. Empty, or a sentence with a trailing space. */
export function backupNote(snapshot: Snapshot): string {
  return replicasAheadOfMaster(snapshot).length > 0
    ? 'Follow the rule replica-link first, because a replica discards its data when it reconnects. '
    : '';
}

/** The precondition of most advice: a change during an outage may prolong it. */
export const masterIsHealthy: Precondition = (snapshot) => {
  if (isFailingOver(snapshot)) return 'Wait until the failover has finished, then run the doctor again.';
  if (isMasterOutdated(snapshot))
    return 'Change nothing while only the replicas may have the newest data. See the rule replica-link first.';
  const state = masterState(snapshot);
  if (state === 'healthy') return undefined;
  return state === 'unknown'
    ? 'Run the doctor from a host that can query the master first.'
    : 'Do not change this during the outage. Run the doctor again afterwards.';
};

/** The precondition of `REPLICAOF`, which deletes a node's data: it must be certain which node is the master. */
export const sentinelsAgree: Precondition = (snapshot) => {
  const reported = monitoringSentinels(snapshot).flatMap(({ masterAddress }) => masterAddress ?? []);
  return new Set(reported.map(addressKey)).size > 1
    ? 'Wait until all sentinels report the same master, then run the doctor again.'
    : undefined;
};

/**
 * The precondition of `SENTINEL RESET`, which removes every node that is down from the sentinel's list. If such a node
 * is an old master and restarts later, the sentinels never demote it.
 */
export function otherNodesAreUp(removed: readonly NodeSnapshot[]): Precondition {
  return (snapshot) =>
    snapshot.nodes.every((node) => removed.includes(node) || isQueryable(node))
      ? undefined
      : 'First bring back the other nodes that are down, or the sentinels would forget them too.';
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

/** What to ask before `REPLICAOF` deletes data that may exist nowhere else. */
export function deletionQuestion(node: NodeSnapshot): string {
  const keys = keyCount(node);
  const data = keys === undefined ? 'data' : count(keys, 'key');
  return `Does ${formatAddress(node.address)} belong to this deployment, and may its ${data} be deleted?`;
}
