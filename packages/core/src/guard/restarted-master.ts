/*
 * A master that restarts before the failover has only what was on its disk. Its replicas keep the newer data until
 * their full synchronization. The guard and the doctor both recognize that state here, from the nodes' `INFO`.
 */

/** The fields of a node's `INFO`. */
export type InfoFields = ReadonlyMap<string, string>;

/**
 * What a replica would lose by synchronizing with its master.
 *
 * - `proven`: the master restarted empty, or from a snapshot that precedes the replica's data.
 * - `possible`: the master restarted from a snapshot whose position is unknown, as always before Redis 7.
 * - `none`: there is no sign of a loss.
 */
export type ResyncLoss = 'proven' | 'possible' | 'none';

export function lossOnResync(master: InfoFields, replica: InfoFields): ResyncLoss {
  if (!hasRestartedSinceLinkLoss(master, replica)) return 'none';
  if (!hasKeys(master) && !hasKeys(replica)) return 'none';
  // An append-only file has no replication offset, and normally has every write.
  if (master.get('aof_enabled') === '1') return hasKeys(master) ? 'none' : 'proven';
  const aheadBy = bytesAhead(master, replica);
  if (aheadBy !== undefined) return aheadBy > 0 ? 'proven' : 'none';
  if (!hasKeys(replica)) return 'none';
  return !hasKeys(master) || master.get('rdb_last_load_keys_loaded') === '0' ? 'proven' : 'possible';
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
function bytesAhead(master: InfoFields, replica: InfoFields): number | undefined {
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
  return [...node.keys()].some((field) => /^db\d+$/.test(field));
}
