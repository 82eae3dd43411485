import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { promotionOverdueMs } from '../sentinel-timing.ts';
import { earliestMoveAt } from './coordinated-failover.ts';
import { needsOtherSentinelUntil } from './leader-on-master-host.ts';
import { activeFailover, isPromotionSent, lacksNodeInfo, mayBeDemotedAgain } from './selectors.ts';
import type { Failover, Topology } from './topology.ts';

/*
 * When to connect to the candidate. Its promotion closes all connections, so an earlier one serves only to see it catch
 * up. A TLS handshake blocks it for milliseconds, and those of many processes would keep it from replicating.
 */

/** When to start polling the candidate; `-Infinity` if there is no reason to wait. */
export function candidatePollDueAt(t: Topology, failover: Failover): number {
  if (!t.settings.usesTls || isPromotionSent(failover) || failover.leaderLost) return -Infinity;
  // Without `INFO`, only the candidate's last offset before the promotion shows what it has.
  const isNeeded = t.roles.has(addressKey(failover.candidate)) || lacksNodeInfo(t);
  return isNeeded ? -Infinity : failover.since + promotionOverdueMs;
}

/** Whether a candidate that is not polled has acknowledged an offset that the master had after the selection. */
export function hasAcknowledgedSync(t: Topology, failover: Failover): boolean {
  const master = t.master && t.roles.get(addressKey(t.master));
  if (master?.kind !== 'master' || candidatePollDueAt(t, failover) === -Infinity) return false;
  const acknowledged = master.online?.find((one) => sameAddress(one, failover.candidate))?.offset ?? -1;
  return t.offsets.samples.some(({ askedAt, offset }) => askedAt >= failover.since && offset <= acknowledged);
}

/** The candidate, if the leader has just sent the promotion, and clients will move as soon as it is confirmed. */
export function imminentMaster(before: Topology, t: Topology, now: number): NodeAddress | undefined {
  const failover = activeFailover(t);
  if (failover?.stage !== 'waiting' || before.failover?.stage === 'waiting') return undefined;
  if (t.settings.switchOn === 'announcement' || failover.leaderLost) return undefined;
  const waits =
    mayBeDemotedAgain(t, failover) || now < Math.max(earliestMoveAt(t), needsOtherSentinelUntil(t));
  return waits ? undefined : failover.candidate;
}
