import { isIP } from 'node:net';
import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import {
  maxPingAgeMs,
  parseMasterView,
  parseReplicaView,
  replicaExclusion,
} from '@switchmaster/core/internal/cli';
import { list } from '../../terminal/format.ts';
import { listedTwice } from '../../snapshot/listed-twice.ts';
import { unlistedReplicaHint } from '../../diagnosis/sentinel-reset.ts';
import { countUnlistedReplicas, hasFlag, isRowOf, type SentinelSnapshot } from '../../snapshot/snapshot.ts';
import { isResponsive, isSynchronized, parseReplicaRows } from '../../servers/replica-rows.ts';
import { type Row, toAddress } from '../../servers/replies.ts';

/** A sentinel's replies to `SENTINEL MASTER` and `SENTINEL REPLICAS`. The reply to a denied command is empty. */
export type SentinelReplies = Pick<SentinelSnapshot, 'address' | 'master' | 'replicas'>;

/** Why `SENTINEL FAILOVER` could lose writes now, and whether waiting can help. */
export interface Obstacle {
  readonly action: 'wait' | 'refuse';
  readonly reason: string;
}

/** Sentinel also promotes a node that has not synchronized since the last failover, and lacks every write since then. */
export function findObstacle(sentinels: readonly SentinelReplies[]): Obstacle | undefined {
  return [
    ...sentinels.flatMap((one) => checkFailover(one, sentinels)),
    ...sentinels.flatMap(checkAddresses),
    ...sentinels.flatMap(checkSynchronization),
  ][0];
}

/** The replicas that at least one sentinel can promote. */
export function promotableReplicas(sentinels: readonly SentinelReplies[]): NodeAddress[] {
  const addresses = sentinels
    .flatMap(({ master, replicas }) => replicas.filter((row) => isPromotable(row, master)))
    .flatMap((row) => toAddress(row.get('ip'), row.get('port')) ?? []);
  return [...new Map(addresses.map((address) => [addressKey(address), address])).values()];
}

/** Checks the master's `INFO replication`, for replicas that the sentinels do not list. */
export function findObstacleAtMaster(info: Row, sentinels: readonly SentinelReplies[]): Obstacle | undefined {
  // A backup tool, such as `redis-cli --rdb`, announces no port.
  const replicas = parseReplicaRows(info).filter((row) => row.get('port') !== '0');
  if (replicas.length === 0) return wait('no replica is connected to the master');
  const behind = replicas.find((row) => !isSynchronized(row, info));
  if (behind) return wait(`${labelOf(behind)} is still synchronizing`);
  const counting = sentinels.filter(({ master }) => master.has('num-slaves'));
  const links = replicas.filter(isResponsive).length;
  if (counting.every((one) => links >= expectedLinks(one))) return undefined;
  return wait(
    `an unlisted replica is not connected to the master, and may be promotable. ${unlistedReplicaHint}`,
  );
}

/** Nothing shows that an unlisted replica is down or has priority 0, so each needs a link. */
function expectedLinks(sentinel: SentinelReplies): number {
  const linked = sentinel.replicas.filter(
    (row) => row.get('master-link-status') === 'ok' && !hasFlag(row, 's_down', 'disconnected'),
  );
  return linked.length + countUnlistedReplicas(sentinel);
}

export function wait(reason: string): Obstacle {
  return { action: 'wait', reason };
}

function checkFailover({ address, master }: SentinelReplies, all: readonly SentinelReplies[]): Obstacle[] {
  const sentinel = `sentinel ${formatAddress(address)}`;
  if (hasFlag(master, 'failover_in_progress')) return [wait(`${sentinel} is already running a failover`)];
  const isNewer = ({ master: other }: SentinelReplies): boolean =>
    Number(other.get('config-epoch')) > Number(master.get('config-epoch')) &&
    labelOf(other) !== labelOf(master);
  return all.some(isNewer) ? [wait(`${sentinel} still reports the previous master`)] : [];
}

function checkAddresses({ master, replicas }: SentinelReplies): Obstacle[] {
  return listedTwice([master, ...replicas])
    .filter((rows) => rows.some((row) => row !== master && isPromotable(row, master)))
    .map((rows) => ({
      action: 'refuse',
      reason: `the sentinels list one node as ${list(rows.map(labelOf))}, and could make it a replica of itself`,
    }));
}

function checkSynchronization({ master, replicas }: SentinelReplies): Obstacle[] {
  return replicas
    .filter((row) => isPromotable(row, master))
    .filter((row) => !isReportedAsLinked(row, replicas) || mayGetSecondAddress(row, master))
    .map((row) => wait(`the sentinels can promote ${labelOf(row)}, but have not seen it synchronize`));
}

/** A role change briefly disconnects the sentinels from a node, so only exclusions that last count. */
function isPromotable(row: Row, master: Row): boolean {
  const isGone = hasFlag(row, 'disconnected') && Number(row.get('last-ok-ping-reply')) > maxPingAgeMs;
  const isUp = !isGone && !hasFlag(row, 's_down');
  // A replica's entry has `down-after-milliseconds` too.
  const masterView = parseMasterView(master.size > 0 ? master : row);
  return !replicaExclusion({ ...parseReplicaView(row), isUp, infoAgeMs: 0 }, masterView);
}

function isReportedAsLinked(row: Row, replicas: readonly Row[]): boolean {
  if (row.get('role-reported') === 'master' || row.get('master-link-status') !== 'ok') return false;
  // The link may still lead to the previous master. Comparing with the current one would fail on its other host names.
  const upstream = toAddress(row.get('master-host'), row.get('master-port'));
  return !upstream || !replicas.some((other) => isRowOf(other, upstream) && !hasFlag(other, 's_down'));
}

/** A demoted master keeps its host name. The sentinel adds the address that it announces at the master's next `INFO`. */
function mayGetSecondAddress(row: Row, master: Row): boolean {
  const isHostName = isIP(row.get('ip') ?? '') === 0;
  return isHostName && Number(master.get('info-refresh')) > Number(row.get('role-reported-time'));
}

function labelOf(row: Row): string {
  return formatAddress({ host: row.get('ip') ?? '', port: Number(row.get('port')) });
}
