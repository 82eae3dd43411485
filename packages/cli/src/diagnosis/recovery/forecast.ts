import {
  parseMasterView,
  parseReplicaView,
  replicaExclusion,
  selectReplica,
  type ReplicaExclusion,
  type SentinelReplicaView,
} from '@switchmaster/core/internal/cli';
import { toNumber } from '../../servers/replies.ts';
import { knownSentinelCount } from '../monitoring.ts';
import { offsetOf } from '../../snapshot/replication-history.ts';
import {
  hasFlag,
  isQueryable,
  isRowOf,
  monitoringSentinels,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
  viewsOf,
} from '../../snapshot/snapshot.ts';
import { linkDownMs } from './newest-data.ts';

/** How long a sentinel may need to reconnect to a replica. It retries every second. */
const reconnectMs = 5000;

/** An automatic failover that is overdue by this long has failed. */
export const overdueMs = 10_000;

/** A replica that a sentinel lists. */
export interface ListedReplica {
  readonly node: NodeSnapshot;
  /** What the sentinel knows now. Its `INFO` may be 10 s old. */
  readonly cached: SentinelReplicaView;
  /** What the sentinel will know after its next `INFO`. */
  readonly current: SentinelReplicaView;
}

/** What one sentinel would do if it led an automatic failover. */
export interface Forecast {
  readonly selected: NodeSnapshot | undefined;
  readonly exclusions: ReadonlyMap<NodeSnapshot, ReplicaExclusion | undefined>;
}

export function listedReplicas(snapshot: Snapshot, sentinel: SentinelSnapshot): ListedReplica[] {
  return snapshot.nodes.flatMap((node) => {
    const row = sentinel.replicas.find((one) => isRowOf(one, node.address));
    if (!row) return [];
    const cached = parseReplicaView(row);
    const isReplica = isQueryable(node) && node.role === 'replica';
    const update = isReplica && {
      priority: toNumber(node.info.get('slave_priority')) ?? cached.priority,
      offset: offsetOf(node),
      linkDownMs: linkDownMs(node),
    };
    return [{ node, cached, current: { ...cached, infoAgeMs: 0, ...update } }];
  });
}

export function forecast(snapshot: Snapshot, sentinel: SentinelSnapshot): Forecast {
  const { downAfterMs, downMs = 0 } = parseMasterView(sentinel.master);
  const master = { downAfterMs, downMs };
  const waitMs = Math.max(0, msUntilDown(sentinel));
  const replicas = listedReplicas(snapshot, sentinel).map(({ node, current }) => ({
    ...current,
    linkDownMs: current.linkDownMs < 0 ? current.linkDownMs : current.linkDownMs + waitMs,
    node,
  }));
  return {
    selected: selectReplica(replicas, master)?.node,
    exclusions: new Map(replicas.map((replica) => [replica.node, replicaExclusion(replica, master)])),
  };
}

/** The time until an automatic failover starts. Negative if it is overdue, `Infinity` if no leader can be elected. */
export function msUntilFailover(snapshot: Snapshot): number {
  return canElectLeader(snapshot) ? Math.max(...monitoringSentinels(snapshot).map(msUntilDown)) : Infinity;
}

/**
 * Whether a failover has started and can succeed. Sentinels also start failovers that cannot succeed, because there are
 * too few votes or no eligible replica.
 */
export function isFailoverProgressing(snapshot: Snapshot): boolean {
  return monitoringSentinels(snapshot)
    .filter(({ master }) => hasFlag(master, 'failover_in_progress'))
    .some(
      (sentinel) =>
        !['wait_start', 'select_slave'].includes(sentinel.master.get('failover-state') ?? '') ||
        (canElectLeader(snapshot) && forecast(snapshot, sentinel).selected !== undefined),
    );
}

/** Whether a sentinel is about to connect to a replica again, after a restart, a failover or `CLIENT KILL`. */
export function isReconnecting(snapshot: Snapshot, replica: NodeSnapshot): boolean {
  const uptimeMs = 1000 * (toNumber(replica.info.get('uptime_in_seconds')) ?? Infinity);
  return viewsOf(snapshot, replica).some((row) => {
    const { isUp, infoAgeMs } = parseReplicaView(row);
    const ageOf = (field: string): number => toNumber(row.get(field)) ?? Infinity;
    if (!isUp) return Math.min(ageOf('last-ok-ping-reply'), uptimeMs) < reconnectMs;
    return infoAgeMs === Infinity && ageOf('role-reported-time') < reconnectMs;
  });
}

/** Whether ACLs or `rename-command` may keep the sentinels from reconfiguring the nodes. */
export function areNodesLocked({ nodes }: Snapshot): boolean {
  return nodes.some(
    ({ missingPermissions, renamed }) =>
      renamed.length > 0 || missingPermissions.some(({ purpose }) => purpose === 'sentinels'),
  );
}

export function canElectLeader(snapshot: Snapshot): boolean {
  const voters = monitoringSentinels(snapshot).filter(
    ({ quorumError, info, missingPermissions }) =>
      quorumError === undefined && info.get('sentinel_tilt') !== '1' && missingPermissions.length === 0,
  );
  const quorum = Math.max(0, ...voters.map(({ master }) => toNumber(master.get('quorum')) ?? 0));
  return voters.length >= Math.max(quorum, Math.floor(knownSentinelCount(snapshot) / 2) + 1);
}

function msUntilDown({ master }: SentinelSnapshot): number {
  const { downAfterMs, downMs } = parseMasterView(master);
  return downMs === undefined ? downAfterMs - (toNumber(master.get('last-ok-ping-reply')) ?? 0) : -downMs;
}
