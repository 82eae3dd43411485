import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { majorityOf, reportedMasters, voters, type ReportedMaster } from './consensus.ts';
import { fewReplicasMs } from './few-replicas.ts';
import type { HoldReason, ReleaseReason } from './follower.ts';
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
} from './selectors.ts';
import type { Change, Failover, HoldCause, Topology } from './topology.ts';

/*
 * Several causes for a hold can overlap, and followers see them as one hold. Each cause has an ID and a timeout that runs
 * only once, so a cause that disappears and returns cannot hold traffic forever.
 */

const promotionReasons: ReadonlySet<HoldReason> = new Set(['failover', 'announced']);

/** Holds traffic while there is a cause whose timeout has not expired, and releases it otherwise. */
export function holdOrRelease(t: Topology, now: number, emit: (change: Change) => void): Topology {
  const { hold, master } = t;
  if (master === undefined) return t;
  const causes = currentHoldCauses(t, master, now);
  const cause = causes.find(({ until }) => until > now);
  const next = { ...t, holdCauses: [...causes, ...retainedCauses(t, causes)] };
  if (t.failover && needsCandidateReports(t, t.failover) && wasHeldFor(next, t.failover)) {
    emit({ type: 'ask', sentinel: undefined });
  }
  // This hold has no timeout, so the application needs an error that explains the wait.
  if (cause?.id === replacedId && hold?.id !== replacedId) emit({ type: 'fault' });
  const awaitsPromotion = causes.some(({ reason, until }) => until > now && promotionReasons.has(reason));
  if (cause && hold) return { ...next, hold: { ...cause, heldSince: hold.heldSince, awaitsPromotion } };
  if (cause) {
    emit({ type: 'hold', reason: cause.reason, master, candidate: t.failover?.candidate });
    // Waiting for replicas does not begin a failover.
    const phases = cause.reason === 'few-replicas' ? t.phases : { ...currentPhases(t), heldAt: now };
    return { ...next, hold: { ...cause, heldSince: now, awaitsPromotion }, phases };
  }
  if (hold) {
    const reason = releaseReason(t, now >= hold.until);
    emit({ type: 'release', reason, master, heldMs: now - hold.heldSince });
  }
  return { ...next, hold: undefined };
}

/** When the next hold for a failover is due; `Infinity` if there is none. */
export function nextHoldAt(t: Topology): number {
  if (t.hold || t.master === undefined || t.settings.holdTimeoutMs === undefined) return Infinity;
  const failover = activeFailover(t);
  if (failover) return wasHeldFor(t, failover) ? Infinity : holdDueAt(t, failover);
  return t.holdCauses.some(({ reason }) => reason === 'failover') ? Infinity : earlyHoldDueAt(t);
}

/** The id of the hold cause for a master that the sentinels have replaced. */
export const replacedId = 'announced replaced';

/** The causes for a hold, in order of precedence. */
function currentHoldCauses(t: Topology, master: NodeAddress, now: number): HoldCause[] {
  const { holdTimeoutMs, onMinority } = t.settings;
  const causes: HoldCause[] = [];
  const add = (reason: HoldReason, key: string, limitMs: number, from = now): void => {
    const id = `${reason} ${key}`;
    const since = t.holdCauses.find((one) => one.id === id)?.since ?? from;
    causes.push({ reason, id, since, until: since + limitMs });
  };
  const successor = announced(t, now);
  if (t.minority && onMinority === 'hold') add('minority', '', Infinity);
  if (holdTimeoutMs !== undefined) {
    if (t.provisional?.leaderLost) {
      // Only a sentinel can confirm or undo the move, so the hold needs a timeout if none is reachable.
      const limitMs = [...t.sentinels.values()].some(isReachable) ? Infinity : holdTimeoutMs;
      add('leader-lost', `${addressKey(master)} ${provisionalSince(t, t.provisional)}`, limitMs);
    }
    const failoverKey = dueFailoverKey(t, now);
    if (failoverKey !== undefined) add('failover', failoverKey, holdTimeoutMs);
    if (successor && successor.configEpoch > t.configEpoch) {
      add('announced', `${addressKey(successor.address)} ${successor.configEpoch}`, holdTimeoutMs);
    }
    if (isDemoted(t)) add('demoted', addressKey(master), holdTimeoutMs);
    // This hold outlasts `hold.timeoutMs`, because the master would reject the writes.
    if (t.lacksReplicas && t.shortage)
      add('few-replicas', `${t.shortage.since}`, fewReplicasMs, t.shortage.since);
  }
  if (isReplaced(t, successor)) add('announced', 'replaced', Infinity);
  return causes;
}

