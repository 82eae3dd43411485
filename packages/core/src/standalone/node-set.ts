import { isIP } from 'node:net';
import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import { after, now, sleep } from '../clock.ts';
import { createCloseController } from '../waiters.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { SentinelView } from '../topology/state/consensus.ts';
import type { Observation } from '../topology/state/topology.ts';
import { nodeFailure, queryRole, openNode, type NodeEndpoint } from '../nodes/node.ts';
import type { ParsedSetOptions, SourceListener } from '../sentinels/types.ts';
import { backoff, type Backoff } from '../wire/backoff.ts';
import type { Connection } from '../wire/connection.ts';
import { endpointAt, type Endpoint } from '../wire/dial.ts';
import type { Reply } from '../wire/resp/reply.ts';
import { SlowConnections } from '../wire/slow/slow-connections.ts';
import { MasterSearch } from './master-search.ts';
import {
  selectMaster,
  listReplicas,
  claimsMaster,
  knownOnlyFrom,
  noMasterError,
  type NodeReport,
} from './node-reports.ts';
import { closesOnRole, isDisconnect, PingOnlyFallbacks } from './ping-only.ts';
import { resolveHost } from './resolve-host.ts';

/** The validated options of a deployment without Sentinel. */
export interface ParsedNodeSetOptions extends Omit<ParsedSetOptions, 'kind'> {
  readonly kind: 'node';
  /** The configured addresses. A host name can resolve to several nodes, and its records can change. */
  readonly addresses: readonly NodeAddress[];
  /** How long to wait for the other nodes after one has reported the role `master`. */
  readonly discoveryTimeoutMs: number;
}

/** The topology treats this set as a single sentinel with this key. */
const reporter = 'nodes';

/**
 * Takes the place of the sentinels in a deployment that has none: it polls all nodes for their role and reports the
 * master. It polls with backoff while there is no master, and every `refreshIntervalMs` otherwise.
 */
export class NodeSet {
  /** Without sentinels there is no majority to lose. */
  readonly unreachableAfterMs: number = Infinity;
  readonly #options: ParsedNodeSetOptions;
  readonly #listeners = new Set<SourceListener>();
  readonly #closing = createCloseController();
  readonly #slowConnections = new SlowConnections(this.#closing.signal);
  /** The host name that each IP address was resolved from, for TLS certificate checks. */
  readonly #hostNames = new Map<string, string>();
  /** The addresses of servers that close the connection at an unknown command. */
  readonly #pingOnly = new Set<string>();
  /** By address key. */
  readonly #searches = new Map<string, MasterSearch>();
  /** Whether a node has reported the role `master` in the last poll, or in the one that is running. */
  #hasMaster = false;
  #lastReports: readonly NodeReport[] = [];
  #lastObservations: readonly Observation[] = [];
  #master: NodeAddress | undefined;
  #epoch = 0;
  #lastErrorMessage: string | undefined;
  #pending: 'once' | 'again' | undefined;
  #backoff: Backoff;
  #cancel: () => void = () => {};

  constructor(options: ParsedNodeSetOptions) {
    this.#options = options;
    this.#backoff = backoff(options.backoff);
    void this.#refresh();
  }

  assertOpen(): void {}

