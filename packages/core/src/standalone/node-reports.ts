import { formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { asSwitchmasterError, SwitchmasterError, toSentence } from '../errors.ts';
import type { Replica } from '../topology/replies/sentinel-messages.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import type { Unreachable } from '../topology/state/topology.ts';

/** The role that a node reported, or the error of the query. */
export interface NodeReport {
  readonly address: NodeAddress;
  readonly role: NodeRole | Unreachable;
}

/**
 * Selects the master. The current one is kept while it reports the role `master`. Otherwise the master with the
 * highest offset wins. If no node is a master, the result is the node that a replica replicates from.
 */
export function selectMaster(
  reports: readonly NodeReport[],
  current: NodeAddress | undefined,
): NodeAddress | undefined {
  const masters = reports.flatMap(({ address, role }) =>
    role.kind === 'master' ? [{ address, offset: role.offset }] : [],
  );
  const kept = masters.find(({ address }) => current && sameAddress(address, current));
  const [highest] = masters.sort((a, b) => b.offset - a.offset);
  const followed = reports.map(({ role }) => (role.kind === 'replica' && role.linkUp ? role.of : undefined));
  return (kept ?? highest)?.address ?? followed.find((master) => master !== undefined);
}

/** The replica that names this address as its master, unless the address was queried itself. */
export function knownOnlyFrom(reports: readonly NodeReport[], master: NodeAddress): NodeAddress | undefined {
  if (reports.some(({ address }) => sameAddress(address, master))) return undefined;
  return reports.find(({ role }) => role.kind === 'replica' && role.of && sameAddress(role.of, master))
    ?.address;
}

/** Whether the node at this address reported the role `master`. */
export function claimsMaster(reports: readonly NodeReport[], master: NodeAddress): boolean {
  return reports.some(({ address, role }) => role.kind === 'master' && sameAddress(address, master));
}

export function listReplicas(reports: readonly NodeReport[]): Replica[] {
  const replicas = reports.flatMap(({ address, role }) =>
    role.kind === 'replica' ? [{ address, role }] : [],
  );
  const highest = Math.max(0, ...replicas.map(({ role }) => role.offset));
  return replicas.map(({ address, role: { linkUp, offset } }) => ({
    ...address,
    healthy: linkUp,
    masterLinkDownMs: 0,
    offset,
    lagBytes: highest - offset,
    // `ROLE` does not include the priority. This is the server default.
    priority: 100,
  }));
}

const configErrorCodes: ReadonlySet<string> = new Set(['INVALID_OPTION', 'AUTH_REFUSED', 'PROTOCOL_ERROR']);

/** The error that explains why there is no master. Configuration errors take precedence over transient ones. */
export function noMasterError(reports: readonly NodeReport[]): SwitchmasterError {
  const errors = reports.flatMap(({ role }) =>
    role.kind === 'unreachable' ? [asSwitchmasterError(role.error, 'MASTER_UNREACHABLE')] : [],
  );
  const configError = errors.find(({ code }) => configErrorCodes.has(code));
  if (configError) return configError;
  const replicas = reports.filter(({ role }) => role.kind === 'replica');
  if (replicas.length > 0) {
    const addresses = replicas.map(({ address }) => formatAddress(address)).join(', ');
    const message = `None of the nodes is a master: ${addresses} ${replicas.length > 1 ? 'are replicas' : 'is a replica'}.`;
    return new SwitchmasterError(
      'ROLE_MISMATCH',
      [message, ...errors.map((one) => toSentence(one.message))].join(' '),
    );
  }
  const [only, ...others] = errors;
  if (only && others.length === 0) return only;
  const message = `No node replied. ${errors.map((one) => toSentence(one.message)).join(' ')}`;
  return new SwitchmasterError('MASTER_UNREACHABLE', message, { cause: only });
}
