import { sameAddress, type NodeAddress } from '../address.ts';
import type { PollResult } from '../nodes/node-monitor.ts';
import { NodeMonitors } from '../nodes/node-monitors.ts';
import { foreignNodeError, type NodeEndpoint } from '../nodes/node.ts';
import { Readers } from '../nodes/readers.ts';
import type { ParsedResolverOptions } from '../options/deployment.ts';
import { isClientRoleRelevant, withRunIdOnly } from '../topology/identity/host-names.ts';
import { isForeignNode, isNewInstance } from '../topology/identity/node-identity.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import { reportedMasters } from '../topology/state/consensus.ts';
import { isMaster } from '../topology/state/selectors.ts';
import { CommandFallbacks } from '../wire/command-fallbacks.ts';
import { endpointAt, type Endpoint } from '../wire/dial.ts';
import { StandaloneSockets } from './standalone-sockets.ts';
import type { Subscribers } from './subscribers.ts';
import type { TopologyOwner } from './topology-owner.ts';
import type { TopologySource } from './topology-source.ts';

interface Owner extends TopologyOwner {
  readonly source: TopologySource;
}

/** Turns what the nodes reply, in polls and on clients' new connections, into observations. */
export class NodeObserver {
  readonly monitors: NodeMonitors;
  /** The sockets of clients with `role: 'replica'`. */
  readonly readers: Readers = new Readers((nodes) => this.#owner.observe({ type: 'readers', nodes }));
  /** Only without Sentinel. */
  readonly standalone: StandaloneSockets | undefined;
  readonly #owner: Owner;
  readonly #subscribers: Subscribers;
  readonly #options: ParsedResolverOptions;
  /** Shared by all nodes, which are assumed to grant the same permissions. */
  readonly #fallbacks = new CommandFallbacks((restriction) =>
    this.#owner.observe({ type: 'restriction', restriction }),
  );

  constructor(owner: Owner, subscribers: Subscribers, options: ParsedResolverOptions) {
    this.#owner = owner;
    this.#subscribers = subscribers;
    this.#options = options;
    this.standalone = options.settings.standalone && new StandaloneSockets(subscribers);
    this.monitors = new NodeMonitors(
      (address) => this.endpoint(address),
      options.roleIntervalMs,
      (address, poll) => this.#recordPoll(address, poll),
      (address) => subscribers.forEach((subscriber) => subscriber.onStaleSockets(address, 'dead')),
    );
  }

  /** Each resolver connects with its own `node` options, because their certificate checks can differ. */
  endpoint(
    address: NodeAddress,
    { node }: Pick<ParsedResolverOptions, 'node'> = this.#options,
  ): NodeEndpoint {
    const { source } = this.#owner;
    const { replied } = this.#options.node;
    const endpoint = endpointAt(address, 'node', { ...node, replied }, this.#options, this.#fallbacks);
    if (source.adaptEndpoint) return source.adaptEndpoint(endpoint);
    return { ...endpoint, verify: (role) => this.#verify(endpoint, role) };
  }

  /** Records the role on a client's new connection. */
  recordClientRole(address: NodeAddress, role: NodeRole): void {
    if (isClientRoleRelevant(this.#owner.topology, address, role)) this.#observeRole(address, { role });
  }

  /** Call this when a host name leads to another server. */
  reroute(name: NodeAddress, former: NodeAddress | undefined): void {
    this.monitors.reset(name);
    this.standalone?.forgetPoll(name);
    if (former) this.#owner.observe({ type: 'name-moved', name, former });
  }

  #recordPoll(address: NodeAddress, poll: PollResult): void {
    const { role } = poll;
    if (role.kind === 'unreachable' && this.#isReportedMaster(address))
      this.#subscribers.forEach((subscriber) => subscriber.onMasterUnreachable(role.error));
    // This precedes the role, which can cause a move that leaves the open sockets to this address alone.
    const needsMove = this.standalone?.recordPoll(address, poll);
    if (needsMove && isMaster(this.#owner.topology, address)) this.#subscribers.moveFollowers(address);
    this.#observeRole(address, poll);
  }

  #observeRole(address: NodeAddress, result: Pick<PollResult, 'role'>): void {
    const role = this.standalone ? withRunIdOnly(result.role) : result.role;
    this.#owner.observe({ type: 'role', address, ...result, role });
  }

  #isReportedMaster(address: NodeAddress): boolean {
    return reportedMasters(this.#owner.topology.sentinels).some((one) => sameAddress(one.address, address));
  }

  /** Runs on every `ROLE` reply, before a client gets the socket. */
  #verify(endpoint: Endpoint, role: NodeRole): void {
    const { address } = endpoint;
    const { topology } = this.#owner;
    const instance = isMaster(topology, address) ? role.instance : undefined;
    if (isForeignNode(topology, address, role)) {
      // The server was accepted earlier, when it looked like a restart of the master.
      if (instance && !isNewInstance(topology, instance)) this.#subscribers.destroySockets(address);
      throw foreignNodeError(endpoint);
    }
    if (instance && role.kind === 'master' && isNewInstance(topology, instance))
      this.#owner.observe({ type: 'role', address, role });
  }
}
