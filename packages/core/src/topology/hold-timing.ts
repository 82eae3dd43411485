import { addressKey } from '../address.ts';
import { currentPhases, minTickMs, oneWayLatencyMs, promotionDueAt } from './selectors.ts';
import type { Failover, Topology } from './topology.ts';

/*
 * When the hold for a planned failover begins: as late as possible, but early enough for the last write to reach the
 * candidate before it is promoted.
 */

/**
 * The start of the hold once the leader has selected a candidate. It precedes the promotion by `hold.leadMs` plus the
 * time that the candidate needed to catch up. Until the candidate has caught up, it is halfway to the promotion.
 */
export function holdDueAt(t: Topology, failover: Failover): number {
  const { leader, since, inSyncAt } = failover;
  if (!isMasterHealthy(t) || t.hold?.reason === 'failover') return since;
  const latest = promotionDueAt(t, failover) - t.settings.holdLeadMs;
  const catchUpMs = inSyncAt === undefined ? (latest - since) / 2 : inSyncAt - since;
  return Math.max(since, latest - Math.max(catchUpMs, replicationDelayMs(t, leader)));
}

/**
 * The start of the hold if the leader is so far away that its `+selected-slave` event would arrive too late. It is
 * then timed from `+try-failover`, at least two ticks before the promotion. `Infinity` if that is not necessary.
 */
export function earlyHoldDueAt(t: Topology): number {
  const { failoverStart } = t;
  if (failoverStart === undefined || !isMasterHealthy(t)) return Infinity;
  const marginMs = t.settings.holdLeadMs + replicationDelayMs(t, failoverStart.leader);
  const isSelectionInTime = oneWayLatencyMs(t, failoverStart.leader) + marginMs <= minTickMs;
  return isSelectionInTime ? Infinity : failoverStart.at + 2 * minTickMs - marginMs;
}

/**
 * How much longer a write may need to reach the candidate, through the master, than the leader's promotion command.
 * The bound is the master's round trip plus half of the leader's. The other half is a margin, because the measured
 * round trips are the shortest ones.
 */
function replicationDelayMs(t: Topology, leader: string): number {
  const master = t.master && t.roles.get(addressKey(t.master));
  return (master?.roundTripMs ?? 0) + 2 * oneWayLatencyMs(t, leader);
}

function isMasterHealthy(t: Topology): boolean {
  return t.verified && currentPhases(t).downAt === undefined;
}
