import { addressKey, type NodeAddress } from '../../address.ts';
import { reportingSentinels } from '../state/consensus.ts';
import { isReportedDown, replicasOf } from '../replicas/replicas.ts';
import { isMaster, lacksNodeInfo } from '../state/selectors.ts';
import type { ReplicaShortage, RoleReport, Topology } from '../state/topology.ts';

/*
 * A replica that is up may never connect, for example if its password is wrong. It is expected only after a recent
 * promotion or restart, or while it synchronizes.
 */

/** The only available replica may be the old master, which Sentinel demotes after 10 s. */
export const fewReplicasMs = 15_000;

/** Whether there is evidence that the master is about to get another replica. */
export function isReplicaExpected(topology: Topology, shortage: ReplicaShortage, now: number): boolean {
  if (!isReplicaMissing(topology, shortage)) return false;
  // An unknown number takes one poll to find out.
  const isSynchronizing =
    !lacksNodeInfo(topology) && (shortage.connectedReplicas ?? Infinity) > shortage.replicas;
  const masterSince = topology.masterSince ?? reportedMasterSince(topology);
  return isSynchronizing || isOldMasterUp(topology) || now < masterSince + fewReplicasMs;
}

/** Whether a node is up that is not a replica of the master. */
export function isReplicaMissing(topology: Topology, { replicas }: ReplicaShortage): boolean {
  const up = replicasOf(topology).filter((one) => isUp(topology, one, !isReportedDown(topology, one)));
  return up.length > replicas || isOldMasterUp(topology);
}

/** The value of {@link Topology.masterSince} after a reply of the master. `last` is its previous reply. */
export function masterSinceAfter(
  { masterSince, restart }: Topology,
  last: RoleReport | undefined,
  replicas: number | undefined,
  now: number,
): number | undefined {
  if (last?.kind === 'unreachable' || restart?.since === now) return now;
  const hasLostReplica = last?.kind === 'master' && (replicas ?? Infinity) < (last.replicas ?? 0);
  return masterSince ?? (hasLostReplica ? -Infinity : undefined);
}

/** When the master started or was promoted, for a process that has seen neither. */
function reportedMasterSince({ sentinels, masterInstance }: Topology): number {
  const switchedAt = reportingSentinels(sentinels).map(([, { leading, askedAt, masterAgeMs = Infinity }]) =>
    leading ? askedAt : askedAt - masterAgeMs,
  );
  return Math.max(masterInstance?.startedBy ?? -Infinity, ...switchedAt);
}

/** Until the sentinels have switched, they do not list the old master as a replica. */
function isOldMasterUp(topology: Topology): boolean {
  return (
    topology.formerMasters.some(({ address }) => isUp(topology, address, false)) ||
    reportingSentinels(topology.sentinels).some(
      ([, { master, isMasterDown }]) =>
        master && !isMaster(topology, master) && isUp(topology, master, !isMasterDown),
    )
  );
}

/** A node's own reply overrides the sentinels. */
function isUp(topology: Topology, address: NodeAddress, isReportedUp: boolean): boolean {
  const role = topology.roles.get(addressKey(address));
  return role ? role.kind !== 'unreachable' : isReportedUp;
}
