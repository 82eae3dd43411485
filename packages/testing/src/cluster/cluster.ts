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
import { currentGroup } from './sentinel-view.ts';
import type { Servers } from './servers.ts';
import type { TcpProxy } from '../wire/tcp-proxy.ts';

/** How a part of a cluster is cut off. */
export interface IsolateOptions {
  /**
   * `blackhole`: connections stay open and silent. `drop`: the present ones are reset, new ones are silent. `refuse`:
   * the present ones are reset, new ones are refused. Default: `blackhole`.
   */
  readonly mode?: 'blackhole' | 'drop' | 'refuse' | undefined;
  /**
   * Where the clients are: `outside` with the rest, `inside` with the isolated ones, or `both`, when they reach
   * everybody. Default: `outside`.
   */
  readonly clients?: ClientSide | undefined;
}

/** How long to wait. */
export interface TimeoutOption {
  /** In milliseconds. */
  readonly timeoutMs?: number | undefined;
}

/**
 * A running deployment of nodes and sentinels. Get one from {@link startCluster}.
 *
 * A method that changes something resolves when it has happened: after `kill()` the process is gone, after
 * `restart()` the node answers.
 */
export class Cluster implements AsyncDisposable {
  /** The name of the (first) master. */
  readonly name: string;
  /** The names of all masters. */
  readonly names: readonly string[];

  readonly #options: ResolvedOptions;
  readonly #servers: Servers;
  readonly #roster: MemberRegistry;
  readonly #discovery: SentinelDiscovery;
  readonly #observers = new Set<Observer>();
  readonly #fastPolling = new FastPolling();
  readonly #planned = new PlannedFailovers();
  #stopped: Promise<void> | undefined;

  /** @internal Use {@link startCluster}. */
  constructor(options: ResolvedOptions, servers: Servers, roster: MemberRegistry) {
    this.name = options.names[0] ?? '';
    this.names = options.names;
    this.#options = options;
    this.#servers = servers;
    this.#roster = roster;
    this.#discovery = new SentinelDiscovery(roster, options);
  }

  /** All nodes, in the order in which they were made: of each name the first master, then its replicas. */
  get nodes(): readonly ClusterNode[] {
    return this.#roster.nodes;
  }

  /**
   * The addresses of all sentinels, to give to a client: those of the start and those that were added, whether they
   * run or not. The position is the number that `stopSentinel()` and others take.
   */
  get sentinels(): readonly Address[] {
    return this.#roster.sentinels.map(({ host, port }) => ({ host, port }));
  }

  /** The handles of all sentinels, in the order of {@link sentinels}. */
  get sentinelHandles(): readonly ClusterSentinel[] {
    return this.#roster.sentinels;
  }

  /** The folder with the servers' configuration and log files. It is removed by {@link stop}. */
  get folder(): string {
    return this.#servers.folder;
  }

  /**
   * The master: the node that most of the running sentinels name, once it says so itself. Waits while there is none.
   *
   * @param name Default: {@link name}.
   * @param options `timeoutMs` is enough by default for an election that has to be repeated.
   */
  async master(name: string = this.name, options: TimeoutOption = {}): Promise<ClusterNode> {
    using poller = new PollingClient();
    return await eventually(() => agreedMaster(poller, this.#roster, name), {
      timeoutMs: options.timeoutMs ?? this.#electionTimeoutMs,
      intervalMs: pollIntervalMs,
      what: `a master of ${name}`,
    });
  }

