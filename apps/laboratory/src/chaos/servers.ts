import { type Cluster, type ClusterNode, type ClusterSentinel, startCluster } from '@switchmaster/testing';

/** The clients of this process connect from here. Each server has another address. */
const clientSource = '127.0.0.1';

/** A deployment that is broken at random, and mended. */
export class Servers implements AsyncDisposable {
  readonly cluster: Cluster;
  readonly #retired = new Set<ClusterSentinel>();
  #forgotten = 0;

  private constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  static async start(): Promise<Servers> {
    const cluster = await startCluster({
      proxied: true,
      downAfterMs: 1000,
      // The sentinels may elect again after twice this time.
      failoverTimeoutMs: 2000,
      // A restarted node has to have its data. It writes them before it replies, and no crash here takes the system down.
      nodeConfig: { appendonly: 'yes', appendfsync: 'no' },
    });
    const servers = new Servers(cluster);
    await servers.#hurrySentinels();
    return servers;
  }

  async onMaster(act: (master: ClusterNode) => unknown): Promise<void> {
    // During another fault there may be no master.
    const master = await this.cluster.master(undefined, { timeoutMs: 3000 }).catch(() => undefined);
    if (master?.state === 'running') await act(master);
  }

  async onReplica(dice: number, act: (replica: ClusterNode) => unknown): Promise<void> {
    const replicas = await this.cluster.replicas().catch(() => []);
    const running = replicas.filter(({ state }) => state === 'running');
    const replica = running[dice % Math.max(1, running.length)];
    if (replica) await act(replica);
  }

  /** Spares the last two sentinels: without a majority no failover would end within the episode. */
  async onSentinel(dice: number, act: (sentinel: ClusterSentinel) => unknown): Promise<void> {
    const running = this.#runningSentinels;
    const sentinel = running[dice % running.length];
    if (sentinel && running.length > 2) await act(sentinel);
  }

  strandClients(node: ClusterNode): void {
    this.cluster.proxy(node).blackholeExisting((source) => source === clientSource);
  }

  /** Kills a sentinel for good, and starts a new one at another address. */
  async replaceSentinel(dice: number): Promise<void> {
    await this.onSentinel(dice, async (sentinel) => {
      await this.cluster.kill(sentinel);
      this.#retired.add(sentinel);
      await this.cluster.addSentinel();
    });
  }

  async tellSentinels(...command: readonly (string | number)[]): Promise<void> {
    await Promise.all(this.#runningSentinels.map((sentinel) => sentinel.command(...command)));
  }

  /** Starts and connects all servers again. Resolves with the master when the failovers are over. */
  async mend(): Promise<ClusterNode> {
    const { cluster } = this;
    await cluster.heal();
    for (const node of cluster.nodes) {
      Object.assign(cluster.proxy(node), { delayMs: 0, throttle: undefined });
      if (node.state === 'frozen') await cluster.thaw(node);
      if (node.state === 'stopped') await cluster.restart(node);
    }
    for (const sentinel of cluster.sentinelHandles)
      if (sentinel.state === 'stopped' && !this.#retired.has(sentinel)) await cluster.startSentinel(sentinel);
    await this.#hurrySentinels();
    if (this.#retired.size > this.#forgotten) {
      // Each sentinel that was replaced still counts as one. With enough of them no majority would be left.
      this.#forgotten = this.#retired.size;
      await cluster.settled(undefined, { timeoutMs: 60_000 });
      await cluster.resetSentinels();
    }
    return await cluster.settled(undefined, { timeoutMs: 60_000 });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cluster.stop();
  }

  get #runningSentinels(): readonly ClusterSentinel[] {
    return this.cluster.sentinelHandles.filter(({ state }) => state === 'running');
  }

  /** With shorter periods the sentinels demote an old master after about three seconds instead of ten. */
  async #hurrySentinels(): Promise<void> {
    await this.tellSentinels('SENTINEL', 'DEBUG', 'PUBLISH-PERIOD', 500, 'INFO-PERIOD', 1000);
  }
}
