import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { canRead, versionOf } from '../doctor/rules/mixed-versions.ts';
import {
  hasFlag,
  isQueryable,
  isRowOf,
  masterOf,
  replicasOf,
  monitoringSentinels,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
} from '../doctor/snapshot.ts';
import { toNumber } from '../replies.ts';
import { canCoordinate, canLead, downAfterAt, minDownAfter, isSameAddress } from './capabilities.ts';
import { demotesAfterPause, temporaryDownAfterMs, deprioritize } from './temporary-settings.ts';
import { preflightBlockers } from './preflight.ts';

/** What the user wants. */
export interface SwitchoverOptions {
  /** The replica that is to be promoted. Default: the one that Sentinel would choose. */
  readonly to: NodeAddress | undefined;
  /** How far the replica may lag before writes are paused. */
  readonly maxLagBytes: number;
  /** The leader asks the master to hand over by itself. */
  readonly coordinated: boolean;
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

export interface Plan {
  readonly name: string;
  readonly master: NodeAddress;
  readonly candidate: NodeAddress;
  /** The sentinels that answer. The first one is to lead, the next one stands by. */
  readonly sentinels: readonly NodeAddress[];
  readonly preferences: readonly PriorityOverride[];
  /** `undefined` where a sentinel demotes the old master in any case, should this process die. */
  readonly patience: DownAfterOverride | undefined;
  /** The shortest `down-after-milliseconds` of the sentinels. */
  readonly downAfterMs: number;
  readonly coordinated: boolean;
  /** Nodes without a configuration file, which forget their role at a restart. */
  readonly forgetful: readonly NodeAddress[];
}

/** The switchover is not safe. */
export interface Stop {
  readonly kind: 'stop';
  readonly reasons: readonly string[];
  /** Whether `--force` would go on. */
  readonly isForceable?: true;
}

export type Decision = { readonly kind: 'go'; readonly plan: Plan } | Stop;

/** Decides from what a doctor knows whether a switchover is safe, and how it is done. */
export function decide(snapshot: Snapshot, options: SwitchoverOptions): Decision {
  const master = masterOf(snapshot);
  if (!master) return stop(['the sentinels name no master']);
  const replicas = replicasOf(snapshot);
  const reasons = [
    ...preflightBlockers(snapshot, master, options.coordinated),
    ...checkTarget(snapshot, master, options),
  ];
  if (reasons.length > 0) return stop(reasons);
  const suitable = replicas.filter((replica) => problemOf(replica, snapshot, master, options) === undefined);
  const candidate = suitable.find(({ address }) => isSameAddress(address, options.to)) ?? bestOf(suitable);
  if (!candidate) return stop(noCandidateReasons(snapshot, master, options));
  const sentinels = leadersFirst(snapshot, candidate, options);
  return {
    kind: 'go',
    plan: {
      name: snapshot.name,
      master: master.address,
      candidate: candidate.address,
      sentinels: sentinels.map(({ address }) => address),
      preferences: priorityOverrides(candidate, replicas),
      patience: options.coordinated ? undefined : downAfterOverride(sentinels),
      downAfterMs: minDownAfter(snapshot),
      coordinated: options.coordinated,
      forgetful: [master, candidate].filter(lacksConfigFile).map(({ address }) => address),
    },
  };
}

export function stop(reasons: readonly string[]): Stop {
  return { kind: 'stop', reasons };
}

function checkTarget(snapshot: Snapshot, master: NodeSnapshot, options: SwitchoverOptions): string[] {
  if (!options.to) return [];
  const to = formatAddress(options.to);
  if (isSameAddress(options.to, master.address)) return [`${to} is the master already`];
  const replicas = replicasOf(snapshot);
  const replica = replicas.find(({ address }) => isSameAddress(address, options.to));
  if (replica) {
    const problem = problemOf(replica, snapshot, master, options);
    return problem === undefined ? [] : [`${to} ${problem}`];
  }
  const known = replicas.map(({ address }) => formatAddress(address)).join(', ') || 'none';
  return [`${to} is no replica of ${snapshot.name}; its replicas: ${known}`];
}

function noCandidateReasons(snapshot: Snapshot, master: NodeSnapshot, options: SwitchoverOptions): string[] {
  const problems = replicasOf(snapshot).map(
    (replica) => `${formatAddress(replica.address)} ${problemOf(replica, snapshot, master, options)}`,
  );
  return problems.length > 0 ? problems : [`${snapshot.name} has no replica: there is nobody to promote`];
}

/** Why a replica cannot be promoted. */
function problemOf(
  replica: NodeSnapshot,
  snapshot: Snapshot,
  master: NodeSnapshot,
  options: SwitchoverOptions,
): string | undefined {
  if (replica.failure) return `cannot be asked: ${replica.failure.message}`;
  if (!isSameAddress(replica.replicates, master.address)) {
    return `replicates ${replica.replicates ? formatAddress(replica.replicates) : 'nobody'} and not the master`;
  }
  if (replica.info.get('master_link_status') !== 'up') return 'has no link to the master';
  if (priorityOf(replica) === 0) return 'has replica-priority 0: it is never promoted';
  // A replica skips commands that it does not know, and its offset still advances.
  if (!canRead(replica, master)) {
    return `runs ${versionOf(replica)} and may have dropped writes of the master, which runs ${versionOf(master)}: upgrade it and let it resynchronize in full`;
  }
  const lagBytes = offsetOf(master) - offsetOf(replica);
  if (lagBytes > options.maxLagBytes)
    return `is ${lagBytes} bytes behind, more than --max-lag-bytes ${options.maxLagBytes}`;
  if (
    !monitoringSentinels(snapshot).some((sentinel) => canLead(sentinel) && seesAsHealthy(sentinel, replica))
  ) {
    return 'is down or disconnected in the eyes of the sentinels';
  }
  return undefined;
}

/** Chooses as Sentinel does: the lowest priority, then the highest offset. */
function bestOf(replicas: readonly NodeSnapshot[]): NodeSnapshot | undefined {
  return replicas.toSorted((a, b) => priorityOf(a) - priorityOf(b) || offsetOf(b) - offsetOf(a))[0];
}

/**
 * Sentinel chooses the lowest priority, but never 0. Rivals get a high number instead of 0, so that they can still be
 * promoted if this process dies.
 */
function priorityOverrides(candidate: NodeSnapshot, replicas: readonly NodeSnapshot[]): PriorityOverride[] {
  const rivals = replicas.filter(
    (replica) =>
      replica !== candidate &&
      isQueryable(replica) &&
      priorityOf(replica) > 0 &&
      priorityOf(replica) <= priorityOf(candidate),
  );
  return rivals.map((rival) => {
    const before = priorityOf(rival);
    return { address: rival.address, priority: deprioritize(before), before };
  });
}

/** The second sentinel, since the first one leads. */
function downAfterOverride(sentinels: readonly SentinelSnapshot[]): DownAfterOverride | undefined {
  const able = sentinels.filter(({ info }) => info.get('sentinel_tilt') !== '1');
  if (able.some((sentinel) => demotesAfterPause(downAfterAt(sentinel)))) return undefined;
  const patient = able[1] ?? able[0];
  return (
    patient && { sentinel: patient.address, downAfterMs: temporaryDownAfterMs, before: downAfterAt(patient) }
  );
}

function leadersFirst(
  snapshot: Snapshot,
  candidate: NodeSnapshot,
  { coordinated }: SwitchoverOptions,
): SentinelSnapshot[] {
  const heard = monitoringSentinels(snapshot);
  const leads = (one: SentinelSnapshot): boolean =>
    canLead(one) && seesAsHealthy(one, candidate) && (!coordinated || canCoordinate(one));
  return [...heard.filter(leads), ...heard.filter((one) => !leads(one))];
}

function seesAsHealthy({ replicas }: SentinelSnapshot, { address }: NodeSnapshot): boolean {
  const row = replicas.find((one) => isRowOf(one, address));
  return row !== undefined && !hasFlag(row, 's_down', 'o_down', 'disconnected');
}

/** Sentinels read the priority in `INFO`, where only replicas show it. */
function priorityOf({ info }: NodeSnapshot): number {
  return toNumber(info.get('slave_priority')) ?? 100;
}

function offsetOf({ role, info }: NodeSnapshot): number {
  return toNumber(info.get(role === 'master' ? 'master_repl_offset' : 'slave_repl_offset')) ?? 0;
}

function lacksConfigFile({ info }: NodeSnapshot): boolean {
  return info.get('config_file') === '';
}
