import { addressKey } from '../../address.ts';
import { minTickMs, minTimeToPromotionMs } from '../../sentinel-timing.ts';
import { activeFailover, areHoldsEnabled, oneWayLatencyMs, promotionDueAt } from '../state/selectors.ts';
import type { Failover, HoldCause, Topology } from '../state/topology.ts';

/*
 * When the hold for a planned failover begins: as late as possible, but early enough for the last write to reach the
 * candidate before it is promoted.
 */

/** When the next hold for a failover is due; `Infinity` if there is none. */
export function nextHoldAt(topology: Topology): number {
  const { hold, master, provisional } = topology;
  if (hold || master === undefined || !areHoldsEnabled(topology)) return Infinity;
  const overdueAt = provisional && !provisional.leaderLost ? provisional.expiresAt : Infinity;
  return Math.min(overdueAt, nextFailoverHoldAt(topology));
}

function nextFailoverHoldAt(topology: Topology): number {
  const failover = activeFailover(topology);
  if (failover) return wasHeldFor(topology, failover) ? Infinity : holdDueAt(topology, failover);
  return topology.holdCauses.some(({ kind }) => kind === 'failover') ? Infinity : earlyHoldDueAt(topology);
}

/** Identifies the failover whose hold has begun or is due, if there is one. */
export function dueFailoverKey(topology: Topology, now: number): string | undefined {
  const failover = activeFailover(topology);
  if (failover)
    return wasHeldFor(topology, failover) || now >= holdDueAt(topology, failover)
      ? keyOf(failover)
      : undefined;
  const key = `start ${topology.failoverStart?.earliestAt ?? ''}`;
  return topology.hold?.id === `failover ${key}` || now >= earlyHoldDueAt(topology) ? key : undefined;
}

/** A leader can send the promotion long after the selection, as after TILT mode. So the promotion has its own limit. */
function keyOf({ candidate, since, sentAt }: Failover): string {
  return `${addressKey(candidate)} ${since}${sentAt === undefined ? '' : ' sent'}`;
}

export function holdCauseOf(topology: Topology, failover: Failover): HoldCause | undefined {
  return topology.holdCauses.find(({ id }) => id === `failover ${keyOf(failover)}`);
}

export function wasHeldFor(topology: Topology, failover: Failover): boolean {
  return holdCauseOf(topology, failover) !== undefined;
}

/**
 * Returns when to start the hold after the leader sentinel has selected a candidate: before the expected promotion by
 * `hold.leadMs` plus the time that the candidate took to catch up. If the candidate has not caught up yet, the hold
 * starts halfway between the selection and the promotion.
 */
function holdDueAt(topology: Topology, failover: Failover): number {
  const { leader, since, inSyncAt } = failover;
  if (!isMasterHealthy(topology) || topology.hold?.kind === 'failover') return since;
  const latest = promotionDueAt(topology, failover) - topology.settings.holdLeadMs;
  const catchUpMs = inSyncAt === undefined ? (latest - since) / 2 : inSyncAt - since;
  return Math.max(since, latest - Math.max(catchUpMs, replicationDelayMs(topology, leader)));
}

/**
 * Returns when to start the hold if network latency would make the leader's `+selected-slave` event arrive too late.
 * The hold is then timed from `+try-failover`, which comes at least two sentinel ticks before the promotion. Returns
 * `Infinity` if the latency is low enough.
 */
function earlyHoldDueAt(topology: Topology): number {
  const { failoverStart } = topology;
  if (failoverStart === undefined || !isMasterHealthy(topology)) return Infinity;
  const marginMs = topology.settings.holdLeadMs + replicationDelayMs(topology, failoverStart.leader);
  const isSelectionInTime = oneWayLatencyMs(topology, failoverStart.leader) + marginMs <= minTickMs;
  return isSelectionInTime ? Infinity : failoverStart.earliestAt + minTimeToPromotionMs - marginMs;
}

/**
 * An upper bound for how much longer a write takes to reach the candidate (through the master) than the leader's
 * `REPLICAOF NO ONE`. The master's round trip plus half of the leader's would suffice. The full round trip is used as a
 * margin, because only the shortest round trips are measured. Confirming that write by offsets takes two more.
 */
function replicationDelayMs(topology: Topology, leader: string): number {
  const master = topology.master && topology.roles.get(addressKey(topology.master));
  const roundTrips = topology.confirmsByOffsets ? 3 : 1;
  return roundTrips * (master?.roundTripMs ?? 0) + 2 * oneWayLatencyMs(topology, leader);
}

function isMasterHealthy(topology: Topology): boolean {
  return topology.verified && topology.downAt === undefined;
}
