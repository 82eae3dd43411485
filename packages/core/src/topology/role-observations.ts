import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { isSilence } from '../errors.ts';
import { learnAlias } from './identity/aliases.ts';
import { forgetFormerMaster, leadsToMaster } from './identity/host-names.ts';
import { hasAcknowledgedSync } from './polling/candidate-connections.ts';
import { masterSinceAfter } from './holds/expected-replicas.ts';
import { trackLastWrite } from './loss/last-write.ts';
import { beginOutage, endOutage } from './master/master-outage.ts';
import { recordMasterInstance } from './identity/node-identity.ts';
import { recordOffset } from './loss/offsets.ts';
import { fitnessOf } from './replicas/replica-fitness.ts';
import { detectRestart } from './loss/restart.ts';
import { isMaster } from './state/selectors.ts';
import type { NodeRole } from './replies/node-role.ts';
import type { Change, Observation, RoleReport, Topology, Unreachable } from './state/topology.ts';

type RoleObservation = Observation & { readonly type: 'role' };

/** Records a node's reply to a poll, or its failure to reply. */
export function recordRole(
  topology: Topology,
  observation: RoleObservation,
  now: number,
  emit: (change: Change) => void,
): Topology {
  const { address, role, askedAt } = observation;
  const last = topology.roles.get(addressKey(address));
  const roles = new Map(topology.roles).set(addressKey(address), mergeRole(last, observation, now));
  const offsets = recordOffset(topology, address, role, askedAt);
  const recorded = learnAlias({ ...topology, roles, offsets }, address);
  if (!isMaster(recorded, address)) return recordOtherRole(recorded, observation, last, now, emit);
  // This needs the offsets from before the reply.
  const restart = role.kind === 'unreachable' ? undefined : detectRestart(topology, address, role, now);
  const restarted = restart && { ...recorded, restart, shortage: undefined };
  return recordMasterRole(restarted ?? recorded, observation, last, now, emit);
}

/** Combines a node's reply with what its earlier replies have shown. */
function mergeRole(
  last: RoleReport | undefined,
  { address, role, peer, roundTripMs = Infinity, askedAt }: RoleObservation,
  now: number,
): RoleReport {
  const shortestMs = Math.min(roundTripMs, last?.roundTripMs ?? Infinity);
  return {
    // Routine polls have no `INFO`.
    ...(role.kind === 'master' &&
      !role.history &&
      last?.kind === 'master' &&
      last.before && { before: last.before }),
    ...(last?.wantsReplicas && { wantsReplicas: true }),
    ...role,
    address,
    peer: peer ?? last?.peer,
    roundTripMs: shortestMs === Infinity ? undefined : shortestMs,
    askedAt: askedAt ?? -Infinity,
    readAt: now,
    since: last && isSameRole(last, role) ? last.since : now,
    hasReturned: role.kind === 'master' && (last?.kind === 'unreachable' || last?.hasReturned === true),
    silentAt: role.kind === 'unreachable' && isSilence(role.error) ? now : last?.silentAt,
    lastWrite: role.kind === 'unreachable' ? last?.lastWrite : trackLastWrite(last?.lastWrite, role),
  };
}

function recordMasterRole(
  topology: Topology,
  { address, role }: RoleObservation,
  last: RoleReport | undefined,
  now: number,
  emit: (change: Change) => void,
): Topology {
  const verified = role.kind === 'master';
  if (last?.kind === 'master' && !verified) {
    emit({ type: 'ask', sentinel: undefined });
    emit({ type: 'fault' });
  }
  if (role.kind === 'unreachable') return beginOutage({ ...topology, verified }, now);
  const returnedAt = verified && last?.kind === 'unreachable' ? now : topology.returnedAt;
  const current = verified
    ? recordAcknowledgedSync(endOutage({ ...topology, returnedAt }), now, emit)
    : topology;
  const masterSince = masterSinceAfter(current, last, verified ? role.replicas : undefined, now);
  return recordMasterInstance({ ...current, verified, masterSince }, address, role, now, emit);
}

/** Records the role of a replica, a candidate or a former master. */
function recordOtherRole(
  topology: Topology,
  { address, role }: RoleObservation,
  last: RoleReport | undefined,
  now: number,
  emit: (change: Change) => void,
): Topology {
  const failover = recordCandidateSync(topology, address, role, now);
  const isPromoted = last?.kind === 'replica' && role.kind === 'master';
  // `mayBeDemotedAgain()` needs fresh reports from the other sentinels.
  if (failover !== topology.failover || isPromoted) emit({ type: 'ask', sentinel: undefined });
  const isCandidate = failover !== undefined && sameAddress(failover.candidate, address);
  const hasFailed = last?.kind === 'master' && role.kind === 'unreachable';
  // A long hold is reported once, which can be before its candidate has failed.
  if (isCandidate && hasFailed && topology.hold?.reportAt === Infinity) emit({ type: 'fault' });
  return recordFormerMaster({ ...topology, failover }, address, role, now, emit);
}

function recordAcknowledgedSync(topology: Topology, now: number, emit: (change: Change) => void): Topology {
  const { failover } = topology;
  if (failover === undefined || failover.inSyncAt !== undefined || !hasAcknowledgedSync(topology, failover))
    return topology;
  // `mayBeDemotedAgain()` needs fresh reports from the other sentinels.
  emit({ type: 'ask', sentinel: undefined });
  return { ...topology, failover: { ...failover, inSyncAt: now } };
}

function isSameRole(a: NodeRole | Unreachable, b: NodeRole | Unreachable): boolean {
  if (a.kind !== 'replica' || b.kind !== 'replica') return a.kind === b.kind;
  return a.linkUp === b.linkUp && (a.of && addressKey(a.of)) === (b.of && addressKey(b.of));
}

function recordCandidateSync(
  topology: Topology,
  address: NodeAddress,
  role: NodeRole | Unreachable,
  now: number,
): Topology['failover'] {
  const { failover } = topology;
  if (failover === undefined || !sameAddress(failover.candidate, address)) return failover;
  const master = topology.master && topology.roles.get(addressKey(topology.master));
  if (role.kind !== 'replica' || master?.kind !== 'master' || master.askedAt < failover.since)
    return failover;
  // Offsets are unknown if `ROLE` and `INFO` are denied.
  if (role.detail || master.detail || fitnessOf(topology, address, role) !== 'fit') return failover;
  return role.offset < master.offset || failover.inSyncAt !== undefined
    ? failover
    : { ...failover, inSyncAt: now };
}

/** How long an unreachable former master is still polled. */
const forgetFormerMasterAfterMs = 60_000;

function recordFormerMaster(
  topology: Topology,
  address: NodeAddress,
  role: NodeRole | Unreachable,
  now: number,
  emit: (change: Change) => void,
): Topology {
  const formerMaster = topology.formerMasters.find((one) => sameAddress(one.address, address));
  if (formerMaster === undefined || topology.master === undefined) return topology;
  if (leadsToMaster(topology, role)) return forgetFormerMaster(topology, address);
  // A node accepts no writes while it is down.
  const forMs = now - Math.max(formerMaster.since, topology.roles.get(addressKey(address))?.since ?? now);
  const isUnknown = role.kind === 'unreachable' || role.detail === 'nothing';
  if (role.kind === 'master' && !isUnknown)
    emit({ type: 'stale-master', address, master: topology.master, forMs });
  const done = role.kind === 'replica' || (isUnknown && now - formerMaster.since > forgetFormerMasterAfterMs);
  return done
    ? { ...topology, formerMasters: topology.formerMasters.filter((one) => one !== formerMaster) }
    : topology;
}
