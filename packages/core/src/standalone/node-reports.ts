import { addressKey, formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { asSwitchmasterError, SwitchmasterError, toSentence } from '../errors.ts';
import type { Replica } from '../topology/replies/sentinel-messages.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import type { Unreachable } from '../topology/state/topology.ts';

/** A node, and one address at which it is reached. */
export interface Route {
  /** What identifies the node: its configured address, or the one that a replica has named. */
  readonly node: NodeAddress;
  /** An IP address to which a configured host name has resolved. Otherwise the same as `node`. */
  readonly address: NodeAddress;
}

/** A route, and what is known about its server. */
export interface Target extends Route {
  /** The role that the node reported, or the error of the lookup or the query. */
  readonly role?: NodeRole | Unreachable;
  readonly runId?: string | undefined;
  /** Whether a configured address has just led there. Otherwise the route is remembered, or a replica has named it. */
  readonly isListed?: boolean | undefined;
}

export interface NodeReport extends Target {
  readonly role: NodeRole | Unreachable;
  /** That of a replica whose link is up. */
  readonly replicationId?: string | undefined;
  readonly isDragonfly?: boolean;
}

export function isMaster({ role }: Target): boolean {
  return role?.kind === 'master';
}

export function routeKey({ node, address }: Route): string {
  return `${addressKey(node)} ${addressKey(address)}`;
}

export function sameRoute(a: Route, b: Route): boolean {
  return sameAddress(a.node, b.node) && sameAddress(a.address, b.address);
}

/** Without a run ID, nothing is known. */
export function hasSameRunId(a: Pick<Target, 'runId'>, b: Pick<Target, 'runId'>): boolean {
  return a.runId !== undefined && a.runId === b.runId;
}

export function hasOtherRunId(a: Pick<Target, 'runId'>, b: Pick<Target, 'runId'>): boolean {
  return a.runId !== undefined && b.runId !== undefined && a.runId !== b.runId;
}

/** The report for a remembered address at which another process has replied. */
export function asStranger({ node, address }: Route): NodeReport {
  const message = `The connection to node ${formatAddress(address)} reached the wrong server: its run ID has changed, and no configured address leads there now. Check the DNS records of \`nodes\`.`;
  const error = new SwitchmasterError('MASTER_UNREACHABLE', message);
  return { node, address, role: { kind: 'unreachable', error } };
}

/**
 * Replicas are listed by IP address, so that each reader's own server is monitored even if its name rotates over several.
 * Only host names that share an address, as behind a TLS ingress, are listed themselves.
 */
export function listReplicas(reports: readonly NodeReport[], master?: Route): Replica[] {
  const isShared = (report: NodeReport): boolean =>
    reports.some((one) => sameAddress(one.address, report.address) && isOtherServer(one, report));
  const byAddress = new Map(
    reports.flatMap((report) => {
      if (!report.isListed || (master && sameRoute(report, master))) return [];
      const address = isShared(report) ? report.node : report.address;
      return report.role.kind === 'replica' ? [[addressKey(address), { address, role: report.role }]] : [];
    }),
  );
  const replicas = [...byAddress.values()];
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

function isOtherServer(a: NodeReport, b: NodeReport): boolean {
  return a.role.kind !== b.role.kind || a.runId !== b.runId;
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
