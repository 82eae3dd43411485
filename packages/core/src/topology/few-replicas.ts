import { addressKey } from '../address.ts';
import { readCandidates } from './replicas.ts';
import type { Topology } from './topology.ts';

/** How long a new master may lack replicas. It may need the old master, which is demoted after ten seconds. */
export const fewReplicasMs = 15_000;

/**
 * Whether a new master refuses writes for lack of replicas while a replica is about to connect. `INFO` tells whether
 * the master needs replicas. If `INFO` is not allowed, a refused write tells.
 */
export function refusesWrites(t: Topology, now: number): boolean {
  const { masterChange } = t;
  const role = t.master && t.roles.get(addressKey(t.master));
  if (masterChange === undefined || now >= masterChange.since + fewReplicasMs) return false;
  if (role?.kind !== 'master' || role.replicas === undefined) return false;
  const { refusedAt } = masterChange;
  const isAlone = role.replicas === 0 && (role.wantsReplicas === true || refusedAt !== undefined);
  return (isAlone || (refusedAt !== undefined && role.at < refusedAt)) && isReplicaExpected(t);
}

function isReplicaExpected(t: Topology): boolean {
  const { healthy, others } = readCandidates(t);
  const isOldMasterUp = t.formerMasters.some(
    ({ address }) => t.roles.get(addressKey(address))?.kind === 'master',
  );
  return isOldMasterUp || healthy.length + others.length > 0;
}
