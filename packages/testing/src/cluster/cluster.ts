import { SentinelDiscovery } from './sentinel-discovery.ts';
import type { Address } from '../wire/address.ts';
import { agreedMaster, demoteOldMasters, settledMaster } from './agreement.ts';
import type { ResolvedOptions } from './cluster-options.ts';
import { eventually } from '../eventually.ts';
import { FastPolling } from './fast-polling.ts';
import type { ClusterNode, ClusterSentinel } from './member.ts';
import type { ClientSide } from './network.ts';
import { Observer, type ObserverOptions } from './observer.ts';
import { PlannedFailovers } from './planned-failovers.ts';
import { pollIntervalMs, PollingClient } from './polling-client.ts';
import type { Reply } from '../wire/resp.ts';
import type { MemberName, MemberRegistry } from './member-registry.ts';
import { checkNotSelecting, currentGroup } from './sentinel-view.ts';
import type { Servers } from './servers.ts';
import type { TcpProxy } from '../wire/tcp-proxy.ts';

/** Options of {@link Cluster.isolate}. */
export interface IsolateOptions {
  /**
   * `blackhole`: connections stay open, but no data passes. `drop`: open connections are reset, and new ones get no
   * data. `refuse`: open connections are reset, and new ones are refused. Default: `blackhole`.
   */
  readonly mode?: 'blackhole' | 'drop' | 'refuse' | undefined;
  /**
   * Which side of the partition the clients are on: `outside` with the rest, `inside` with the isolated members, or
   * `both`. Default: `outside`.
   */
  readonly clients?: ClientSide | undefined;
}

/** The timeout of a method that waits. */
export interface TimeoutOption {
  /** In milliseconds. */
  readonly timeoutMs?: number | undefined;
}

/**
 * A running deployment of nodes and sentinels. Get one from {@link startCluster}.
 *
 * Methods resolve once their change has taken effect: after `kill()` the process has exited, and after `restart()` the
 * node responds.
 */
export class Cluster implements AsyncDisposable {
  /** The name of the (first) master. */
  readonly name: string;
  /** The names of all masters. */
  readonly names: readonly string[];

  readonly #options: ResolvedOptions;
  readonly #servers: Servers;
  readonly #registry: MemberRegistry;
  readonly #discovery: SentinelDiscovery;
  readonly #observers = new Set<Observer>();
  readonly #fastPolling = new FastPolling();
  readonly #planned = new PlannedFailovers();
  #stopped: Promise<void> | undefined;

  /** @internal Use {@link startCluster}. */
  constructor(options: ResolvedOptions, servers: Servers, registry: MemberRegistry) {
    this.name = options.names[0] ?? '';
    this.names = options.names;
    this.#options = options;
    this.#servers = servers;
    this.#registry = registry;
    this.#discovery = new SentinelDiscovery(registry, options);
  }

  /** All nodes in the order of creation: for each name, the initial master and then its replicas. */
  get nodes(): readonly ClusterNode[] {
    return this.#registry.nodes;
  }

  /**
   * The addresses of all sentinels, to pass to a client, including added and stopped ones. Methods such as
   * `stopSentinel()` accept an index into this list.
   */
  get sentinels(): readonly Address[] {
    return this.#registry.sentinels.map(({ host, port }) => ({ host, port }));
  }

  /** The handles of all sentinels, in the order of {@link sentinels}. */
  get sentinelHandles(): readonly ClusterSentinel[] {
    return this.#registry.sentinels;
  }

  /** The folder with the servers' configuration and log files. It is removed by {@link stop}. */
  get folder(): string {
    return this.#servers.folder;
  }

  /**
   * Waits until a majority of the running sentinels agree on a master and its `ROLE` confirms it, and returns that
   * node.
   *
   * @param name Default: {@link name}.
   * @param options The default `timeoutMs` allows for one repeated election.
   */
  async master(name: string = this.name, options: TimeoutOption = {}): Promise<ClusterNode> {
    using poller = new PollingClient();
    return await eventually(() => agreedMaster(poller, this.#registry, name), {
      timeoutMs: options.timeoutMs ?? this.#electionTimeoutMs,
      intervalMs: pollIntervalMs,
      what: `a master of ${name}`,
    });
  }

