import { sameAddress, type NodeAddress } from '../address.ts';
import { sleep } from '../clock.ts';
import { nodeFailure, openNode, queryRole, type NodeEndpoint } from '../nodes/node.ts';
import type { Connection } from '../wire/connection.ts';
import { endpointAt, type Endpoint } from '../wire/dial.ts';
import { SlowConnections } from '../wire/slow/slow-connections.ts';
import type { HostNames } from './host-names.ts';
import { MasterSearch } from './master-search.ts';
import { routeKey, type NodeReport, type Route } from './node-reports.ts';
import { closesOnRole, isDisconnect, PingOnlyFallbacks } from './ping-only.ts';
import { queryReplicationIds } from './replication-ids.ts';
import type { ParsedNodeSetOptions } from './types.ts';

interface QueryContext {
  /** Whether a replica's master may have to be followed. */
  needsMaster(): boolean;
  /** Whether to search for a master behind this route, if it leads to a replica. */
  wantsMasterAt(route: Route): boolean;
}

const forMaster: QueryContext = { needsMaster: () => false, wantsMasterAt: () => true };

/** What a poll depends on. It is read while the poll runs. */
export interface PollContext extends QueryContext {
  /** The master in use, unless its monitor shows that it works. It is polled even if no configured address leads to it. */
  readonly doubtful: Route | undefined;
  onMasterFound(): void;
}

/** Queries the role at every address of every node, and remembers how each address has to be used. */
export class NodePoller {
  readonly #options: ParsedNodeSetOptions;
  readonly #hostNames: HostNames;
  readonly #closing: AbortSignal;
  readonly #slowConnections: SlowConnections;
  /** The routes to servers that close the connection at an unknown command. */
  readonly #pingOnly = new Set<string>();
  /** By route key. */
  readonly #searches = new Map<string, MasterSearch>();

  constructor(options: ParsedNodeSetOptions, hostNames: HostNames, closing: AbortSignal) {
    this.#options = options;
    this.#hostNames = hostNames;
    this.#closing = closing;
    this.#slowConnections = new SlowConnections(closing);
  }

  /** After the first master has replied, waits at most `discoveryTimeoutMs` for the other nodes. */
  async poll(context: PollContext): Promise<NodeReport[]> {
    const reports: NodeReport[] = [];
    const queried = new Set<string>();
    const finished = new AbortController();
    let startGracePeriod = (): void => {};
    const gracePeriod = new Promise<void>((resolve) => (startGracePeriod = resolve)).then(() =>
      sleep(this.#options.discoveryTimeoutMs, finished.signal),
    );
    const query = async (route: Route): Promise<void> => {
      if (queried.has(routeKey(route))) return;
      queried.add(routeKey(route));
      const report = await this.query(route, context);
      reports.push(report);
      if (report.role.kind !== 'master') return;
      context.onMasterFound();
      startGracePeriod();
    };
    const queryAll = async (node: NodeAddress): Promise<void> => {
      const addresses = await this.#hostNames.resolve(node, this.#closing).catch((error: unknown) => {
        reports.push({ node, address: node, role: { kind: 'unreachable', error: error as Error } });
        return [];
      });
      await Promise.all(addresses.map((address) => query({ node, address })));
    };
    const all = this.#options.addresses.map(queryAll);
    if (context.doubtful) all.push(query(context.doubtful));
    await Promise.race([Promise.all(all), gracePeriod]);
    finished.abort();
    return [...reports];
  }

  /** See {@link MasterSearch.coversMaster}. */
  coversMaster(route: Route): boolean {
    return this.#searches.get(this.#keyOf(route))?.coversMaster ?? false;
  }

  /** Connections reach the master, and not another node behind the same address, while `isWanted()` is true. */
  endpointFor(route: Route, base: Endpoint, isWanted: () => boolean): NodeEndpoint {
    const key = this.#keyOf(route);
    const endpoint: Endpoint = {
      ...base,
      address: route.address,
      hostName: this.#nameOf(route)?.host,
      fallbacks: new PingOnlyFallbacks(base.fallbacks, () => this.#pingOnly.has(key)),
      isStandalone: true,
      mayBeBalanced: () => true,
    };
    const search = this.#searches.get(key) ?? new MasterSearch();
    this.#searches.set(key, search);
    return { ...endpoint, select: (open) => search.run(endpoint, open, isWanted) };
  }

  async query({ node, address }: Route, context: QueryContext = forMaster): Promise<NodeReport> {
    const route = { node, address };
    const base = endpointAt(address, 'node', this.#options.server, this.#options);
    const endpoint = {
      ...this.endpointFor(route, base, () => context.wantsMasterAt(route)),
      slowConnections: this.#slowConnections,
    };
    let connection: Connection | undefined;
    try {
      connection = await openNode(endpoint, this.#closing);
      const role = await queryRole(connection, endpoint);
      const mayBeFollowed = role.kind === 'replica' && role.linkUp && context.needsMaster();
      const replicationIds = mayBeFollowed ? await queryReplicationIds(connection, endpoint) : undefined;
      // After a replica's reply, only a new connection can reach the master through a load balancer.
      if (role.kind === 'master') connection.release();
      return { ...route, role, runId: role.instance?.runId, replicationIds };
    } catch (error) {
      // After an outage, another kind of server may have the address.
      const wasPingOnly = this.#pingOnly.delete(this.#keyOf(route));
      const isSuspect = connection !== undefined && !wasPingOnly && isDisconnect(error);
      if (!isSuspect || !(await closesOnRole({ ...endpoint, select: undefined }, this.#closing))) {
        const failure = base.tls ? nodeFailure(error, base) : (error as Error);
        return { ...route, role: { kind: 'unreachable', error: failure } };
      }
      this.#pingOnly.add(this.#keyOf(route));
      return await this.query(route, context);
    } finally {
      connection?.destroy();
    }
  }

  #nameOf({ node, address }: Route): NodeAddress | undefined {
    return sameAddress(node, address) ? this.#hostNames.nameOf(address) : node;
  }

  /** A TLS ingress can route each name to another server. */
  #keyOf(route: Route): string {
    return routeKey({ ...route, node: this.#nameOf(route) ?? route.node });
  }
}