  /**
   * Waits for the end of a failover: a master other than `old`. If the sentinels call off a failover that `failover()`
   * began, it is ordered again.
   *
   * @param options `timeoutMs` is enough by default for an election that has to be repeated.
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
        return await agreedMaster(poller, this.#roster, name, address);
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
   * The master once a failover is over in every respect: no sentinel has one in progress, all that run agree, and
   * every other node that runs replicates it, which all sentinels know. Sentinel demotes an old master after some
   * ten seconds: here it is done at once.
   *
   * @param name Default: {@link name}.
   * @param options `timeoutMs` defaults to 30000; with 0 it only looks, and changes nothing.
   */
  async settled(name: string = this.name, options: TimeoutOption = {}): Promise<ClusterNode> {
    using poller = new PollingClient();
    const { timeoutMs = 30_000 } = options;
    const limits = { timeoutMs, intervalMs: pollIntervalMs, what: `${name} to be settled` };
    const check = (): Promise<ClusterNode> => settledMaster(poller, this.#roster, name);
    if (timeoutMs === 0) return await eventually(check, limits);
    const settle = async (): Promise<ClusterNode> => {
      await demoteOldMasters(poller, this.#roster, name);
      return await check();
    };
    return await this.#fastPolling.during(this.#roster.reachableSentinels(), () =>
      eventually(settle, limits),
    );
  }

  /** The nodes of a name that are not its master now. */
  async replicas(name: string = this.name): Promise<readonly ClusterNode[]> {
    const master = await this.master(name);
    return this.#roster.nodesOf(name).filter((node) => node !== master);
  }

  /** The node at an address. */
  node(which: MemberName): ClusterNode {
    return this.#roster.node(which);
  }

  /** `SIGKILL`, for a node or a sentinel. */
  async kill(which: MemberName): Promise<void> {
    await this.#roster.member(which).process.kill();
  }

  /** `SIGSTOP`, for a node or a sentinel: connections stay open, new ones are accepted, nothing is answered. */
  async freeze(which: MemberName): Promise<void> {
    await this.#roster.member(which).process.freeze();
  }

  /** `SIGCONT`: ends {@link freeze}. */
  async thaw(which: MemberName): Promise<void> {
    this.#roster.member(which).process.thaw();
  }

  /**
   * Starts a node or a sentinel again, at the same address and with the configuration that it had: a master comes
   * back as a master, until the sentinels demote it. Kills it first if it runs.
   */
  async restart(which: MemberName): Promise<void> {
    const member = this.#roster.member(which);
    await member.process.kill();
    await this.#servers.launch(member);
  }

  /**
   * `SENTINEL FAILOVER`: a planned failover. Asks again while one is in progress or no replica is fit. Resolves when
   * a sentinel has accepted; see {@link masterAfter} for the end.
   *
   * @param name Default: {@link name}.
   * @param options `via` is the sentinel that shall lead, by default the first that runs; `timeoutMs` defaults to
   *   30000: a master that was replaced before is demoted ten seconds later, and fit only then.
   */
  async failover(
    name: string = this.name,
    options: TimeoutOption & { readonly via?: number | MemberName | undefined } = {},
  ): Promise<void> {
    const leader =
      options.via === undefined ? this.#roster.reachableSentinels()[0] : this.#roster.sentinel(options.via);
    if (!leader) throw new Error('No sentinel is running that could lead a failover.');
    const timeoutMs = options.timeoutMs ?? 30_000;
    await eventually(() => this.#planned.begin(leader, name), {
      timeoutMs,
      intervalMs: pollIntervalMs,
      what: `${leader.address} to accept a failover of ${name}`,
    });
  }