  /** Adds a listener and replays the current state to it. Returns a function that removes it. */
  join(listener: SourceListener): () => void {
    this.#listeners.add(listener);
    for (const observation of this.#lastObservations) listener.observe(observation);
    return () => this.#listeners.delete(listener);
  }

  ask(): void {
    void this.#refresh();
  }

  /** There are no sentinels to send commands to. */
  request(): Promise<Reply[]> {
    return Promise.resolve([]);
  }

  /** There are no `sentinel` events. */
  on(): () => void {
    return () => {};
  }

  close(): Promise<void> {
    this.#closing.abort();
    this.#cancel();
    this.#listeners.clear();
    return Promise.resolve();
  }

  /** Makes connections to the master's address reach the master, and not another node behind that address. */
  adaptEndpoint(base: Endpoint): NodeEndpoint {
    const endpoint = this.#directEndpoint(base);
    const key = addressKey(endpoint.address);
    const search = this.#searches.get(key) ?? new MasterSearch();
    this.#searches.set(key, search);
    const isWanted = (): boolean =>
      !this.#hasMaster || (this.#master !== undefined && addressKey(this.#master) === key);
    return {
      ...endpoint,
      select: (open) => search.run(endpoint, open, isWanted),
      knownOnlyFrom: () => this.#configuredReplicaOf(endpoint.address),
    };
  }

  /** The result has the host name that the user wrote. */
  #configuredReplicaOf(master: NodeAddress): NodeAddress | undefined {
    if (this.#options.addresses.some((address) => sameAddress(address, master))) return undefined;
    const replica = knownOnlyFrom(this.#lastReports, master);
    return replica && { ...replica, host: this.#hostNames.get(addressKey(replica)) ?? replica.host };
  }

  /** Adds the TLS server name, which is lost when a host name is resolved to IP addresses, and limits the queries. */
  #directEndpoint(endpoint: Endpoint): Endpoint {
    const hostName = this.#hostNames.get(addressKey(endpoint.address));
    const fallbacks = new PingOnlyFallbacks(endpoint.fallbacks, () =>
      this.#pingOnly.has(addressKey(endpoint.address)),
    );
    return { ...endpoint, hostName, fallbacks, isStandalone: true, mayBeBalanced: () => true };
  }

  async #refresh(): Promise<void> {
    this.#cancel();
    if (this.#pending) {
      this.#pending = 'again';
      return;
    }
    this.#pending = 'once';
    const askedAt = now();
    const reports = await this.#queryNodes();
    if (this.#closing.signal.aborted) return;
    const isRefreshQueued = (this.#pending as string) === 'again';
    this.#pending = undefined;
    this.#update(reports, askedAt);
    const isFound = this.#master !== undefined && claimsMaster(reports, this.#master);
    const delayMs = isFound
      ? this.#options.refreshIntervalMs * (0.8 + Math.random() * 0.4)
      : this.#backoff.delayMs;
    this.#backoff = isFound ? backoff(this.#options.backoff) : this.#backoff.next();
    this.#cancel = after(isRefreshQueued ? 0 : delayMs, () => void this.#refresh());
  }

  #update(reports: readonly NodeReport[], askedAt: number): void {
    this.#lastReports = reports;
    this.#hasMaster = reports.some(({ role }) => role.kind === 'master');
    // The address at which a replica knows its master may be unreachable from outside the load balancer.
    const isBalanced = reports.some(({ address }) => this.#searches.get(addressKey(address))?.coversMaster);
    const master = this.#hasMaster || !isBalanced ? selectMaster(reports, this.#master) : undefined;
    if (master && !(this.#master && sameAddress(master, this.#master))) {
      this.#master = master;
      this.#epoch += 1;
    }
    const error = master ? undefined : noMasterError(reports);
    this.#lastObservations = [this.#view(error), ...(this.#master ? [this.#report(reports, askedAt)] : [])];
    for (const listener of [...this.#listeners]) {
      for (const observation of this.#lastObservations) listener.observe(observation);
      if (error && error.message !== this.#lastErrorMessage) listener.fail(error);
    }
    this.#lastErrorMessage = error?.message;
  }

  #view(error: SwitchmasterError | undefined): Observation {
    const [address = { host: 'localhost', port: 6379 }] = this.#options.addresses;
    const view: SentinelView = {
      address,
      id: undefined,
      configured: true,
      state: 'connected',
      lastSeenAt: now(),
      report: undefined,
      error,
    };
    return { type: 'sentinel', sentinel: reporter, view };
  }

  #report(reports: readonly NodeReport[], askedAt: number): Observation {
    const report = {
      master: this.#master,
      configEpoch: this.#epoch,
      replicas: listReplicas(reports),
      leading: false,
      failover: undefined,
      undemoted: [],
      peers: [],
      tickMs: undefined,
    };
    return { type: 'report', sentinel: reporter, report, askedAt };
  }

  /** Queries all nodes. After the first master has replied, waits at most `discoveryTimeoutMs` for the rest. */
  async #queryNodes(): Promise<NodeReport[]> {
    const reports: NodeReport[] = [];
    const queried = new Set<string>();
    const finished = new AbortController();
    let onMasterFound = (): void => {};
    const gracePeriod = new Promise<void>((resolve) => (onMasterFound = resolve)).then(() =>
      sleep(this.#options.discoveryTimeoutMs, finished.signal),
    );
    const onReport = (report: NodeReport): void => {
      reports.push(report);
      if (report.role.kind !== 'master') return;
      this.#hasMaster = true;
      onMasterFound();
    };
    const all = this.#options.addresses.map(async (node) => {
      const addresses = (await this.#resolveHost(node, onReport)).filter(
        (one) => !queried.has(addressKey(one)),
      );
      for (const one of addresses) queried.add(addressKey(one));
      await Promise.all(
        addresses.map(async (address) => onReport({ address, role: await this.#queryRole(address) })),
      );
    });
    await Promise.race([Promise.all(all), gracePeriod]);
    finished.abort();
    return [...reports];
  }

  async #resolveHost(node: NodeAddress, onReport: (report: NodeReport) => void): Promise<NodeAddress[]> {
    try {
      const addresses = await resolveHost(node, this.#options.server, this.#closing.signal);
      if (!isIP(node.host)) for (const one of addresses) this.#hostNames.set(addressKey(one), node.host);
      return addresses;
    } catch (error) {
      onReport({ address: node, role: { kind: 'unreachable', error: error as Error } });
      return [];
    }
  }

  async #queryRole(address: NodeAddress): Promise<NodeReport['role']> {
    const base = endpointAt(address, 'node', this.#options.server, this.#options);
    const endpoint = { ...this.adaptEndpoint(base), slowConnections: this.#slowConnections };
    let connection: Connection | undefined;
    try {
      connection = await openNode(endpoint, this.#closing.signal);
      const role = await queryRole(connection, endpoint);
      // After a replica's reply, only a new connection can reach the master through a load balancer.
      if (role.kind === 'master') connection.release();
      return role;
    } catch (error) {
      // After an outage, another kind of server may have the address.
      const wasPingOnly = this.#pingOnly.delete(addressKey(address));
      const isSuspect = connection !== undefined && !wasPingOnly && isDisconnect(error);
      if (!isSuspect || !(await closesOnRole({ ...endpoint, select: undefined }, this.#closing.signal)))
        return { kind: 'unreachable', error: base.tls ? nodeFailure(error, base) : (error as Error) };
      this.#pingOnly.add(addressKey(address));
      return await this.#queryRole(address);
    } finally {
      connection?.destroy();
    }
  }
}
