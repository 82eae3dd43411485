import { addressKey } from '../../address.ts';
import { minTickMs } from '../../sentinel-timing.ts';
import { oneWayLatencyMs, promotionDueAt } from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';

/*
 * The old master keeps acknowledging writes after a replica has been promoted, and those writes are lost. No event marks
 * that moment in time, but the leader promotes one tick after it has selected the candidate. The bound that follows
 * from this may be too early, which only delays a reply, and must never be too late.
 */

/** A margin for the error in the measured sentinel tick, and for replicating the last write. */
const marginMs = 3;

/**
 * Returns the earliest time at which the pending promotion can happen. Replies that were read from the master before
 * then are safe to deliver. Returns `Infinity` if traffic is not held for a promotion, and `-Infinity` if the promotion
 * may already have happened.
 */
export function safeUntil(topology: Topology): number {
  const { hold, failover } = topology;
  if (!hold?.awaitsPromotion) return Infinity;
  if (failover?.selectedAt === undefined) return -Infinity;
  const dueAt = promotionDueAt(topology, failover);
  // Without the leader's tick interval, `dueAt` is only the time at which this process read the event.
  const isTickUnknown = dueAt === failover.since;
  const earliestPromotion = isTickUnknown ? failover.selectedAt + minTickMs : dueAt;
  return earliestPromotion - marginMs - extraLeaderLatencyMs(topology, failover.leader);
}

/**
 * If the leader sentinel is farther away than the master, a write can be acknowledged to this process before it reaches
 * a replica in the leader's zone.
 */
function extraLeaderLatencyMs(topology: Topology, leader: string): number {
  const master = topology.master && topology.roles.get(addressKey(topology.master));
  return Math.max(0, oneWayLatencyMs(topology, leader) - (master?.roundTripMs ?? 0) / 2);
}