  /**
   * Waits for a master other than `old`. If the sentinels abort a failover that `failover()` started, it is retried,
   * unless `old` has since been killed, frozen or isolated.
   *
   * @param options The default `timeoutMs` allows for one repeated election.
   *
   * @example
   * ```ts
   * const old = await cluster.master();
   * await cluster.kill(old);
   * const master = await cluster.masterAfter(old);
   * ```
   */
  async masterAfter(old: MemberName, options: TimeoutOption = {}): Promise<ClusterNode> {
    const { name, address } = this.node(old);
    using poller = new PollingClient();
    const check = async (): Promise<ClusterNode> => {
      try {
        return await agreedMaster(poller, this.#registry, name, address);
      } catch (error) {
        await this.#planned.retryIfAborted(poller, name, address);
        throw error;
      }
    };
    return await eventually(check, {
      timeoutMs: options.timeoutMs ?? this.#electionTimeoutMs,
      intervalMs: pollIntervalMs,
      what: `a master of ${name} other than ${address}`,
    });
  }

  /**
   * Waits until a failover is completely finished, and returns the master: no failover is in progress, all running
   * sentinels agree, and they see every other running node as its replica. An old master is demoted immediately, where
   * Sentinel would take about ten seconds.
   *
   * @param name Default: {@link name}.
   * @param options `timeoutMs` defaults to 30000. With 0, it checks once and changes nothing.
   */
  async settled(name: string = this.name, options: TimeoutOption = {}): Promise<ClusterNode> {
    using poller = new PollingClient();
    const { timeoutMs = 30_000 } = options;
    const limits = { timeoutMs, intervalMs: pollIntervalMs, what: `${name} to be settled` };
    const check = (): Promise<ClusterNode> => settledMaster(poller, this.#registry, name);
    if (timeoutMs === 0) return await eventually(check, limits);
    const settle = async (): Promise<ClusterNode> => {
      await demoteOldMasters(poller, this.#registry, name);
      return await check();
    };
    // A sentinel that polls faster also rejects replicas sooner for an old INFO reply, and would abort its failover.
    const sentinels = this.#registry.reachableSentinels();
    for (const sentinel of sentinels)
      await eventually(() => checkNotSelecting(poller, sentinel, name), limits);
    return await this.#fastPolling.during(sentinels, () => eventually(settle, limits));
  }

  /** All nodes of a name except its current master. */
  async replicas(name: string = this.name): Promise<readonly ClusterNode[]> {
    const master = await this.master(name);
    return this.#registry.nodesOf(name).filter((node) => node !== master);
  }

  /** The node at an address. */
  node(which: MemberName): ClusterNode {
    return this.#registry.node(which);
  }

  /** Kills a node or a sentinel with `SIGKILL`. */
  async kill(which: MemberName): Promise<void> {
    const member = this.#registry.member(which);
    this.#planned.forget(member);
    await member.process.kill();
  }

  /**
   * Stops a node or a sentinel with `SIGSTOP`. Connections stay open and new ones are accepted, but nothing gets a
   * reply.
   */
  async freeze(which: MemberName): Promise<void> {
    const member = this.#registry.member(which);
    this.#planned.forget(member);
    await member.process.freeze();
  }

  /** Resumes a frozen member with `SIGCONT`. */
  async thaw(which: MemberName): Promise<void> {
    this.#registry.member(which).process.thaw();
  }

  /**
   * Restarts a node or a sentinel with the same address and configuration, killing it first if necessary. A
   * node that was a master restarts in the master role, and keeps it until the sentinels demote it.
   */
  async restart(which: MemberName): Promise<void> {
    const member = this.#registry.member(which);
    await member.process.kill();
    await this.#servers.launch(member);
  }

  /**
   * Starts a planned failover with `SENTINEL FAILOVER`. Retries while another one is in progress or no replica is
   * eligible. Resolves when a sentinel has accepted; use {@link masterAfter} to wait for the result.
   *
   * Await {@link settled} before a second call. Otherwise Sentinel can promote a replica that has not synchronized, or
   * undo the second failover.
   *
   * @param name Default: {@link name}.
   * @param options `timeoutMs` limits the retries, and defaults to 30000.
   */
  async failover(
    name: string = this.name,
    options: TimeoutOption & { readonly via?: number | MemberName | undefined } = {},
  ): Promise<void> {
    const leader =
      options.via === undefined
        ? this.#registry.reachableSentinels()[0]
        : this.#registry.sentinel(options.via);
    if (!leader) throw new Error('Cannot start a failover: no sentinel is running.');
    const timeoutMs = options.timeoutMs ?? 30_000;
    const retryUntil = performance.now() + timeoutMs;
    await eventually(() => this.#planned.begin(leader, name, retryUntil), {
      timeoutMs,
      intervalMs: pollIntervalMs,
      what: `${leader.address} to accept a failover of ${name}`,
    });
  }

  /**
   * Partitions one or more members from the rest of the cluster. The isolated members still reach each other. Needs
   * `proxied: true`. The cluster's own methods and observers are not affected. Except on Linux, only connections *to*
   * an isolated member are cut, not those *from* it.
   *
   * @example
   * ```ts
   * const master = await cluster.master();
   * await cluster.isolate([master, cluster.sentinels[0]], { clients: 'inside' });
   * await cluster.masterAfter(master); // the majority elects a new master, which the clients cannot reach
   * await cluster.heal();
   * ```
   */
  async isolate(who: MemberName | readonly MemberName[], options: IsolateOptions = {}): Promise<void> {
    if (!this.#options.proxied)
      throw new Error('isolate() needs a cluster that was started with `proxied: true`.');
    const members = (isList(who) ? who : [who]).map((which) => this.#registry.member(which));
    const { mode = 'blackhole', clients = 'outside' } = options;
    for (const member of members) this.#planned.forget(member);
    for (const member of members) this.#registry.isolated.add(member);
    await this.#servers.network.isolate(new Set(members.map((member) => member.addresses)), mode, clients);
  }

  /** Ends all partitions, and delivers the data that they held back. */
  async heal(): Promise<void> {
    this.#registry.isolated.clear();
    await this.#servers.network.heal();
  }

  /**
   * The proxy in front of a member, to delay, throttle or cut its traffic. Use {@link isolate} instead of changing its
   * mode. Needs `proxied: true`.
   *
   * @example
   * ```ts
   * cluster.proxy(master).delayMs = 50;
   * ```
   */
  proxy(which: MemberName): TcpProxy {
    const proxy = this.#servers.network.proxy(this.#registry.member(which).addresses);
    if (!proxy) throw new Error('proxy() needs a cluster that was started with `proxied: true`.');
    return proxy;
  }

  /** Kills a sentinel. */
  async stopSentinel(which: number | MemberName): Promise<void> {
    await this.#registry.sentinel(which).process.kill();
  }

  /**
   * Restarts a stopped sentinel with its saved configuration. Resolves when all sentinels have discovered
   * each other.
   */
  async startSentinel(which: number | MemberName): Promise<void> {
    const sentinel = this.#registry.sentinel(which);
    await this.#servers.launch(sentinel);
    await this.#discovery.introduceOne(sentinel);
  }

  /** Starts one more sentinel. Resolves when all sentinels have discovered each other. */
  async addSentinel(): Promise<ClusterSentinel> {
    const [source] = this.#registry.reachableSentinels();
    if (!source) throw new Error('Cannot add a sentinel: no running sentinel knows the current master.');
    const { names, quorum } = this.#options;
    const groups = await Promise.all(names.map((name) => currentGroup(source, name, quorum)));
    const sentinel = await this.#servers.sentinel(groups);
    await this.#servers.launch(sentinel);
    this.#registry.sentinels.push(sentinel);
    for (const observer of this.#observers) observer.watchSentinel(sentinel);
    await this.#discovery.introduceOne(sentinel);
    return sentinel;
  }

  /**
   * Sends `SENTINEL RESET *` to every running sentinel, which removes stopped members from its lists. Resolves when the
   * sentinels have rediscovered the running ones.
   */
  async resetSentinels(): Promise<void> {
    const reachable = this.#registry.reachableSentinels();
    await this.#fastPolling.during(reachable, async () => {
      await Promise.all(reachable.map((sentinel) => sentinel.command('SENTINEL', 'RESET', '*')));
      await Promise.all(reachable.map((sentinel) => this.#discovery.introduceOne(sentinel)));
    });
  }

  /**
   * Sends a command to a sentinel.
   *
   * @example
   * ```ts
   * await cluster.sentinelCommand(0, 'SENTINEL', 'CKQUORUM', 'mymaster');
   * ```
   */
  async sentinelCommand(which: number | MemberName, ...args: readonly (string | number)[]): Promise<Reply> {
    return await this.#registry.sentinel(which).command(...args);
  }

  /**
   * Starts recording all Sentinel events and node roles, bypassing the proxies. Resolves once it is recording.
   *
   * @example
   * ```ts
   * await using observer = await cluster.observe();
   * await cluster.failover();
   * const { atMs } = await observer.waitFor((one) => one.kind === 'event' && one.channel === '+switch-master');
   * ```
   */
  async observe(options: ObserverOptions = {}): Promise<Observer> {
    const observer = new Observer(options, () => this.#observers.delete(observer));
    this.#observers.add(observer);
    for (const node of this.#registry.nodes) observer.watchNode(node);
    for (const sentinel of this.#registry.sentinels) observer.watchSentinel(sentinel);
    await observer.ready();
    return observer;
  }

  /** Kills all servers, closes the proxies and observers, and removes the folder. Safe to call more than once. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  /** The same as {@link stop}. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  /** @internal Resolves when every sentinel could lead a failover. */
  async ready(): Promise<void> {
    await this.#discovery.introduceAll();
  }

  async #stop(): Promise<void> {
    await Promise.all([...this.#observers].map((observer) => observer.close()));
    await this.#servers.close();
  }

  /** After a split vote, the sentinels retry after twice the failover timeout. */
  get #electionTimeoutMs(): number {
    const { downAfterMs, failoverTimeoutMs } = this.#options;
    return downAfterMs + 2 * failoverTimeoutMs + 20_000;
  }
}

function isList(who: MemberName | readonly MemberName[]): who is readonly MemberName[] {
  return Array.isArray(who);
}
