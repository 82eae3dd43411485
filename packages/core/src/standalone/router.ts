import { sameAddress, type NodeAddress } from '../address.ts';
import type { NodeEndpoint } from '../nodes/node.ts';
import type { Connection } from '../wire/connection.ts';
import type { Endpoint } from '../wire/dial.ts';
import type { HostNames } from './host-names.ts';
import type { MasterInUse } from './master-in-use.ts';
import type { NodePoller } from './node-poller.ts';
import type { NodeReport, Route } from './node-reports.ts';
import { assertMasterOf } from './replication-ids.ts';
import { selectAddress, type KnownServer } from './select-address.ts';
import type { ParsedNodeSetOptions } from './types.ts';

/*
 * A node's endpoint has the IP address at which the node was found. Its monitor stays there, so that it shows the state of
 * the server that running clients use, whatever DNS says. Only a client's new connection resolves the name again.
 */

/** Decides where the connections to a node go. */
export class Router {
  /** Those of the last poll. */
  reports: readonly NodeReport[] = [];
  readonly #options: ParsedNodeSetOptions;
  readonly #hostNames: HostNames;
  readonly #master: MasterInUse;
  readonly #poller: NodePoller;

  constructor(options: ParsedNodeSetOptions, names: HostNames, master: MasterInUse, poller: NodePoller) {
    this.#options = options;
    this.#hostNames = names;
    this.#master = master;
    this.#poller = poller;
  }

  /** See {@link NodePoller.endpointFor} for `isWanted`. */
  endpoint(base: Endpoint, isWanted: () => boolean): NodeEndpoint {
    const node = base.address;
    const known = this.#knownServer(node);
    const endpoint = this.#withReplicaCheck(
      this.#poller.endpointFor({ node, address: known.address }, base, isWanted),
    );
    const name = this.#nameToResolve(node, known);
    if (name === undefined) return endpoint;
    const resolve = async (signal: AbortSignal): Promise<NodeEndpoint> => {
      const address = await this.#resolve(name, node, signal);
      return sameAddress(address, known.address)
        ? endpoint
        : this.#poller.endpointFor({ node: name, address }, endpoint, isWanted);
    };
    return { ...endpoint, resolve };
  }

  /** The IP address of a host name according to the last poll. */
  ipAddressOf(node: NodeAddress): NodeAddress {
    const reports = this.#reportsOf(node).filter(({ role }) => role.kind !== 'replica');
    const addresses = reports.map(({ address }) => address);
    return selectAddress(addresses, reports, this.#knownServer(node));
  }

  /** The address for a factory's new client. It checks no role, and would stay on a replica. */
  async resolveMaster(node: NodeAddress, signal: AbortSignal): Promise<NodeAddress> {
    const name = this.#nameToResolve(node, this.#knownServer(node));
    const address = name && (await this.#resolve(name, node, signal));
    const hasMoved = name && address && !sameAddress(address, this.#knownServer(node).address);
    const report = hasMoved ? await this.#poller.query({ node: name, address }) : undefined;
    const server = report && report.role.kind !== 'replica' ? report : this.#knownServer(node);
    this.#master.recordExternalClient(server.runId);
    return server.address;
  }

  /** Whether a configured address leads there now. The master in use is polled without that too. */
  isListed({ node, address }: Route): boolean {
    const addresses = [node, ...this.#hostNames.addressesOf(node)];
    return this.#isConfigured(node) && addresses.some((one) => sameAddress(one, address));
  }

  async #resolve(name: NodeAddress, node: NodeAddress, signal: AbortSignal): Promise<NodeAddress> {
    const resolved = await this.#hostNames.resolveWithin(name, this.#options.connectTimeoutMs, signal);
    return selectAddress(resolved, this.#reportsOf(name), this.#knownServer(node));
  }

  #knownServer(node: NodeAddress): KnownServer {
    const { current, reported } = this.#master;
    const master = [current, reported].find((one) => one && sameAddress(one.node, node));
    if (master) return { ...master, kind: 'master' };
    const replied = this.#reportsOf(node).find(({ role }) => role.kind !== 'unreachable');
    return { address: replied?.address ?? this.#hostNames.addressesOf(node)[0] ?? node, kind: 'replica' };
  }

  /**
   * An IP address stands for its host name if it is the master's, which a replica has named before DNS did, or if it is the
   * only address of a replica.
   */
  #nameToResolve(node: NodeAddress, { address, kind }: KnownServer): NodeAddress | undefined {
    if (this.#isConfigured(node)) return sameAddress(node, address) ? undefined : node;
    const name = this.#hostNames.nameOf(address);
    return name && (kind === 'master' || this.#hostNames.addressesOf(name).length === 1) ? name : undefined;
  }

  /** A master that only a replica has named is compared with that replica, until it has worked. */
  #withReplicaCheck(endpoint: NodeEndpoint): NodeEndpoint {
    const namedBy = (): NodeReport | undefined => {
      const { reported, namedBy: replica } = this.#master;
      return reported && sameAddress(reported.node, endpoint.address) ? replica : undefined;
    };
    const select = async (open: () => Promise<Connection>): Promise<Connection> => {
      const connection = await (endpoint.select?.(open) ?? open());
      const replica = namedBy();
      if (replica) await assertMasterOf(replica, connection, endpoint);
      return connection;
    };
    return { ...endpoint, select, knownOnlyFrom: () => namedBy()?.node };
  }

  #reportsOf(node: NodeAddress): NodeReport[] {
    return this.reports.filter((report) => sameAddress(report.node, node));
  }

  #isConfigured(node: NodeAddress): boolean {
    return this.#options.addresses.some((address) => sameAddress(address, node));
  }
}
