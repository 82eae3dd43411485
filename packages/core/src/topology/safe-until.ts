import { addressKey } from '../address.ts';
import { minTickMs, oneWayLatencyMs, promotionDueAt } from './selectors.ts';
import type { Topology } from './topology.ts';

/** For the error of the measured tick, and the replication of the last write. */
const marginMs = 3;

/**
 * Replies of the master that were read before this moment precede the promotion for which traffic is held. `Infinity` if
 * traffic is not held for a promotion, `-Infinity` if the promotion may have happened at any time.
 */
export function safeUntil(t: Topology): number {
  const { hold, failover } = t;
  if (hold?.reason !== 'failover' && hold?.reason !== 'announced') return Infinity;
  if (failover?.selectedAt === undefined) return -Infinity;
  const dueAt = promotionDueAt(t, failover);
  // Without the leader's tick, `dueAt` is only the moment when this process read the event.
  return (
    (dueAt === failover.since ? failover.selectedAt + minTickMs : dueAt) -
    marginMs -
    replicationLagMs(t, failover.leader)
  );
}

/** If the leader is farther away than the master, a write can be acknowledged here before it reaches that zone. */
function replicationLagMs(t: Topology, leader: string): number {
  const master = t.master && t.roles.get(addressKey(t.master));
  return Math.max(0, oneWayLatencyMs(t, leader) - (master?.roundTripMs ?? 0) / 2);
}
