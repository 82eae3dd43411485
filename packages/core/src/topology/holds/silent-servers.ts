import { addressKey } from '../../address.ts';
import { activeFailover, announcementTimeoutMs, isPromotionSent } from '../state/selectors.ts';
import type { Failover, Provisional, Topology } from '../state/topology.ts';
import { holdCauseOf } from './hold-causes.ts';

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

/** How long traffic waits for an announcement after the leader is lost. */
export function announcementWaitMs({ settings }: Topology, claim: Failover | Provisional): number {
  const isSilent = claim.leaderLost && claim.wasLeaderSilent;
  return Math.max(announcementTimeoutMs, isSilent ? settings.stallTimeoutMs : 0);
}

/** False once the candidate has kept its role, or has refused connections, for {@link steadyMs}. */
function isCandidateSilent({ roles }: Topology, { candidate, since }: Failover): boolean {
  const role = roles.get(addressKey(candidate));
  // After a stall, a closed connection is no refusal: the promotion closes all connections.
  if (role === undefined || (role.silentAt ?? -Infinity) >= since) return true;
  return role.askedAt < Math.max(since, role.since) + steadyMs;
}
