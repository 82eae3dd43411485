import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import { promotionOverdueMs } from '../../sentinel-timing.ts';
import { mayMoveEarly } from '../master/early-move.ts';
import { activeFailover, isPromotionSent, lacksNodeInfo } from '../state/selectors.ts';
import type { Failover, Topology } from '../state/topology.ts';

/*
 * When to connect to the candidate. Its promotion closes all connections, so an earlier one serves only to see it catch
 * up. A TLS handshake blocks it for milliseconds, and those of many processes would keep it from replicating. Only
 * confirmation by offsets connects earlier, because it cannot do without.
 */

/** When to start polling the candidate; `-Infinity` if there is no reason to wait. */
export function candidatePollDueAt(topology: Topology, failover: Failover): number {
  if (!topology.settings.usesTls || isPromotionSent(failover) || failover.leaderLost) return -Infinity;
  // Without `INFO`, only the candidate's last offset before the promotion shows what it has.
  const isNeeded = topology.roles.has(addressKey(failover.candidate)) || lacksNodeInfo(topology);
  return isNeeded ? -Infinity : failover.since + promotionOverdueMs;
}

/** Whether a candidate that is not polled has acknowledged an offset that the master had after the selection. */
export function hasAcknowledgedSync(topology: Topology, failover: Failover): boolean {
  const master = topology.master && topology.roles.get(addressKey(topology.master));
  if (master?.kind !== 'master' || candidatePollDueAt(topology, failover) === -Infinity) return false;
  const acknowledged = master.online?.find((one) => sameAddress(one, failover.candidate))?.offset ?? -1;
  return topology.offsets.samples.some(
    ({ askedAt, offset }) => askedAt >= failover.since && offset <= acknowledged,
  );
}

/** The candidate, if the leader has just sent the promotion, and clients will move as soon as it is confirmed. */
export function imminentMaster(before: Topology, topology: Topology, now: number): NodeAddress | undefined {
  const failover = activeFailover(topology);
  if (failover?.stage !== 'waiting' || before.failover?.stage === 'waiting') return undefined;
  return mayMoveEarly(topology, failover, now) ? failover.candidate : undefined;
}
