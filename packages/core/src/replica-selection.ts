/*
 * Predicts which replica a sentinel promotes. Follows `sentinelSelectSlave()` and `compareSlavesForPromotion()` of
 * https://github.com/redis/redis/blob/7.0/src/sentinel.c. Each sentinel decides from its own view, so the inputs are
 * its replies to `SENTINEL MASTER` and `SENTINEL REPLICAS`. The latter omits replicas with `replica-announced no`.
 */

/** A master, as one sentinel sees it. */
export interface SentinelMasterView {
  readonly downAfterMs: number;
  /**
   * Time since the sentinel marked the master as down (`+sdown`), or `undefined` if it has not. Valkey 9 resets it to 0
   * on `SENTINEL FAILOVER`, so pass 0 to predict a forced failover.
   */
  readonly downMs: number | undefined;
}

/** What Sentinel sorts eligible replicas by. */
export interface ReplicaRank {
  readonly priority: number;
  readonly offset: number;
  readonly runId: string;
}

/** A replica, as one sentinel sees it. */
export interface SentinelReplicaView extends ReplicaRank {
  /** Connected, not marked as down, and replied to `PING` within 5 s. */
  readonly isUp: boolean;
  /** The age of the `INFO` reply that the other fields come from. */
  readonly infoAgeMs: number;
  /** How long the replica's link to its master has been down. Negative if it has never been up since a restart. */
  readonly linkDownMs: number;
}

/**
 * Why a sentinel does not promote a replica. `stale-info` may be temporary: it makes `SENTINEL FAILOVER` fail if no other
 * replica is eligible, but a sentinel requests `INFO` again between the start of a failover and its choice.
 */
export type ReplicaExclusion = 'down' | 'priority-zero' | 'stale-info' | 'link-down-too-long';

type Fields = Pick<ReadonlyMap<string, string>, 'get'>;

/** Sentinel does not promote a replica that has not replied to `PING` for this long. */
export const maxPingAgeMs = 5000;
const maxInfoAgeMs = { masterUp: 30_000, masterDown: 5000 };

/** The replica that the sentinel would promote now. `undefined` means that it fails with `NOGOODSLAVE`. */
export function selectReplica<T extends SentinelReplicaView>(
  replicas: readonly T[],
  master: SentinelMasterView,
): T | undefined {
  return replicas.filter((replica) => !replicaExclusion(replica, master)).toSorted(compareReplicas)[0];
}

/** Why the sentinel would skip a replica, or `undefined` if the replica is eligible. */
export function replicaExclusion(
  { isUp, priority, infoAgeMs, linkDownMs }: Omit<SentinelReplicaView, 'offset' | 'runId'>,
  { downAfterMs, downMs }: SentinelMasterView,
): ReplicaExclusion | undefined {
  if (!isUp) return 'down';
  if (priority === 0) return 'priority-zero';
  if (infoAgeMs > maxInfoAgeMs[downMs === undefined ? 'masterUp' : 'masterDown']) return 'stale-info';
  // Once the master is marked as down, both sides grow at the same rate: waiting does not lift this exclusion.
  return linkDownMs > 10 * downAfterMs + (downMs ?? 0) ? 'link-down-too-long' : undefined;
}

/** Sorts the preferred replica first: lowest priority, then highest offset, then lowest run ID. */
export function compareReplicas(a: ReplicaRank, b: ReplicaRank): number {
  return a.priority - b.priority || b.offset - a.offset || compareRunIds(a.runId, b.runId);
}

function compareRunIds(a: string, b: string): number {
  if (a === b) return 0;
  return b === '' || (a !== '' && a < b) ? -1 : 1;
}

/** Reads the reply to `SENTINEL MASTER`. */
export function parseMasterView(row: Fields): SentinelMasterView {
  return {
    downAfterMs: numberIn(row, 'down-after-milliseconds'),
    downMs: flagsIn(row).includes('s_down') ? numberIn(row, 's-down-time') : undefined,
  };
}

/** Reads one entry of the reply to `SENTINEL REPLICAS`. */
export function parseReplicaView(row: Fields): SentinelReplicaView {
  const isDown = flagsIn(row).some((flag) => ['s_down', 'o_down', 'disconnected'].includes(flag));
  return {
    isUp: !isDown && numberIn(row, 'last-ok-ping-reply') <= maxPingAgeMs,
    priority: numberIn(row, 'slave-priority'),
    offset: numberIn(row, 'slave-repl-offset'),
    runId: row.get('runid') ?? '',
    // Before the first INFO reply, the age is reported as 0 and the run ID is empty.
    infoAgeMs: row.get('runid') === '' ? Infinity : numberIn(row, 'info-refresh'),
    linkDownMs: numberIn(row, 'master-link-down-time'),
  };
}

function flagsIn(row: Fields): string[] {
  return (row.get('flags') ?? '').split(',');
}

function numberIn(row: Fields, field: string): number {
  return Number(row.get(field)) || 0;
}