/** Whether a majority has replaced our master, so that writes to it would be lost. */
function isReplaced(t: Topology, successor: ReportedMaster | undefined): boolean {
  if (t.settings.standalone) return false;
  const isOutvoted = reportedMasters(t.sentinels).some(
    ({ address, configEpoch }) =>
      configEpoch > t.configEpoch && !isMaster(t, address) && isReportedByMajority(t, address),
  );
  if (isOutvoted && t.settings.holdTimeoutMs !== undefined) return true;
  if (successor === undefined || !(isOutvoted || hasMajorityWithoutEpoch(t, successor))) return false;
  // Hold only if the new master has failed its role check. Normally the check passes, and clients move within one round
  // trip.
  const role = t.roles.get(addressKey(successor.address));
  return (role !== undefined && role.kind !== 'master') || t.hold !== undefined;
}

/**
 * Whether a majority reports this master, regardless of config epochs. Epochs are unusable if `SENTINEL MASTER` is
 * denied, or after the sentinels were recreated.
 */
function hasMajorityWithoutEpoch(t: Topology, { address, supporters }: ReportedMaster): boolean {
  // Sentinels keep reporting a master that was demoted manually.
  if (t.abandoned && sameAddress(t.abandoned, address)) return false;
  return supporters.length >= majorityOf(voters(t.sentinels).length);
}

function dueFailoverKey(t: Topology, now: number): string | undefined {
  const failover = activeFailover(t);
  if (failover) return wasHeldFor(t, failover) || now >= holdDueAt(t, failover) ? keyOf(failover) : undefined;
  const key = `start ${t.failoverStart?.at ?? ''}`;
  return t.hold?.id === `failover ${key}` || now >= earlyHoldDueAt(t) ? key : undefined;
}

function keyOf({ candidate, since }: Failover): string {
  return `${addressKey(candidate)} ${since}`;
}

function wasHeldFor(t: Topology, failover: Failover): boolean {
  return t.holdCauses.some(({ id }) => id === `failover ${keyOf(failover)}`);
}

/** Whether the sentinels still have to be queried about the candidate; see `mayBeDemotedAgain()`. */
function needsCandidateReports(t: Topology, failover: Failover): boolean {
  return failover.inSyncAt === undefined && !isPromotionSent(failover) && !wasHeldFor(t, failover);
}

/** Keeps causes that can reappear after a reconnect, so that their timeout does not start again. */
function retainedCauses(t: Topology, causes: readonly HoldCause[]): HoldCause[] {
  return t.holdCauses.filter(({ id, reason }) => mayRecur(t, reason) && causes.every((one) => one.id !== id));
}

function mayRecur(t: Topology, reason: HoldReason): boolean {
  if (reason === 'failover') return t.failover !== undefined || t.failoverStart !== undefined;
  return reason === 'announced' || (reason === 'demoted' && !t.verified);
}

function releaseReason(t: Topology, expired: boolean): ReleaseReason {
  if (expired) return 'deadline';
  if (t.hold?.reason === 'minority') return 'majority';
  return t.hold?.reason === 'failover' ? t.cancelReason : 'confirmed';
}
