import { addressKey, type NodeAddress } from '../address.ts';
import { readCandidates } from './replicas.ts';
import type { Topology } from './topology.ts';

/**
 * How long to wait for replicas to connect to a new master. The only available replica may be the old master, which
 * Sentinel demotes after 10 s.
 */
export const fewReplicasMs = 15_000;

/**
 * Whether a new master rejects writes because of `min-replicas-to-write`, while a replica is expected to connect. The
 * setting is detected with `INFO` or, if that is denied, from a `NOREPLICAS` error.
 */
export function refusesWrites(t: Topology, now: number): boolean {
  const { masterChange } = t;
  const role = t.master && t.roles.get(addressKey(t.master));
  if (masterChange === undefined || now >= masterChange.since + fewReplicasMs) return false;
  if (role?.kind !== 'master' || role.replicas === undefined) return false;
  const { refusedAt } = masterChange;
  const needsReplica = role.replicas === 0 && (role.wantsReplicas === true || refusedAt !== undefined);
  return (needsReplica || (refusedAt !== undefined && role.at < refusedAt)) && isReplicaExpected(t);
}

/** The master, if traffic is held only because it rejects writes. */
export function readOnlyMaster({ master, verified, hold }: Topology): NodeAddress | undefined {
  return verified && hold?.reason === 'few-replicas' && !hold.awaitsPromotion ? master : undefined;
}

function isReplicaExpected(t: Topology): boolean {
  const { healthy, others } = readCandidates(t);
  const isOldMasterUp = t.formerMasters.some(
    ({ address }) => t.roles.get(addressKey(address))?.kind === 'master',
  );
  return isOldMasterUp || healthy.length + others.length > 0;
}
