import { addressKey, sameAddress } from '../address.ts';
import { watchedReplicas } from './discovery.ts';
import { announcementTimeoutMs, currentPhases } from './selectors.ts';
import type { Failover, RoleReport, Topology } from './topology.ts';

/*
 * Only the leader publishes the events of a failover. If this process cannot reach it, writes would go to the old master
 * until the announcement, and be lost. A replica's own role is then enough to hold traffic, but never to move it.
 */

/** The `leader` of a failover that only the candidate's role has revealed. */
const unknownLeader = '';

/**
 * Treats a watched replica that reports the role `master` as the candidate of a failover whose leader is unreachable.
 * Traffic is then held until the announcement. It does not move earlier, because an operator may have promoted the node.
 */
export function detectPromotion(t: Topology, now: number): Topology {
  if (t.master === undefined) return t;
  if (t.failover)
    return isFalseAlarm(t, t.failover) ? { ...t, failover: undefined, cancelReason: 'confirmed' } : t;
  const promoted = watchedReplicas(t, now)
    .flatMap((replica) => t.roles.get(addressKey(replica)) ?? [])
    .find((role) => now < role.since + announcementTimeoutMs && mayBePromoted(t, role));
  if (promoted === undefined) return t;
  const { address, since } = promoted;
  const failover: Failover = {
    leader: unknownLeader,
    leaderLost: true,
    candidate: address,
    stage: 'waiting',
    since,
    selectedAt: undefined,
    inSyncAt: undefined,
    promotingSince: since,
  };
  return { ...t, failover, phases: { ...currentPhases(t), promotedAt: since } };
}

function isFalseAlarm(t: Topology, { leader, candidate }: Failover): boolean {
  const role = t.roles.get(addressKey(candidate));
  return leader === unknownLeader && role?.kind === 'master' && !mayBePromoted(t, role);
}

/** Sentinels also list a former master as a replica, before they demote it. */
function mayBePromoted(t: Topology, role: RoleReport): boolean {
  if (role.kind !== 'master' || role.detail === 'nothing') return false;
  if (t.formerMasters.some(({ address }) => sameAddress(address, role.address))) return false;
  if (role.history === undefined) return true;
  // Every promotion leaves a second replication ID. The master's second ID is that of its predecessor.
  const master = t.master && t.roles.get(addressKey(t.master));
  const predecessor = master?.kind === 'master' ? master.before?.id : undefined;
  return role.before !== undefined && predecessor !== role.history.id && predecessor !== role.before.id;
}
