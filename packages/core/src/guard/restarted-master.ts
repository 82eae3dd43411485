import type { ReplicationPosition } from '../topology/replies/replication.ts';

/*
 * A master that restarts before the failover has only what was on its disk. Its replicas keep the newer data until
 * their full synchronization. The guard and the doctor both recognize that state here, from the nodes' `INFO`.
 */

/** The fields of a node's `INFO`. */
export type InfoFields = ReadonlyMap<string, string>;

/** Includes the time for loading the snapshot. */
const maxUptimeSeconds = 60;

/**
 * Whether `replica` may replace a master that responds. That discards the master's writes since its restart, and those
 * of clients that stay connected until its demotion. Being behind is not enough, because Sentinel's hello messages raise
 * the offset too. So the master must also lack data, or have no writes to lose.
 *
 * @param unsavedAt A snapshot that precedes this position lacks a write that was observed before the restart.
 */
export function mayReplaceMaster(
  master: InfoFields,
  replica: InfoFields,
  unsavedAt?: ReplicationPosition,
): boolean {
  if (isTooLateToReplace(master) || lossOnResync(master, replica) !== 'proven') return false;
  return (
    startedEmpty(master) ||
    refusesWrites(master) ||
    hasOtherKeys(master, replica) ||
    lacksWrite(master, replica, unsavedAt)
  );
}

/** Once a replica has synchronized, it may have confirmed new writes. */
export function isTooLateToReplace(master: InfoFields): boolean {
  const hasReplica = [...master].some(
    ([field, value]) => /^slave\d+$/.test(field) && value.includes('state=online'),
  );
  return hasReplica || Number(master.get('uptime_in_seconds')) > maxUptimeSeconds;
}

/** Expired and deleted keys were not lost. The number of loaded keys is known only for a snapshot, since Redis 7. */
function startedEmpty(master: InfoFields): boolean {
  if (master.get('aof_enabled') === '1' || !master.has('rdb_last_load_keys_loaded'))
    return !hasKeys(master) && countOf(master, 'expired_keys') === 0 && !hasChanges(master);
  return countOf(master, 'rdb_last_load_keys_loaded') + countOf(master, 'rdb_last_load_keys_expired') === 0;
}

/** `INFO` has the first field only with `min-replicas-to-write`. */
function refusesWrites(master: InfoFields): boolean {
  return master.get('min_slaves_good_slaves') === '0' && !hasChanges(master);
}

/** Whether keys were added or deleted after the snapshot. A replica may still count those that have expired. */
function hasOtherKeys(master: InfoFields, replica: InfoFields): boolean {
  const added = countKeys(replica) - Number(master.get('rdb_last_load_keys_loaded'));
  return added < 0 || added > countOf(master, 'rdb_last_load_keys_expired');
}

function lacksWrite(master: InfoFields, replica: InfoFields, unsavedAt?: ReplicationPosition): boolean {
  if (!unsavedAt || unsavedAt.id !== replica.get('master_replid')) return false;
  return Number(master.get('second_repl_offset')) <= unsavedAt.offset;
}

/**
 * Whether a replica would lose a part of its replication stream by synchronizing. That part may contain no write.
 *
 * - `proven`: the master restarted empty, or from a snapshot that precedes the replica's offset.
 * - `possible`: the position of the master's snapshot is unknown, as before Redis 7 or after `repl-backlog-ttl`.
 * - `none`: there is no sign of a loss.
 */
export type ResyncLoss = 'proven' | 'possible' | 'none';

export function lossOnResync(master: InfoFields, replica: InfoFields): ResyncLoss {
  if (!hasRestartedSinceLinkLoss(master, replica)) return 'none';
  if (startedEmpty(master) && !hasKeys(replica)) return 'none';
  // An append-only file has no replication offset, and normally has every write.
  if (master.get('aof_enabled') === '1') return startedEmpty(master) ? 'proven' : 'none';
  const aheadBy = bytesAhead(master, replica);
  if (aheadBy !== undefined) return aheadBy > 0 ? 'proven' : 'none';
  if (!hasKeys(replica)) return 'none';
  return startedEmpty(master) ? 'proven' : 'possible';
}

/** A promoted master can be behind a replica too, but its process is older than the loss of the link. */
function hasRestartedSinceLinkLoss(master: InfoFields, replica: InfoFields): boolean {
  if (master.get('role') !== 'master' || master.get('loading') === '1') return false;
  if (replica.get('loading') === '1' || replica.get('master_replid') === master.get('master_replid'))
    return false;
  const linkDownSeconds = Number(replica.get('master_link_down_since_seconds'));
  // Both times are rounded to seconds.
  return linkDownSeconds >= 0 && linkDownSeconds + 1 >= Number(master.get('uptime_in_seconds'));
}

/**
 * How far the replica is beyond the point at which the master began its own replication history, by loading a snapshot
 * or by a promotion. `undefined` if that point is not in the replica's history.
 */
export function bytesAhead(master: InfoFields, replica: InfoFields): number | undefined {
  const id = master.get('master_replid2');
  const firstOwnByte = Number(master.get('second_repl_offset'));
  const isShared =
    id === replica.get('master_replid') ||
    (id === replica.get('master_replid2') && firstOwnByte <= Number(replica.get('second_repl_offset')));
  return isShared && firstOwnByte > 0
    ? Number(replica.get('slave_repl_offset')) - (firstOwnByte - 1)
    : undefined;
}

export function hasKeys(node: InfoFields): boolean {
  return countKeys(node) > 0;
}

/** The number of keys in all databases. */
export function countKeys(node: InfoFields): number {
  const databases = [...node].filter(([field]) => /^db\d+$/.test(field));
  return databases.reduce((sum, [, value]) => sum + Number(/keys=(\d+)/.exec(value)?.[1] ?? 0), 0);
}

const countOf = (node: InfoFields, field: string): number => Number(node.get(field) ?? 0);
const hasChanges = (node: InfoFields): boolean => countOf(node, 'rdb_changes_since_last_save') > 0;
