import { sameAddress } from '../address.ts';
import { hasOtherRunId, hasSameRunId, sameRoute, type NodeReport, type Target } from './node-reports.ts';

/** The master in use. */
export interface Master extends Target {
  /** `false` if it is known only from a replica. */
  readonly isConfigured: boolean;
  /** Whether its endpoint has led to another master since it last led there. */
  readonly isRetired: boolean;
}

/**
 * Selects among the addresses to which a name has just resolved, given their last reports. The known server comes first,
 * because the name may also lead to replicas or to a stale master.
 */
export function selectRoute(
  targets: readonly Target[],
  reports: readonly NodeReport[],
  known: Target,
  kind: 'master' | 'replica',
): Target | undefined {
  const listed = targets.filter(({ isListed }) => isListed);
  const usable = reports.filter((one) => one.role.kind === kind && listed.some((to) => sameRoute(to, one)));
  const isKnown = ({ address }: Target): boolean => sameAddress(address, known.address);
  const same = usable.find(isKnown) ?? usable.find((one) => hasSameRunId(one, known));
  return same ?? listed.find(isKnown) ?? usable[0];
}

/** The reports of the master's configured address, or of those whose replicas name it. If none does any more, all count. */
export function endpointReports(reports: readonly NodeReport[], master: Master): NodeReport[] {
  const nodes = master.isConfigured ? [master] : reports.filter((one) => isReplicaOf(one, master));
  return reports.filter((one) => nodes.length === 0 || nodes.some(({ node }) => sameAddress(node, one.node)));
}

/** A master without a configured address is also retired once its endpoint leads to it, because that can move on. */
export function isRetired(reports: readonly NodeReport[], master: Master): boolean {
  const listed = endpointReports(reports, master).filter(({ isListed }) => isListed);
  if (listed.some((one) => sameRoute(one, master))) return false;
  if (listed.some(({ role }) => role.kind === 'master')) return true;
  if (listed.some((one) => isReplicaOf(one, master))) return false;
  // A replica may know a configured master by a private address.
  return master.isRetired || (!master.isConfigured && listed.some(({ role }) => role.kind === 'replica'));
}

/** Whether another process has the master's address, and neither the endpoint nor a connected replica leads to it. */
export function isStranger(server: Target, master: Master, reports: readonly NodeReport[]): boolean {
  // A poll can have begun while the name still led to the former process.
  const leadsThere = (one: NodeReport): boolean =>
    (sameRoute(one, master) && hasOtherRunId(one, master)) ||
    hasSameRunId(one, server) ||
    (isReplicaOf(one, master) && one.role.kind === 'replica' && one.role.linkUp);
  const isNew = sameRoute(server, master) && hasOtherRunId(server, master);
  return isNew && !reports.some((one) => one.isListed && leadsThere(one));
}

function isReplicaOf({ role }: NodeReport, { address }: Master): boolean {
  return role.kind === 'replica' && role.of !== undefined && sameAddress(role.of, address);
}
