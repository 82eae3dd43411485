import { addressKey } from '../../address.ts';
import { unknownLeader } from '../master/unannounced-promotion.ts';
import {
  activeFailover,
  announcementTimeoutMs,
  areHoldsEnabled,
  isPromotionSent,
  promotionSeenAt,
} from '../state/selectors.ts';
import type { Failover, Provisional, Topology } from '../state/topology.ts';
import { holdCauseOf } from './start-time.ts';

/*
 * Traffic must not return to the old master while a silent server can still complete the failover. The candidate and the
 * leader both write their configuration to disk during it, and reply to nobody meanwhile. So one that has been silent
 * gets `stallTimeoutMs`. One that only refuses connections, closes them or rejects the promotion gets the shorter limits.
 */

/** An earlier result of a poll may precede the leader's `REPLICAOF NO ONE`, or be caused by it. */
const steadyMs = 500;

/** How long traffic waits for a promotion. After it, the hold `promoted` applies. */
export function promotionWaitMs(topology: Topology): number {
  const { holdTimeoutMs = 0, stallTimeoutMs } = topology.settings;
  const failover = activeFailover(topology);
  if (!failover || failover.promotedAt !== undefined) return holdTimeoutMs;
  // A hold that has expired does not begin again.
  if ((holdCauseOf(topology, failover)?.until ?? Infinity) <= topology.decidedAt) return holdTimeoutMs;
  if (failover.leaderLost) return failover.wasLeaderSilent ? stallTimeoutMs : holdTimeoutMs;
  return isCandidateSilent(topology, failover) ? candidateWaitMs(topology, failover) : holdTimeoutMs;
}

/** Once the promotion is sent, all processes connect to the candidate. It may reply only after their TLS handshakes. */
function candidateWaitMs({ settings }: Topology, failover: Failover): number {
  const { usesTls, stallTimeoutMs, tlsStallTimeoutMs = stallTimeoutMs } = settings;
  return usesTls && isPromotionSent(failover) ? tlsStallTimeoutMs : stallTimeoutMs;
}

/**
 * How long traffic waits for the sentinels to undo a promotion whose leader is lost. They need 8 to 20 s, during which a
 * leader that has saved the promotion can restart and announce it.
 */
const undoTimeoutMs = 30_000;

/** When a failover whose leader is lost is given up. */
export function announcementDueAt(topology: Topology, failover: Failover): number {
  const { leader, since, sentAt = since } = failover;
  const seenAt = promotionSeenAt(topology, failover);
  if (seenAt !== undefined && leader !== unknownLeader && areHoldsEnabled(topology))
    return seenAt + undoTimeoutMs;
  return (seenAt ?? sentAt) + announcementWaitMs(topology, failover);
}

/** How long a lost leader has for its announcement. */
export function announcementWaitMs({ settings }: Topology, claim: Failover | Provisional): number {
  const isSilent = claim.leaderLost && claim.wasLeaderSilent;
  return Math.max(announcementTimeoutMs, isSilent ? settings.stallTimeoutMs : 0);
}

/** Whether the wait for a promotion has expired, and no later poll of the candidate has ruled the promotion out. */
export function awaitsLastPoll(topology: Topology, now: number): boolean {
  const failover = activeFailover(topology);
  const cause = failover && holdCauseOf(topology, failover);
  if (!cause || !topology.hold?.awaitsPromotion || now < cause.since + promotionWaitMs(topology))
    return false;
  const expiredAt = topology.holdCauses.find(({ kind }) => kind === 'expired')?.since ?? now;
  return mayHaveMissedPromotion(topology, failover, expiredAt);
}

/**
 * Whether the leader may have sent the promotion, and no poll from `since` on has a reliable result. A candidate that has
 * been silent can reply to a poll, or close its connection, just as it runs the leader's command.
 */
export function mayHaveMissedPromotion({ roles }: Topology, failover: Failover, since: number): boolean {
  if (failover.promotedAt !== undefined || !(isPromotionSent(failover) || failover.leaderLost)) return false;
  const role = roles.get(addressKey(failover.candidate));
  if (role === undefined || role.askedAt < since) return true;
  const { askedAt, readAt, silentAt = -Infinity } = role;
  return silentAt < readAt && askedAt < silentAt + steadyMs;
}

/** False once the candidate has kept its role, or has refused connections, for {@link steadyMs}. */
function isCandidateSilent({ roles }: Topology, { candidate, since, sentAt = since }: Failover): boolean {
  const role = roles.get(addressKey(candidate));
  // After a stall, a closed connection is no refusal: the promotion closes all connections.
  if (role === undefined || (role.silentAt ?? -Infinity) >= since) return true;
  return role.askedAt < Math.max(sentAt, role.since) + steadyMs;
}
