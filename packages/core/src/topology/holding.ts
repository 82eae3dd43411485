import { addressKey, type NodeAddress } from '../address.ts';
import {
  announced,
  activeFailover,
  isDemoted,
  isReachable,
  isPromotionSent,
  currentPhases,
  promotionDueAt,
  provisionalSince,
} from './selectors.ts';
import { fewReplicasMs } from './few-replicas.ts';
import type { HoldReason, ReleaseReason } from './follower.ts';
import type { Change, Failover, HoldCause, Topology } from './topology.ts';

/** Holds traffic while there is a cause, and for each cause no longer than allowed. */
export function holdOrRelease(t: Topology, now: number, emit: (change: Change) => void): Topology {
  const { hold, master } = t;
  if (master === undefined) return t;
  const causes = currentHoldCauses(t, master, now);
  const cause = causes.find(({ until }) => until > now);
  const known = { ...t, holdCauses: [...causes, ...retainedCauses(t, causes)] };
  // This is asked even while traffic is held for something else.
  if (t.failover && needsCandidateReports(t, t.failover) && wasHeldFor(known, t.failover)) {
    emit({ type: 'ask', sentinel: undefined });
  }
  if (cause && hold) return { ...known, hold: { ...cause, heldSince: hold.heldSince } };
  if (cause) {
    emit({ type: 'hold', reason: cause.reason, master, candidate: t.failover?.candidate });
    // A master that has just taken over is no new fault.
    const phases = cause.reason === 'few-replicas' ? t.phases : { ...currentPhases(t), heldAt: now };
    return { ...known, hold: { ...cause, heldSince: now }, phases };
  }
  if (hold) {
    emit({
      type: 'release',
      reason: releaseReason(t, now >= hold.until),
      master,
      heldMs: now - hold.heldSince,
    });
  }
  return { ...known, hold: undefined };
}

/** Whether the sentinels have yet to say what they think of the candidate, and there is time to ask. */
function needsCandidateReports(t: Topology, failover: Failover): boolean {
  return failover.inSyncAt === undefined && !isPromotionSent(failover) && !wasHeldFor(t, failover);
}

/** A cause that is reported again, by a sentinel or master that was briefly away, is not a new one. */
function retainedCauses(t: Topology, causes: readonly HoldCause[]): HoldCause[] {
  return t.holdCauses.filter(({ id, reason }) => mayRecur(t, reason) && causes.every((one) => one.id !== id));
}

function mayRecur(t: Topology, reason: HoldReason): boolean {
  if (reason === 'failover') return t.failover !== undefined;
  return reason === 'announced' || reason === 'few-replicas' || (reason === 'demoted' && !t.verified);
}

/** The causes for a hold, the most serious first, each with the moment when it began. */
function currentHoldCauses(t: Topology, master: NodeAddress, now: number): HoldCause[] {
  const { provisional, settings } = t;
  const failover = activeFailover(t);
  const causes: HoldCause[] = [];
  const add = (reason: HoldReason, key: string, limitMs: number, from = now): void => {
    const id = `${reason} ${key}`;
    const since = t.holdCauses.find((one) => one.id === id)?.since ?? from;
    causes.push({ reason, id, since, until: since + limitMs });
  };
  if (t.minority && settings.onMinority === 'hold') add('minority', '', Infinity);
  const { holdTimeoutMs } = settings;
  if (holdTimeoutMs === undefined) return causes;
  if (provisional?.leaderLost) {
    // With no sentinel in reach, nobody can confirm or undo the move. So the hold gets a limit.
    const isSettled = [...t.sentinels.values()].some(isReachable);
    const key = `${addressKey(master)} ${provisionalSince(t, provisional)}`;
    add('leader-lost', key, isSettled ? Infinity : holdTimeoutMs);
  }
  if (failover && now >= holdDueAt(t, failover)) add('failover', failoverKey(failover), holdTimeoutMs);
  const announcedMaster = announced(t, now);
  if (announcedMaster && announcedMaster.configEpoch > t.configEpoch) {
    add('announced', `${addressKey(announcedMaster.address)} ${announcedMaster.configEpoch}`, holdTimeoutMs);
  }
  if (isDemoted(t)) add('demoted', addressKey(master), holdTimeoutMs);
  // This hold outlasts `hold.timeoutMs`, since the master would refuse the writes.
  if (t.lacksReplicas) add('few-replicas', addressKey(master), fewReplicasMs, t.masterChange?.since);
  return causes;
}

function failoverKey({ candidate, since }: Failover): string {
  return `${addressKey(candidate)} ${since}`;
}

/**
 * When the hold for a failover begins. With a healthy master, the hold begins before the promotion by the time that the
 * candidate needed to catch up, plus `hold.leadMs`. If the candidate has not caught up, the hold begins halfway to the
 * promotion.
 */
function holdDueAt(t: Topology, failover: Failover): number {
  const { since, inSyncAt } = failover;
  const isHealthy = t.verified && currentPhases(t).downAt === undefined;
  if (!isHealthy || wasHeldFor(t, failover)) return since;
  const latest = promotionDueAt(t, failover) - t.settings.holdLeadMs;
  return Math.max(since, inSyncAt === undefined ? (since + latest) / 2 : latest - (inSyncAt - since));
}

function wasHeldFor(t: Topology, failover: Failover): boolean {
  return t.holdCauses.some(({ id }) => id === `failover ${failoverKey(failover)}`);
}

/** When the hold for the current failover is due; `Infinity` if no hold is still to begin. */
export function nextHoldAt(t: Topology): number {
  const failover = activeFailover(t);
  if (failover === undefined || t.master === undefined || t.settings.holdTimeoutMs === undefined)
    return Infinity;
  return t.hold || wasHeldFor(t, failover) ? Infinity : holdDueAt(t, failover);
}

function releaseReason(t: Topology, expired: boolean): ReleaseReason {
  if (expired) return 'deadline';
  if (t.hold?.reason === 'minority') return 'majority';
  return t.hold?.reason === 'failover' ? t.cancelReason : 'confirmed';
}
