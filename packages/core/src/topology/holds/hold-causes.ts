import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import { reportsOfMaster } from '../master/master-outage.ts';
import { majorityOf, reportedMasters, voters, type ReportedMaster } from '../state/consensus.ts';
import {
  activeFailover,
  announced,
  isDemoted,
  isGone,
  isKnownOnlyToLeader,
  isMaster,
  isReachable,
  isReportedByMajority,
  provisionalSince,
} from '../state/selectors.ts';
import type { Failover, HoldCause, HoldKind, Topology } from '../state/topology.ts';
import { fewReplicasMs } from './expected-replicas.ts';
import { earlyHoldDueAt, holdDueAt } from './hold-timing.ts';

/*
 * A timeout never sends the queue to one of two masters. While a promotion is undecided, its hold therefore lasts as long
 * as its cause.
 */

/** The causes for a hold, in order of precedence. */
export function currentHoldCauses(topology: Topology, master: NodeAddress, now: number): HoldCause[] {
  const { provisional, shortage, returnedAt } = topology;
  const { holdTimeoutMs, onMinority } = topology.settings;
  const causes: HoldCause[] = [];
  const add = (kind: HoldKind, key: string, limitMs: number, from = now): void => {
    const id = `${kind} ${key}`;
    const since = topology.holdCauses.find((one) => one.id === id)?.since ?? from;
    causes.push({ kind, id, since, until: since + limitMs });
  };
  const successor = announced(topology, now);
  if (topology.minority && onMinority === 'hold') add('minority', '', Infinity);
  if (holdTimeoutMs !== undefined) {
    if (provisional?.leaderLost) {
      const key = `${addressKey(master)} ${provisionalSince(topology, provisional)}`;
      add('leader-lost', key, mayBeUndone(topology) ? Infinity : holdTimeoutMs);
    } else if (provisional && now >= provisional.expiresAt) add('overdue', '', Infinity);
    const failoverKey = dueFailoverKey(topology, now);
    if (failoverKey !== undefined) add('failover', failoverKey, holdTimeoutMs);
    if (successor && successor.configEpoch > topology.configEpoch)
      add('announced', `${addressKey(successor.address)} ${successor.configEpoch}`, holdTimeoutMs);
    if (awaitsAnnouncement(topology, successor)) add('promoted', '', Infinity);
    if (isDemoted(topology)) add('demoted', addressKey(master), holdTimeoutMs);
    // This hold outlasts `hold.timeoutMs`, because the master would reject the writes.
    if (topology.lacksReplicas && shortage)
      add('few-replicas', `${shortage.since}`, fewReplicasMs, shortage.since);
    if (returnedAt !== undefined) add('returned', `${returnedAt}`, holdTimeoutMs);
  }
  if (isReplaced(topology, successor)) add('replaced', '', Infinity);
  return causes;
}

/** When the next hold for a failover is due; `Infinity` if there is none. */
export function nextHoldAt(topology: Topology): number {
  const { hold, master, settings, provisional } = topology;
  if (hold || master === undefined || settings.holdTimeoutMs === undefined) return Infinity;
  const overdueAt = provisional && !provisional.leaderLost ? provisional.expiresAt : Infinity;
  return Math.min(overdueAt, nextFailoverHoldAt(topology));
}

function nextFailoverHoldAt(topology: Topology): number {
  const failover = activeFailover(topology);
  if (failover) return wasHeldFor(topology, failover) ? Infinity : holdDueAt(topology, failover);
  return topology.holdCauses.some(({ kind }) => kind === 'failover') ? Infinity : earlyHoldDueAt(topology);
}

/** Without a sentinel and without a second master, a provisional master is the only node that traffic can use. */
function mayBeUndone({ sentinels, formerMasters, roles }: Topology): boolean {
  return (
    [...sentinels.values()].some(isReachable) ||
    formerMasters.some(({ address }) => roles.get(addressKey(address))?.kind === 'master')
  );
}

/** Whether a promotion has happened that the sentinels have neither announced nor abandoned. */
function awaitsAnnouncement(topology: Topology, successor: ReportedMaster | undefined): boolean {
  if (isReplaced(topology, successor)) return false;
  if (successor && isKnownOnlyToLeader(topology, successor) && !isGone(topology, successor.address))
    return true;
  const failover = activeFailover(topology);
  if (failover?.promotedAt === undefined || isGone(topology, failover.candidate)) return false;
  // If the leader is lost, the other sentinels decide between two masters; see `expireFailover`.
  const areBothUp = [topology.master, failover.candidate].every(
    (node) => node && topology.roles.get(addressKey(node))?.kind === 'master',
  );
  return !failover.leaderLost || areBothUp;
}

/** Whether a majority has replaced our master, so that writes to it would be lost. */
function isReplaced(topology: Topology, successor: ReportedMaster | undefined): boolean {
  if (topology.settings.standalone) return false;
  // Only a sentinel that names the master again ends this. One that is lost, or no longer monitors the name, does not.
  const wasReplaced = topology.holdCauses.some(({ kind }) => kind === 'replaced');
  if (wasReplaced && reportsOfMaster(topology).length === 0) return true;
  const isOutvoted = reportedMasters(topology.sentinels).some(
    ({ address, configEpoch }) =>
      configEpoch > topology.configEpoch &&
      !isMaster(topology, address) &&
      isReportedByMajority(topology, address),
  );
  if (isOutvoted && topology.settings.holdTimeoutMs !== undefined) return true;
  if (successor === undefined || !(isOutvoted || hasMajorityWithoutEpoch(topology, successor))) return false;
  // Hold only if the new master has failed its role check. Normally the check passes, and clients move within one round
  // trip.
  const role = topology.roles.get(addressKey(successor.address));
  return (role !== undefined && role.kind !== 'master') || topology.hold !== undefined;
}

/**
 * Whether a majority reports this master, regardless of config epochs. Epochs are unusable if `SENTINEL MASTER` is
 * denied, or after the sentinels were recreated.
 */
function hasMajorityWithoutEpoch(topology: Topology, { address, supporters }: ReportedMaster): boolean {
  // Sentinels keep reporting a master that was demoted manually.
  if (topology.abandoned && sameAddress(topology.abandoned, address)) return false;
  return supporters.length >= majorityOf(voters(topology.sentinels).length);
}

function dueFailoverKey(topology: Topology, now: number): string | undefined {
  const failover = activeFailover(topology);
  if (failover)
    return wasHeldFor(topology, failover) || now >= holdDueAt(topology, failover)
      ? keyOf(failover)
      : undefined;
  const key = `start ${topology.failoverStart?.at ?? ''}`;
  return topology.hold?.id === `failover ${key}` || now >= earlyHoldDueAt(topology) ? key : undefined;
}

function keyOf({ candidate, since }: Failover): string {
  return `${addressKey(candidate)} ${since}`;
}

export function wasHeldFor(topology: Topology, failover: Failover): boolean {
  return topology.holdCauses.some(({ id }) => id === `failover ${keyOf(failover)}`);
}
