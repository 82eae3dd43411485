import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import { majorityOf, reportedMasters, voters, type ReportedMaster } from '../master/consensus.ts';
import { fewReplicasMs } from './expected-replicas.ts';
import type { HoldReason, ReleaseReason } from '../reporting/follower.ts';
import { earlyHoldDueAt, holdDueAt } from './hold-timing.ts';
import {
  activeFailover,
  announced,
  currentPhases,
  isDemoted,
  isMaster,
  isPromotionSent,
  isReachable,
  isReportedByMajority,
  provisionalSince,
} from '../selectors.ts';
import type { Change, Failover, HoldCause, Topology } from '../topology.ts';

/*
 * Several causes for a hold can overlap, and followers see them as one hold. Each cause has an ID and a timeout that runs
 * only once, so a cause that disappears and returns cannot hold traffic forever.
 */

const promotionReasons: ReadonlySet<HoldReason> = new Set(['failover', 'announced']);

/** Holds traffic while there is a cause whose timeout has not expired, and releases it otherwise. */
export function holdOrRelease(topology: Topology, now: number, emit: (change: Change) => void): Topology {
  const { hold, master } = topology;
  if (master === undefined) return topology;
  const causes = currentHoldCauses(topology, master, now);
  const cause = causes.find(({ until }) => until > now);
  const next = { ...topology, holdCauses: [...causes, ...retainedCauses(topology, causes)] };
  if (
    topology.failover &&
    needsCandidateReports(topology, topology.failover) &&
    wasHeldFor(next, topology.failover)
  ) {
    emit({ type: 'ask', sentinel: undefined });
  }
  // This hold has no timeout, so the application needs an error that explains the wait.
  if (cause?.id === replacedId && hold?.id !== replacedId) emit({ type: 'fault' });
  const awaitsPromotion = causes.some(({ reason, until }) => until > now && promotionReasons.has(reason));
  if (cause && hold) return { ...next, hold: { ...cause, heldSince: hold.heldSince, awaitsPromotion } };
  if (cause) {
    emit({ type: 'hold', reason: cause.reason, master, candidate: topology.failover?.candidate });
    // Waiting for replicas does not begin a failover.
    const phases =
      cause.reason === 'few-replicas' ? topology.phases : { ...currentPhases(topology), heldAt: now };
    return { ...next, hold: { ...cause, heldSince: now, awaitsPromotion }, phases };
  }
  if (hold) {
    const reason = releaseReason(topology, now >= hold.until);
    emit({ type: 'release', reason, master, heldMs: now - hold.heldSince });
  }
  return { ...next, hold: undefined };
}

/** When the next hold for a failover is due; `Infinity` if there is none. */
export function nextHoldAt(topology: Topology): number {
  if (topology.hold || topology.master === undefined || topology.settings.holdTimeoutMs === undefined)
    return Infinity;
  const failover = activeFailover(topology);
  if (failover) return wasHeldFor(topology, failover) ? Infinity : holdDueAt(topology, failover);
  return topology.holdCauses.some(({ reason }) => reason === 'failover')
    ? Infinity
    : earlyHoldDueAt(topology);
}

/** The id of the hold cause for a master that the sentinels have replaced. */
export const replacedId = 'announced replaced';

/** The causes for a hold, in order of precedence. */
function currentHoldCauses(topology: Topology, master: NodeAddress, now: number): HoldCause[] {
  const { holdTimeoutMs, onMinority } = topology.settings;
  const causes: HoldCause[] = [];
  const add = (reason: HoldReason, key: string, limitMs: number, from = now): void => {
    const id = `${reason} ${key}`;
    const since = topology.holdCauses.find((one) => one.id === id)?.since ?? from;
    causes.push({ reason, id, since, until: since + limitMs });
  };
  const successor = announced(topology, now);
  if (topology.minority && onMinority === 'hold') add('minority', '', Infinity);
  if (holdTimeoutMs !== undefined) {
    if (topology.provisional?.leaderLost) {
      // Only a sentinel can confirm or undo the move, so the hold needs a timeout if none is reachable.
      const limitMs = [...topology.sentinels.values()].some(isReachable) ? Infinity : holdTimeoutMs;
      add(
        'leader-lost',
        `${addressKey(master)} ${provisionalSince(topology, topology.provisional)}`,
        limitMs,
      );
    }
    const failoverKey = dueFailoverKey(topology, now);
    if (failoverKey !== undefined) add('failover', failoverKey, holdTimeoutMs);
    if (successor && successor.configEpoch > topology.configEpoch) {
      add('announced', `${addressKey(successor.address)} ${successor.configEpoch}`, holdTimeoutMs);
    }
    if (isDemoted(topology)) add('demoted', addressKey(master), holdTimeoutMs);
    // This hold outlasts `hold.timeoutMs`, because the master would reject the writes.
    if (topology.lacksReplicas && topology.shortage)
      add('few-replicas', `${topology.shortage.since}`, fewReplicasMs, topology.shortage.since);
  }
  if (isReplaced(topology, successor)) add('announced', 'replaced', Infinity);
  return causes;
}

/** Whether a majority has replaced our master, so that writes to it would be lost. */
function isReplaced(topology: Topology, successor: ReportedMaster | undefined): boolean {
  if (topology.settings.standalone) return false;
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

function wasHeldFor(topology: Topology, failover: Failover): boolean {
  return topology.holdCauses.some(({ id }) => id === `failover ${keyOf(failover)}`);
}

/** Whether the sentinels still have to be queried about the candidate; see `mayBeDemotedAgain()`. */
function needsCandidateReports(topology: Topology, failover: Failover): boolean {
  return failover.inSyncAt === undefined && !isPromotionSent(failover) && !wasHeldFor(topology, failover);
}

/** Keeps causes that can reappear after a reconnect, so that their timeout does not start again. */
function retainedCauses(topology: Topology, causes: readonly HoldCause[]): HoldCause[] {
  return topology.holdCauses.filter(
    ({ id, reason }) => mayRecur(topology, reason) && causes.every((one) => one.id !== id),
  );
}

function mayRecur(topology: Topology, reason: HoldReason): boolean {
  if (reason === 'failover') return topology.failover !== undefined || topology.failoverStart !== undefined;
  return reason === 'announced' || (reason === 'demoted' && !topology.verified);
}

function releaseReason(topology: Topology, expired: boolean): ReleaseReason {
  if (expired) return 'deadline';
  if (topology.hold?.reason === 'minority') return 'majority';
  return topology.hold?.reason === 'failover' ? topology.cancelReason : 'confirmed';
}
