import { sameAddress, type NodeAddress } from '../address.ts';
import { hasSameRunId, type NodeReport } from './node-reports.ts';

/** The server that a new connection is meant for. */
export interface KnownServer {
  readonly address: NodeAddress;
  readonly kind: 'master' | 'replica';
  readonly runId?: string | undefined;
  /** Whether its name has led to another master since it last led there. */
  readonly isRetired?: boolean;
}

/**
 * Selects one of the IP addresses to which a host name has just resolved. `reports` are that name's from the last poll.
 * The known server comes first, because the name may also lead to replicas or to a stale master. It is also used if
 * the name leads to a replica instead, as an outdated record does, unless it is retired.
 */
export function selectAddress(
  resolved: readonly NodeAddress[],
  reports: readonly NodeReport[],
  known: KnownServer,
): NodeAddress {
  const isResolved = (address: NodeAddress): boolean => resolved.some((one) => sameAddress(one, address));
  const isUnknown = (address: NodeAddress): boolean =>
    !reports.some((one) => sameAddress(one.address, address));
  const usable = reports.filter(({ address, role }) => role.kind === known.kind && isResolved(address));
  if (!isResolved(known.address)) {
    const isOutdated =
      !known.isRetired && reports.some((one) => isResolved(one.address) && one.role.kind === 'replica');
    const fallback = isOutdated ? undefined : resolved[0];
    return usable[0]?.address ?? resolved.find(isUnknown) ?? fallback ?? known.address;
  }
  const hasReplied = usable.some(({ address }) => sameAddress(address, known.address));
  return (hasReplied ? undefined : usable.find((one) => hasSameRunId(one, known))?.address) ?? known.address;
}
