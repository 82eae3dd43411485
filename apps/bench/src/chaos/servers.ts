import {
  type Cluster,
  type ClusterNode,
  type ClusterSentinel,
  eventually,
  startCluster,
} from '@switchmaster/testing';

/** Source address of this process's clients. Each server has a different loopback address. */
const clientSource = '127.0.0.1';

/** The sentinels have not agreed on one master that all nodes replicate. */
export class UnsettledError extends Error {}

/** A deployment with methods to inject faults and to restore it. */
export class Servers implements AsyncDisposable {
  readonly cluster: Cluster;
  readonly #replaced = new Set<ClusterSentinel>();
  readonly #blackholed = new Set<ClusterNode>();
  readonly #isolated = new Set<ClusterNode>();
  #replacedAtLastReset = 0;

  private constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  static async start(): Promise<Servers> {
    const cluster = await startCluster({
      proxied: true,
      downAfterMs: 1000,
      // The sentinels retry a failed election after twice this time.
      failoverTimeoutMs: 2000,
      // A restarted node must keep its data. No fsync is needed, because only processes are killed.
      nodeConfig: { appendonly: 'yes', appendfsync: 'no' },
    });
    const servers = new Servers(cluster);
    await servers.#shortenSentinelPeriods();
    return servers;
  }

  async onMaster(action: (master: ClusterNode) => unknown): Promise<void> {
    // During another fault there may be no master.
    const master = await this.cluster.master(undefined, { timeoutMs: 3000 }).catch(() => undefined);
    if (master?.state === 'running') await action(master);
  }

  async onReplica(random: number, action: (replica: ClusterNode) => unknown): Promise<void> {
    const replicas = await this.cluster.replicas().catch(() => []);
    const running = replicas.filter(({ state }) => state === 'running');
    const replica = running[random % Math.max(1, running.length)];
    if (replica) await action(replica);
  }

  /** Leaves at least two sentinels running: a failover needs a majority. */
  async onSentinel(random: number, action: (sentinel: ClusterSentinel) => unknown): Promise<void> {
    const running = this.#runningSentinels;
    const sentinel = running[random % running.length];
    if (sentinel && running.length > 2) await action(sentinel);
  }

  async isolate(node: ClusterNode): Promise<void> {
    this.#isolated.add(node);
    await this.cluster.isolate(node);
  }

  blackholeClients(node: ClusterNode): void {
    this.#blackholed.add(node);
    this.cluster.proxy(node).blackholeExisting((source) => source === clientSource);
  }

  /** Kills a sentinel permanently and starts a new one at another address. */
  async replaceSentinel(random: number): Promise<void> {
    await this.onSentinel(random, async (sentinel) => {
      await this.cluster.kill(sentinel);
      this.#replaced.add(sentinel);
      await this.cluster.addSentinel();
    });
  }

  async sendToSentinels(...command: readonly (string | number)[]): Promise<void> {
    await Promise.all(this.#runningSentinels.map((sentinel) => sentinel.command(...command)));
  }

  /** Undoes all faults. Resolves with the master once no failover is in progress. */
  async restore(): Promise<ClusterNode> {
    const { cluster } = this;
    await cluster.heal();
    this.#closeStuckConnections();
    for (const node of cluster.nodes) {
      Object.assign(cluster.proxy(node), { delayMs: 0, throttle: undefined });
      if (node.state === 'frozen') await cluster.thaw(node);
      if (node.state === 'stopped') await cluster.restart(node);
    }
    for (const sentinel of cluster.sentinelHandles)
      if (sentinel.state === 'stopped' && !this.#replaced.has(sentinel))
        await cluster.startSentinel(sentinel);
    await this.#shortenSentinelPeriods();
    if (this.#replaced.size > this.#replacedAtLastReset) {
      // Replaced sentinels count towards the majority until `SENTINEL RESET` removes them.
      this.#replacedAtLastReset = this.#replaced.size;
      await this.settled();
      await cluster.resetSentinels();
    }
    return await this.settled();
  }

  /** Resolves with the master once all other nodes replicate it. */
  async settled(): Promise<ClusterNode> {
    try {
      return await this.cluster.settled(undefined, { timeoutMs: 60_000 });
    } catch (cause) {
      throw new UnsettledError((cause as Error).message, { cause });
    }
  }

  /** Deletes all keys, and waits for the replicas, so that the next episode starts without lag. */
  async flush(): Promise<void> {
    const flushMaster = async (): Promise<void> => {
      using client = await (await this.settled()).client();
      await client.command('FLUSHALL');
      await client.command('WAIT', this.cluster.nodes.length - 1, 0);
    };
    // A stall of this process, which proxies all servers, can cause another failover.
    await eventually(flushMaster, { timeoutMs: 60_000, what: 'all nodes to be flushed' });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cluster.stop();
  }

  get #runningSentinels(): readonly ClusterSentinel[] {
    return this.cluster.sentinelHandles.filter(({ state }) => state === 'running');
  }

  /** A client notices dropped connections only if a new one succeeds. See "Stuck connections" in the manual's limits. */
  #closeStuckConnections(): void {
    for (const node of this.#blackholed.intersection(this.#isolated)) this.cluster.proxy(node).cut();
    this.#blackholed.clear();
    this.#isolated.clear();
  }

  /** With shorter periods the sentinels demote an old master after about three seconds instead of ten. */
  async #shortenSentinelPeriods(): Promise<void> {
    await this.sendToSentinels('SENTINEL', 'DEBUG', 'PUBLISH-PERIOD', 500, 'INFO-PERIOD', 1000);
  }
}
