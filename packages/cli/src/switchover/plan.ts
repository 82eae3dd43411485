import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { canRead, versionOf } from '../doctor/rules/mixed-versions.ts';
import {
  hasFlag,
  isReached,
  isRowOf,
  masterOf,
  replicasOf,
  watching,
  type NodeFacts,
  type SentinelFacts,
  type Survey,
} from '../doctor/survey.ts';
import { toNumber } from '../replies.ts';
import { canCoordinate, canLead, downAfterAt, downAfterOf, isAt } from './abilities.ts';
import { demotesAfterPause, patientMs, withHandicap } from './leftovers.ts';
import { objections } from './objections.ts';

/** What the user wants. */
export interface Wish {
  /** The replica that is to be promoted. Default: the one that Sentinel would choose. */
  readonly to: NodeAddress | undefined;
  /** How far the replica may lag before writes are paused. */
  readonly maxLagBytes: number;
  /** The leader asks the master to hand over by itself. */
  readonly coordinated: boolean;
}

/** A temporary `replica-priority`. */
export interface Preference {
  readonly address: NodeAddress;
  readonly priority: number;
  readonly before: number;
}

/** A temporary `down-after-milliseconds` of one sentinel. */
export interface Patience {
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
  readonly preferences: readonly Preference[];
  /** `undefined` where a sentinel demotes the old master in any case, should this process die. */
  readonly patience: Patience | undefined;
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
export function decide(survey: Survey, wish: Wish): Decision {
  const master = masterOf(survey);
  if (!master) return stop(['the sentinels name no master']);
  const replicas = replicasOf(survey);
  const reasons = [...objections(survey, master, wish.coordinated), ...aboutWish(survey, master, wish)];
  if (reasons.length > 0) return stop(reasons);
  const suitable = replicas.filter((replica) => problemOf(replica, survey, master, wish) === undefined);
  const candidate = suitable.find(({ address }) => isAt(address, wish.to)) ?? bestOf(suitable);
  if (!candidate) return stop(whyNone(survey, master, wish));
  const sentinels = leadersFirst(survey, candidate, wish);
  return {
    kind: 'go',
    plan: {
      name: survey.name,
      master: master.address,
      candidate: candidate.address,
      sentinels: sentinels.map(({ address }) => address),
      preferences: preferencesFor(candidate, replicas),
      patience: wish.coordinated ? undefined : patienceFor(sentinels),
      downAfterMs: downAfterOf(survey),
      coordinated: wish.coordinated,
      forgetful: [master, candidate].filter(isForgetful).map(({ address }) => address),
    },
  };
}

export function stop(reasons: readonly string[]): Stop {
  return { kind: 'stop', reasons };
}

function aboutWish(survey: Survey, master: NodeFacts, wish: Wish): string[] {
  if (!wish.to) return [];
  const to = formatAddress(wish.to);
  if (isAt(wish.to, master.address)) return [`${to} is the master already`];
  const replicas = replicasOf(survey);
  const replica = replicas.find(({ address }) => isAt(address, wish.to));
  if (replica) {
    const problem = problemOf(replica, survey, master, wish);
    return problem === undefined ? [] : [`${to} ${problem}`];
  }
  const known = replicas.map(({ address }) => formatAddress(address)).join(', ') || 'none';
  return [`${to} is no replica of ${survey.name}; its replicas: ${known}`];
}

function whyNone(survey: Survey, master: NodeFacts, wish: Wish): string[] {
  const problems = replicasOf(survey).map(
    (replica) => `${formatAddress(replica.address)} ${problemOf(replica, survey, master, wish)}`,
  );
  return problems.length > 0 ? problems : [`${survey.name} has no replica: there is nobody to promote`];
}

/** Why a replica cannot be promoted. */
function problemOf(replica: NodeFacts, survey: Survey, master: NodeFacts, wish: Wish): string | undefined {
  if (replica.trouble) return `cannot be asked: ${replica.trouble.message}`;
  if (!isAt(replica.replicates, master.address)) {
    return `replicates ${replica.replicates ? formatAddress(replica.replicates) : 'nobody'} and not the master`;
  }
  if (replica.info.get('master_link_status') !== 'up') return 'has no link to the master';
  if (priorityOf(replica) === 0) return 'has replica-priority 0: it is never promoted';
  // A replica skips commands that it does not know, and its offset still advances.
  if (!canRead(replica, master)) {
    return `runs ${versionOf(replica)} and may have dropped writes of the master, which runs ${versionOf(master)}: upgrade it and let it resynchronize in full`;
  }
  const lagBytes = offsetOf(master) - offsetOf(replica);
  if (lagBytes > wish.maxLagBytes)
    return `is ${lagBytes} bytes behind, more than --max-lag-bytes ${wish.maxLagBytes}`;
  if (!watching(survey).some((sentinel) => canLead(sentinel) && seesWell(sentinel, replica))) {
    return 'is down or disconnected in the eyes of the sentinels';
  }
  return undefined;
}

/** Chooses as Sentinel does: the lowest priority, then the highest offset. */
function bestOf(replicas: readonly NodeFacts[]): NodeFacts | undefined {
  return replicas.toSorted((a, b) => priorityOf(a) - priorityOf(b) || offsetOf(b) - offsetOf(a))[0];
}

/**
 * Sentinel chooses the lowest priority, but never 0. Rivals get a high number instead of 0, so that they can still be
 * promoted if this process dies.
 */
function preferencesFor(candidate: NodeFacts, replicas: readonly NodeFacts[]): Preference[] {
  const rivals = replicas.filter(
    (replica) =>
      replica !== candidate &&
      isReached(replica) &&
      priorityOf(replica) > 0 &&
      priorityOf(replica) <= priorityOf(candidate),
  );
  return rivals.map((rival) => {
    const before = priorityOf(rival);
    return { address: rival.address, priority: withHandicap(before), before };
  });
}

/** The second sentinel, since the first one leads. */
function patienceFor(sentinels: readonly SentinelFacts[]): Patience | undefined {
  const able = sentinels.filter(({ info }) => info.get('sentinel_tilt') !== '1');
  if (able.some((sentinel) => demotesAfterPause(downAfterAt(sentinel)))) return undefined;
  const patient = able[1] ?? able[0];
  return patient && { sentinel: patient.address, downAfterMs: patientMs, before: downAfterAt(patient) };
}

function leadersFirst(survey: Survey, candidate: NodeFacts, { coordinated }: Wish): SentinelFacts[] {
  const heard = watching(survey);
  const leads = (one: SentinelFacts): boolean =>
    canLead(one) && seesWell(one, candidate) && (!coordinated || canCoordinate(one));
  return [...heard.filter(leads), ...heard.filter((one) => !leads(one))];
}

function seesWell({ replicas }: SentinelFacts, { address }: NodeFacts): boolean {
  const row = replicas.find((one) => isRowOf(one, address));
  return row !== undefined && !hasFlag(row, 's_down', 'o_down', 'disconnected');
}

/** Sentinels read the priority in `INFO`, where only replicas show it. */
function priorityOf({ info }: NodeFacts): number {
  return toNumber(info.get('slave_priority')) ?? 100;
}

function offsetOf({ role, info }: NodeFacts): number {
  return toNumber(info.get(role === 'master' ? 'master_repl_offset' : 'slave_repl_offset')) ?? 0;
}

function isForgetful({ info }: NodeFacts): boolean {
  return info.get('config_file') === '';
}
