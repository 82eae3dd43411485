import { formatAddress, type NodeAddress } from '@switchmaster/core';
import {
  compareReplicas,
  parseMasterView,
  parseReplicaView,
  replicaExclusion,
  type ReplicaRank,
} from '@switchmaster/core/internal/cli';
import { canRead, versionOf } from '../../diagnosis/rules/mixed-versions.ts';
import {
  isQueryable,
  isRowOf,
  masterOf,
  replicasOf,
  monitoringSentinels,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { hasMasterReplicationId, isChained, isListedBy } from '../../snapshot/upstream.ts';
import { currentDownAfter } from '../../temporary-settings/down-after.ts';
import { toNumber } from '../../servers/replies.ts';
import { canLead, minDownAfter, isSameAddress } from './capabilities.ts';
import { demotesAfterPause, temporaryDownAfterMs, deprioritize } from '../../temporary-settings/encoding.ts';
import { preflightBlockers } from './preflight.ts';
import { secondAddressProblem } from '../../diagnosis/second-address.ts';

export interface SwitchoverOptions {
  /** The replica to promote. Default: the one that Sentinel would choose. */
  readonly to: NodeAddress | undefined;
  /** The maximum replication lag of the replica before writes are paused. */
  readonly maxLagBytes: number;
}

/** A temporary `replica-priority`. */
export interface PriorityOverride {
  readonly address: NodeAddress;
  readonly priority: number;
  readonly before: number;
}

/** A temporary `down-after-milliseconds` of one sentinel. */
export interface DownAfterOverride {
  readonly sentinel: NodeAddress;
  readonly downAfterMs: number;
  readonly before: number;
}

/** What a switchover will do. `--dry-run --json` prints it. */
export interface Plan {
  readonly name: string;
  readonly master: NodeAddress;
  readonly candidate: NodeAddress;
  /** The address under which the candidate replicates the master, if it is not `master`. */
  readonly masterAlias?: NodeAddress | undefined;
  /** The reachable sentinels. The first leads the failover, and another takes over if the first fails. */
  readonly sentinels: readonly NodeAddress[];
  /** The temporary priorities of the other replicas, which make Sentinel select the candidate. */
  readonly preferences: readonly PriorityOverride[];
  /**
   * A temporary `down-after-milliseconds` for one sentinel. It is needed if, with the current settings, no sentinel
   * would demote the old master should this process crash. See `demotesAfterPause()`.
   */
  readonly downAfterOverride: DownAfterOverride | undefined;
  /** The shortest `down-after-milliseconds` of the sentinels. */
  readonly downAfterMs: number;
  /** Nodes without a config file, which lose their new role when they restart. */
  readonly withoutConfigFile: readonly NodeAddress[];
}

/** A refusal, because the switchover would not be safe. */
export interface Stop {
  readonly kind: 'stop';
  readonly reasons: readonly string[];
  /** Set if `--force` overrides the refusal. */
  readonly isForceable?: true;
}

export type Decision = { readonly kind: 'go'; readonly plan: Plan } | Stop;

/** Decides whether a switchover is safe, and plans it. */
export function decide(snapshot: Snapshot, options: SwitchoverOptions): Decision {
  const master = masterOf(snapshot);
  if (!master) return stop(['no sentinel reports a master']);
  const replicas = replicasOf(snapshot);
  const reasons = [...preflightBlockers(snapshot, master), ...checkTarget(snapshot, master, options)];
  if (reasons.length > 0) return stop(reasons);
  const suitable = replicas.filter((replica) => problemOf(replica, snapshot, master, options) === undefined);
  const candidate = suitable.find(({ address }) => isSameAddress(address, options.to)) ?? bestOf(suitable);
  if (!candidate) return stop(noCandidateReasons(snapshot, master, options));
  const sentinels = leadersFirst(snapshot, master, candidate);
  return {
    kind: 'go',
    plan: {
      name: snapshot.name,
      master: master.address,
      candidate: candidate.address,
      masterAlias: isSameAddress(candidate.replicates, master.address) ? undefined : candidate.replicates,
      sentinels: sentinels.map(({ address }) => address),
      preferences: priorityOverrides(candidate, replicas),
      downAfterOverride: downAfterOverride(sentinels),
      downAfterMs: minDownAfter(snapshot),
      withoutConfigFile: [master, candidate].filter(lacksConfigFile).map(({ address }) => address),
    },
  };
}

export function stop(reasons: readonly string[]): Stop {
  return { kind: 'stop', reasons };
}

function checkTarget(snapshot: Snapshot, master: NodeSnapshot, options: SwitchoverOptions): string[] {
  if (!options.to) return [];
  const to = formatAddress(options.to);
  if (isSameAddress(options.to, master.address)) return [`${to} is already the master`];
  const replicas = replicasOf(snapshot);
  const replica = replicas.find(({ address }) => isSameAddress(address, options.to));
  if (replica) {
    const problem = problemOf(replica, snapshot, master, options);
    return problem === undefined ? [] : [`${to} ${problem}`];
  }
  const known = replicas.map(({ address }) => formatAddress(address)).join(', ') || 'none';
  return [`${to} is not a replica of ${snapshot.name}; its replicas are: ${known}`];
}

function noCandidateReasons(snapshot: Snapshot, master: NodeSnapshot, options: SwitchoverOptions): string[] {
  const problems = replicasOf(snapshot).map(
    (replica) => `${formatAddress(replica.address)} ${problemOf(replica, snapshot, master, options)}`,
  );
  return problems.length > 0 ? problems : [`${snapshot.name} has no replica to promote`];
}

/** Why a replica cannot be promoted. */
function problemOf(
  replica: NodeSnapshot,
  snapshot: Snapshot,
  master: NodeSnapshot,
  options: SwitchoverOptions,
): string | undefined {
  if (replica.failure) return `cannot be queried: ${replica.failure.message}`;
  if (replica.replicates && replica.info.get('master_link_status') !== 'up')
    return 'is disconnected from the master';
  if (!replicatesMaster(replica, snapshot, master)) {
    return `replicates ${replica.replicates ? formatAddress(replica.replicates) : 'no server'} instead of the master`;
  }
  if (priorityOf(replica) === 0) return 'has replica-priority 0, so Sentinel never promotes it';
  // A replica skips commands that it does not know, and its offset still advances.
  if (!canRead(replica, master)) {
    return `runs ${versionOf(replica)} and may have dropped writes of the master, which runs ${versionOf(master)}: upgrade it and let it resynchronize in full`;
  }
  const lagBytes = offsetOf(master) - offsetOf(replica);
  if (lagBytes > options.maxLagBytes)
    return `is ${lagBytes} bytes behind, more than --max-lag-bytes ${options.maxLagBytes}`;
  if (!monitoringSentinels(snapshot).some((sentinel) => canLead(sentinel) && canPromote(sentinel, replica))) {
    return 'is not eligible for promotion according to the sentinels; see SENTINEL REPLICAS';
  }
  const views = snapshot.sentinels.map(({ replicas }) => replicas);
  return secondAddressProblem(views, replica.address);
}

/** A replica may know the master by a host name, while the sentinels report its IP address. */
function replicatesMaster(replica: NodeSnapshot, snapshot: Snapshot, master: NodeSnapshot): boolean {
  if (isSameAddress(replica.replicates, master.address)) return true;
  if (!replica.replicates || isChained(snapshot, replica)) return false;
  return hasMasterReplicationId(snapshot, replica) && isListedBy(master, replica);
}

function bestOf(replicas: readonly NodeSnapshot[]): NodeSnapshot | undefined {
  return replicas.toSorted((a, b) => compareReplicas(rankOf(a), rankOf(b)))[0];
}

function rankOf(replica: NodeSnapshot): ReplicaRank {
  return {
    priority: priorityOf(replica),
    offset: offsetOf(replica),
    runId: replica.info.get('run_id') ?? '',
  };
}

/**
 * Makes Sentinel select the candidate. Sentinel prefers the replica with the lowest `replica-priority`, and never
 * promotes one with priority 0. The other replicas get a high value instead of 0, so that they can still be promoted if
 * this process dies.
 */
function priorityOverrides(candidate: NodeSnapshot, replicas: readonly NodeSnapshot[]): PriorityOverride[] {
  const competitors = replicas.filter(
    (replica) =>
      replica !== candidate &&
      isQueryable(replica) &&
      priorityOf(replica) > 0 &&
      priorityOf(replica) <= priorityOf(candidate),
  );
  return competitors.map((replica) => {
    const before = priorityOf(replica);
    return { address: replica.address, priority: deprioritize(before), before };
  });
}

/**
 * Picks the sentinel that gets a temporary `down-after-milliseconds`, if one is needed. The second sentinel is
 * preferred, because the first one leads the failover and may crash during it.
 */
function downAfterOverride(sentinels: readonly SentinelSnapshot[]): DownAfterOverride | undefined {
  const usable = sentinels.filter(({ info }) => info.get('sentinel_tilt') !== '1');
  if (usable.some((sentinel) => demotesAfterPause(currentDownAfter(sentinel.master)))) return undefined;
  const chosen = usable[1] ?? usable[0];
  return (
    chosen && {
      sentinel: chosen.address,
      downAfterMs: temporaryDownAfterMs,
      before: currentDownAfter(chosen.master),
    }
  );
}

/**
 * Prefers a leader on a third host. On the candidate's host, it cannot be told to abort if that host goes silent. On the
 * master's host, it makes clients pause for longer, because it may be stopped with the master.
 */
function leadersFirst(snapshot: Snapshot, master: NodeSnapshot, candidate: NodeSnapshot): SentinelSnapshot[] {
  const rank = (one: SentinelSnapshot): number => {
    if (sharesHost(one, master)) return 2;
    return sharesHost(one, candidate) ? 1 : 0;
  };
  const sentinels = monitoringSentinels(snapshot).toSorted((a, b) => rank(a) - rank(b));
  const leads = (one: SentinelSnapshot): boolean => canLead(one) && canPromote(one, candidate);
  return [...sentinels.filter(leads), ...sentinels.filter((one) => !leads(one))];
}

function sharesHost({ announced, address }: SentinelSnapshot, node: NodeSnapshot): boolean {
  return [announced, address].some((one) => one?.host === node.address.host);
}

function canPromote({ master, replicas }: SentinelSnapshot, { address }: NodeSnapshot): boolean {
  const row = replicas.find((one) => isRowOf(one, address));
  return row !== undefined && !replicaExclusion(parseReplicaView(row), parseMasterView(master));
}

/** Read from `INFO`, as Sentinel does. Only replicas report it. */
function priorityOf({ info }: NodeSnapshot): number {
  return toNumber(info.get('slave_priority')) ?? 100;
}

function offsetOf({ role, info }: NodeSnapshot): number {
  return toNumber(info.get(role === 'master' ? 'master_repl_offset' : 'slave_repl_offset')) ?? 0;
}

function lacksConfigFile({ info }: NodeSnapshot): boolean {
  return info.get('config_file') === '';
}
