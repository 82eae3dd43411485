import { isIP } from 'node:net';
import { pauseOf } from '../temporary-settings/pause/state.ts';
import { isOnline, isReplicating } from '../servers/replica-rows.ts';
import { type Row, toNumber } from '../servers/replies.ts';
import { list, plural } from '../terminal/format.ts';
import { isFailingOver, masterState } from '../snapshot/master-state.ts';
import { unlistedReplicaHint } from './sentinel-reset.ts';
import {
  addressesOf,
  countUnlistedReplicas,
  isDown,
  isQueryable,
  isRowOf,
  masterOf,
  monitoringSentinels,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
} from '../snapshot/snapshot.ts';
import { hasMasterReplicationId, isChained } from '../snapshot/upstream.ts';

/** Something that a rule needs for its check. Returns a phrase that says what is missing, or `undefined`. */
export type Evidence = (snapshot: Snapshot) => string | undefined;

/** Tests for the content where possible, because a command can also be renamed, or unknown to an old server. */
const nodeReplies: Readonly<Record<NodeQuery, (node: NodeSnapshot) => boolean>> = {
  ROLE: ({ role }) => role !== undefined,
  INFO: ({ info }) => info.size > 0,
  'CONFIG GET': ({ config }) => config.size > 0,
  'CLIENT LIST': ({ clientUsers }) => clientUsers.length > 0,
  'COMMAND INFO': ({ deniedCommands }) => !deniedCommands.includes('COMMAND'),
  'ACL GETUSER': ({ allowsAnonymous }) => allowsAnonymous !== undefined,
  'ACL DRYRUN': ({ deniedCommands, info }) =>
    !deniedCommands.includes('ACL DRYRUN') && Number.parseInt(info.get('redis_version') ?? '7', 10) >= 7,
};

type NodeQuery =
  | 'ROLE'
  | 'INFO'
  | 'CONFIG GET'
  | 'CLIENT LIST'
  | 'COMMAND INFO'
  | 'ACL GETUSER'
  | 'ACL DRYRUN';
type SentinelQuery = 'INFO' | `SENTINEL ${'MASTER' | 'REPLICAS' | 'SENTINELS' | 'CKQUORUM'}`;

function evidence(missing: string, isPresent: (snapshot: Snapshot) => boolean): Evidence {
  return (snapshot) => (isPresent(snapshot) ? undefined : missing);
}

function hasResult(node: NodeSnapshot | undefined, query: NodeQuery): boolean {
  return node !== undefined && isQueryable(node) && nodeReplies[query](node);
}

export function fromSentinel(query: SentinelQuery): Evidence {
  return evidence(`${query} failed on every sentinel`, ({ sentinels }) =>
    sentinels.some((one) => isQueryable(one) && !one.deniedCommands.includes(query)),
  );
}

export function fromNode(query: NodeQuery): Evidence {
  return evidence(`${query} failed on every node`, ({ nodes }) =>
    nodes.some((node) => hasResult(node, query)),
  );
}

export function fromMaster(query: NodeQuery): Evidence {
  return evidence(`${query} failed on the master`, (snapshot) => hasResult(masterOf(snapshot), query));
}

export function fromReplica(query: NodeQuery): Evidence {
  return evidence(`no replica could be queried with ${query}`, (snapshot) =>
    replicasOf(snapshot).some((node) => hasResult(node, query)),
  );
}

export const queryableNode: Evidence = evidence('no node could be queried', ({ nodes }) =>
  nodes.some(isQueryable),
);

/** A node that can be queried and has no certificate does not use TLS. */
export const nodeCertificate: Evidence = evidence("no node's certificate could be read", ({ nodes }) =>
  nodes.some((node) => isQueryable(node) || node.certificate !== undefined),
);

export const workingMaster: Evidence = evidence(
  'the master is not known to work',
  (snapshot) => masterState(snapshot) === 'healthy',
);

export const noFailover: Evidence = evidence(
  'a failover is in progress',
  (snapshot) => !isFailingOver(snapshot),
);

export const noPause: Evidence = evidence('the sentinels are paused', (snapshot) => !pauseOf(snapshot));

export const listedReplica: Evidence = evidence(
  'the sentinels report no replica',
  (snapshot) => replicasOf(snapshot).length > 0,
);

export const onlineReplica: Evidence = evidence('the master lists no replica as online', (snapshot) =>
  (masterOf(snapshot)?.replicas ?? []).some(isOnline),
);

/** `INFO` shows that `min-replicas-to-write` is set, but not its value. It is taken as met only if no replica is missing. */
export const replicaMinimum: Evidence = (snapshot) => {
  const master = masterOf(snapshot);
  const inSync = toNumber(master?.info.get('min_slaves_good_slaves'));
  if (inSync === undefined || master?.config.has('min-replicas-to-write')) return undefined;
  const counted = monitoringSentinels(snapshot).map((one) => toNumber(one.master.get('num-slaves')) ?? 0);
  const known = Math.max(replicasOf(snapshot).length, ...counted);
  return inSync < known
    ? `the master has ${inSync} of ${known} replicas in sync, and its min-replicas-to-write cannot be read`
    : undefined;
};

/** Operators stop a node once `replica-link` passes, so the state of one replica is not enough. */
export const everyLink: Evidence = (snapshot) => {
  const running = replicasOf(snapshot).filter((node) => !isDown(snapshot, node));
  if (running.length === 0) return 'no replica is known to be running';
  const chained = running.filter((node) => isChained(snapshot, node));
  if (chained.length > 0)
    return `${list(addressesOf(chained))} ${plural(chained, 'replicates', 'replicate')} another replica instead of the master`;
  const unknown = running.filter((node) => !isLinkedToMaster(snapshot, node));
  if (unknown.length > 0) return `the replication link of ${list(addressesOf(unknown))} is unknown`;
  const unlisted = Math.min(...monitoringSentinels(snapshot).map(countUnlistedReplicas));
  const isMissing = unlisted > 0 && replicatingRows(snapshot).length < running.length + unlisted;
  return isMissing
    ? `a replica that the sentinels do not list may be disconnected. ${unlistedReplicaHint}`
    : undefined;
};

/** A replica reports its link up to a second before the master's row shows it as synchronized. */
function isLinkedToMaster(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (node.info.get('master_link_status') === 'up' && hasMasterReplicationId(snapshot, node)) return true;
  return replicatingRows(snapshot).some((row) => isRowOf(row, node.address));
}

function replicatingRows(snapshot: Snapshot): Row[] {
  const master = masterOf(snapshot);
  return master?.replicas.filter((row) => isReplicating(row, master.info)) ?? [];
}

/** A master that is monitored by its host name gets a second address unless it announces that name. */
export const announcedHost: Evidence = (snapshot) => {
  const isHostName = isIP(masterOf(snapshot)?.address.host ?? '') === 0;
  return isHostName ? fromMaster('CONFIG GET')(snapshot) : undefined;
};