  /**
   * Cuts members off from the rest of the cluster, by a partition: a node, a sentinel, or several that still reach
   * each other. Needs `proxied: true`. `cluster`'s own questions and its observers are not affected. Outside Linux
   * connections *of* an isolated member are not cut, only those *to* it.
   *
   * @example
   * ```ts
   * const master = await cluster.master();
   * await cluster.isolate([master, cluster.sentinels[0]], { clients: 'inside' });
   * await cluster.masterAfter(master); // the majority has elected another one, and the clients cannot know
   * await cluster.heal();
   * ```
   */
  async isolate(who: MemberName | readonly MemberName[], options: IsolateOptions = {}): Promise<void> {
    if (!this.#options.proxied)
      throw new Error('isolate() needs a cluster that was started with `proxied: true`.');
    const members = (isList(who) ? who : [who]).map((which) => this.#roster.member(which));
    const { mode = 'blackhole', clients = 'outside' } = options;
    for (const member of members) this.#roster.isolated.add(member);
    await this.#servers.network.isolate(new Set(members.map((member) => member.addresses)), mode, clients);
  }

  /** Ends every partition. What was held back is delivered. */
  async heal(): Promise<void> {
    this.#roster.isolated.clear();
    await this.#servers.network.heal();
  }

  /**
   * The proxy in front of a member, to delay, drip or cut what passes. Its mode belongs to {@link isolate}. Needs
   * `proxied: true`.
   *
   * @example
   * ```ts
   * cluster.proxy(master).delayMs = 50;
   * ```
   */
  proxy(which: MemberName): TcpProxy {
    const proxy = this.#servers.network.proxy(this.#roster.member(which).addresses);
    if (!proxy) throw new Error('proxy() needs a cluster that was started with `proxied: true`.');
    return proxy;
  }

  /** Kills a sentinel. */
  async stopSentinel(which: number | MemberName): Promise<void> {
    await this.#roster.sentinel(which).process.kill();
  }

  /** Starts a stopped sentinel again, with what it knew. Resolves when it and the others see each other. */
  async startSentinel(which: number | MemberName): Promise<void> {
    const sentinel = this.#roster.sentinel(which);
    await this.#servers.launch(sentinel);
    await this.#discovery.introduceOne(sentinel);
  }

  /** Starts one more sentinel. Resolves when it and the others know each other. */
  async addSentinel(): Promise<ClusterSentinel> {
    const [source] = this.#roster.reachableSentinels();
    if (!source) throw new Error('No sentinel is running that could tell a new one about the master.');
    const { names, quorum } = this.#options;
    const groups = await Promise.all(names.map((name) => currentGroup(source, name, quorum)));
    const sentinel = await this.#servers.sentinel(groups);
    await this.#servers.launch(sentinel);
    this.#roster.sentinels.push(sentinel);
    for (const observer of this.#observers) observer.watchSentinel(sentinel);
    await this.#discovery.introduceOne(sentinel);
    return sentinel;
  }

  /**
   * Sends `SENTINEL RESET *` to every running sentinel, so that it forgets the members that are gone. Resolves when the
   * sentinels have found the running members again.
   */
  async resetSentinels(): Promise<void> {
    const reachable = this.#roster.reachableSentinels();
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
    return await this.#roster.sentinel(which).command(...args);
  }

  /**
   * Records what every sentinel publishes and which role every node has, past the proxies. Resolves when it listens.
   *
   * @example
   * ```ts
   * await using observer = await cluster.observe();
   * await cluster.failover();
   * const { atMs } = await observer.waitFor((seen) => seen.kind === 'event' && seen.channel === '+switch-master');
   * ```
   */
  async observe(options: ObserverOptions = {}): Promise<Observer> {
    const observer = new Observer(options, () => this.#observers.delete(observer));
    this.#observers.add(observer);
    for (const node of this.#roster.nodes) observer.watchNode(node);
    for (const sentinel of this.#roster.sentinels) observer.watchSentinel(sentinel);
    await observer.ready();
    return observer;
  }

  /** Kills every server, frozen ones too, closes proxies and observers and removes the folder. May be called twice. */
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

  /** Sentinels that vote each for themselves try again after twice the failover timeout. */
  get #electionTimeoutMs(): number {
    const { downAfterMs, failoverTimeoutMs } = this.#options;
    return downAfterMs + 2 * failoverTimeoutMs + 20_000;
  }
}

function isList(who: MemberName | readonly MemberName[]): who is readonly MemberName[] {
  return Array.isArray(who);
}
