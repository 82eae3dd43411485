import { addressKey } from '../address.ts';
import { placesToRead } from './replicas.ts';
import type { Topology } from './topology.ts';

/** How long a new master may lack replicas. It may need the old master, which is demoted after ten seconds. */
export const fewReplicasMs = 15_000;

/**
 * Whether a new master refuses writes for lack of replicas while a replica is about to connect. `INFO` tells whether
 * the master needs replicas. If `INFO` is not allowed, a refused write tells.
 */
export function refusesWrites(t: Topology, now: number): boolean {
  const { succession } = t;
  const role = t.master && t.roles.get(addressKey(t.master));
  if (succession === undefined || now >= succession.since + fewReplicasMs) return false;
  if (role?.kind !== 'master' || role.replicas === undefined) return false;
  const { refusedAt } = succession;
  const isAlone = role.replicas === 0 && (role.wantsReplicas === true || refusedAt !== undefined);
  return (isAlone || (refusedAt !== undefined && role.at < refusedAt)) && isOneOnItsWay(t);
}

function isOneOnItsWay(t: Topology): boolean {
  const { healthy, others } = placesToRead(t);
  const isOldMasterUp = t.retired.some(({ address }) => t.roles.get(addressKey(address))?.kind === 'master');
  return isOldMasterUp || healthy.length + others.length > 0;
}
