import type { ReleaseReason } from '../state/follower.ts';
import { isPromotionSent } from '../state/selectors.ts';
import type { Change, Hold, HoldCause, HoldKind, Topology } from '../state/topology.ts';
import { currentHoldCauses, holdRules } from './kinds.ts';
import { wasHeldFor } from './start-time.ts';

/*
 * Several causes for a hold can overlap, and followers see them as one hold. Each cause has an ID and a timeout that runs
 * only once, so a cause that disappears and returns cannot hold traffic forever.
 */

type Emit = (change: Change) => void;

/** Holds traffic while there is a cause whose timeout has not expired, and releases it otherwise. */
export function holdOrRelease(topology: Topology, now: number, emit: Emit): Topology {
  const { hold, master } = topology;
  if (master === undefined) return topology;
  const causes = currentHoldCauses(topology, master, now);
  const active = causes.filter(({ until }) => until > now);
  const next = { ...topology, holdCauses: [...causes, ...retainedCauses(topology, causes)] };
  if (needsCandidateReports(topology, next)) emit({ type: 'ask', sentinel: undefined });
  const [cause] = active;
  if (cause === undefined) {
    if (hold)
      emit({
        type: 'release',
        reason: releaseReason(topology, hold, causes, now),
        master,
        heldMs: now - hold.heldSince,
      });
    return { ...next, hold: undefined };
  }
  const awaitsPromotion = active.some(({ kind }) => holdRules[kind].awaitsPromotion);
  const reportAt = reportLongHold(topology, cause, now, emit);
  const rule = holdRules[cause.kind];
  const { heldSince, followsFailover } = hold ?? {
    heldSince: now,
    followsFailover: rule.followsFailover === true,
  };
  if (!hold) emit({ type: 'hold', reason: rule.reason, master, candidate: topology.failover?.candidate });
  return { ...next, hold: { ...cause, heldSince, followsFailover, reportAt, awaitsPromotion } };
}

/** Reports a hold once, when it outlasts `hold.timeoutMs`. Returns {@link Hold.reportAt}. */
function reportLongHold({ hold, settings }: Topology, { kind }: HoldCause, now: number, emit: Emit): number {
  const reportAt = hold?.reportAt ?? now + (settings.holdTimeoutMs ?? (kind === 'replaced' ? 0 : Infinity));
  if (now < reportAt) return reportAt;
  emit({ type: 'fault' });
  return Infinity;
}

/** Whether the hold begins before the sentinels were queried about the candidate; see `mayBeDemotedAgain()`. */
function needsCandidateReports(before: Topology, after: Topology): boolean {
  const { failover } = before;
  if (failover === undefined || failover.inSyncAt !== undefined || isPromotionSent(failover)) return false;
  return wasHeldFor(after, failover) && !wasHeldFor(before, failover);
}

/** Keeps causes that can reappear after a reconnect, so that their timeout does not start again. */
function retainedCauses(topology: Topology, causes: readonly HoldCause[]): HoldCause[] {
  return topology.holdCauses.filter(
    ({ id, kind }) => mayRecur(topology, kind) && causes.every((one) => one.id !== id),
  );
}

function mayRecur(topology: Topology, kind: HoldKind): boolean {
  if (kind === 'failover') return topology.failover !== undefined || topology.failoverStart !== undefined;
  return kind === 'announced' || (kind === 'demoted' && !topology.verified);
}

function releaseReason(
  { cancelReason, failover }: Topology,
  { id, kind, until }: Hold,
  causes: readonly HoldCause[],
  now: number,
): ReleaseReason {
  // The limit for a promotion becomes shorter when a silent server replies, so it can expire before `until`.
  if (now >= until || (kind === 'failover' && causes.some((one) => one.id === id))) return 'deadline';
  if (kind === 'expired') return failover ? 'deadline' : cancelReason;
  if (kind === 'minority') return 'majority';
  return kind === 'failover' || kind === 'promoted' ? cancelReason : 'confirmed';
}
