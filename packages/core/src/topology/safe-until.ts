import { addressKey } from '../address.ts';
import { minTickMs, oneWayLatencyMs, promotionDueAt } from './selectors.ts';
import type { Topology } from './topology.ts';

/** A margin for the error in the measured sentinel tick, and for replicating the last write. */
const marginMs = 3;

/**
 * Returns the earliest time at which the pending promotion can happen. Replies that were read from the master before
 * then are safe to deliver. Returns `Infinity` if traffic is not held for a promotion, and `-Infinity` if the promotion
 * may already have happened.
 */
export function safeUntil(t: Topology): number {
  const { hold, failover } = t;
  if (!hold?.awaitsPromotion) return Infinity;
  if (failover?.selectedAt === undefined) return -Infinity;
  const dueAt = promotionDueAt(t, failover);
  // If the leader's tick interval is unknown, `dueAt` is only the time at which this process read the event. Assume the
  // shortest tick instead.
  return (
    (dueAt === failover.since ? failover.selectedAt + minTickMs : dueAt) -
    marginMs -
    replicationLagMs(t, failover.leader)
  );
}

/**
 * If the leader sentinel is farther away than the master, a write can be acknowledged to this process before it reaches
 * a replica in the leader's zone.
 */
function replicationLagMs(t: Topology, leader: string): number {
  const master = t.master && t.roles.get(addressKey(t.master));
  return Math.max(0, oneWayLatencyMs(t, leader) - (master?.roundTripMs ?? 0) / 2);
}
