import assert from 'node:assert/strict';
import type { Address } from '../wire/address.ts';
import { retryOnStall } from '../stalls/retry.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { startCluster } from '../cluster/start-cluster.ts';
import type { ClusterOptions } from '../cluster/cluster-options.ts';
import { eventually } from '../eventually.ts';
import type { ClusterNode, ClusterSentinel, Member } from '../cluster/member.ts';
import { waitForReplicationStream } from './replication-stream.ts';
import { Writer, type ReadMany, type WriterStats, type WriterOptions } from '../writer.ts';
import type {
  ConformanceCapabilities,
  ConformanceClient,
  ConformanceStats,
  ConformanceHarness,
  ConformanceOptions,
  ConformanceResolver,
  ConformanceSentinelSet,
} from './types.ts';

/** A fault, and the checks on how a client handles it. */
export interface Scenario {
  readonly title: string;
  /** Options for the scenario's deployment. */
  readonly cluster?: ClusterOptions | undefined;
  /** The scenario is skipped for clients without this capability. */
  readonly needs?: 'pubSub' | 'blocking' | 'duplicate' | 'replicas' | 'stalls' | undefined;
  /** Whether the system cannot run it. */
  readonly skip?: boolean | undefined;
  /** Whether it also runs with `scenarios: 'brief'`. */
  readonly brief?: true | undefined;
  readonly run: (run: ScenarioRun) => Promise<void>;
}

/** A connected client and its resolver. */
export interface Started {
  readonly resolver: ConformanceResolver;
  readonly client: ConformanceClient;
}

/** The most writes that can be in flight when a server fails. No client can know whether they ran. */
export const maxInFlight = 50;

/**
 * Writes were rejected in a planned failover. That is the correct outcome for a write whose reply came during an
 * event-loop stall, so this is the only failure after which a scenario is retried.
 */
class RejectedWrites extends Error {}

/** One run of a scenario. It owns the cluster, and the clients and resolvers to close afterwards. */
export class ScenarioRun {
  readonly cluster: Cluster;
  readonly capabilities: ConformanceCapabilities;
  readonly #scenario: Scenario;
  readonly #harness: ConformanceHarness;
  readonly #report: (stats: ConformanceStats) => void;
  readonly #writers: Writer[] = [];
  readonly #clients: ConformanceClient[] = [];
  readonly #resolvers: (ConformanceResolver | ConformanceSentinelSet)[] = [];

  private constructor(
    scenario: Scenario,
    harness: ConformanceHarness,
    { capabilities = {}, report = () => {} }: ConformanceOptions,
    cluster: Cluster,
  ) {
    this.#scenario = scenario;
    this.#harness = harness;
    this.#report = report;
    this.capabilities = capabilities;
    this.cluster = cluster;
  }

  static async run(
    scenario: Scenario,
    harness: ConformanceHarness,
    options: ConformanceOptions,
  ): Promise<void> {
    await retryOnStall(() => ScenarioRun.#once(scenario, harness, options), {
      // A stall of `hold.leadMs`, 10 by default, can delay a reply past the promotion. It may be measured as 8.
      stallMs: 8,
      during: 'failover',
      shouldRetry: (error) => error instanceof RejectedWrites,
      onRetry: (_, stalledMs) =>
        options.report?.({ harness: harness.name, scenario: scenario.title, stalledMs }),
    });
  }

  static async #once(
    scenario: Scenario,
    harness: ConformanceHarness,
    options: ConformanceOptions,
  ): Promise<void> {
    const cluster = await startCluster({ ...options.cluster, ...scenario.cluster });
    const run = new ScenarioRun(scenario, harness, options, cluster);
    try {
      await waitForReplicationStream(cluster);
      await scenario.run(run);
    } catch (error) {
      if (error instanceof Error) error.message += run.#describeState();
      throw error;
    } finally {
      await run.#cleanUp();
    }
  }

  /** Creates a resolver and a connected client. */
  async start(): Promise<Started> {
    const resolver = this.resolver();
    const client = await this.connect(resolver);
    await client.command('PING');
    return { resolver, client };
  }

  resolver(
    options: { name?: string; sentinels?: readonly Address[] | ConformanceSentinelSet } = {},
  ): ConformanceResolver {
    const { name = this.cluster.name, sentinels = this.cluster.sentinels } = options;
    return this.#closeLater(this.#harness.createResolver({ name, sentinels }));
  }

  sentinelSet(): ConformanceSentinelSet {
    return this.#closeLater(this.#harness.createSentinelSet({ sentinels: this.cluster.sentinels }));
  }

  async connect(
    resolver: ConformanceResolver,
    role: 'master' | 'replica' = 'master',
  ): Promise<ConformanceClient> {
    return this.destroyLater(await this.#harness.connect(resolver, { role }));
  }

  destroyLater(client: ConformanceClient): ConformanceClient {
    this.#clients.push(client);
    return client;
  }

  write(client: ConformanceClient, options: Partial<WriterOptions> = {}): Writer {
    const writer = new Writer({ set: (key, value) => client.command('SET', key, value), ...options });
    this.#writers.push(writer);
    writer.start();
    return writer;
  }

  /** Stops the writer, and verifies its writes on the final master. */
  async finish(writer: Writer, master: ClusterNode, label: string = ''): Promise<WriterStats> {
    await writer.stop();
    const stats = await writer.check(readFrom(master));
    this.report(stats, label);
    return stats;
  }

  report(stats: Omit<ConformanceStats, 'harness' | 'scenario'>, label: string = ''): void {
    const scenario = [this.#scenario.title, label].filter(Boolean).join(': ');
    this.#report({ harness: this.#harness.name, scenario, ...stats });
  }

  /** While the old master is alive, no write may be lost, fail or hang. */
  assertLossless({ lost, failed, hung, errors }: WriterStats): void {
    assert.deepEqual({ lost, hung }, { lost: 0, hung: 0 });
    if (failed > 0) throw new RejectedWrites(`${failed} writes failed: ${errors.join('; ')}`);
  }

  /** How many in-flight writes may fail when a connection breaks, according to the client's resend policy. */
  get maxFailures(): number {
    return this.capabilities.inFlight === 'rejected' ? maxInFlight : 0;
  }

  /** After a crash, only the writes that were in flight may fail or be lost. */
  assertRecovered({ lost, failed, hung, errors }: WriterStats): void {
    assert.equal(hung, 0);
    assert.ok(failed <= this.maxFailures, `${failed} writes failed: ${errors.join('; ')}`);
    // A killed master loses the writes that no replica has yet.
    assert.ok(lost <= maxInFlight, `${lost} acknowledged writes were lost`);
  }

  /** Runs a planned failover. Retries if the leader aborts it while the replicas are still being reconfigured. */
  failOver(old: ClusterNode, leader: number): Promise<ClusterNode> {
    const attempt = async (): Promise<ClusterNode> => {
      await this.cluster.failover(old.name, { via: leader });
      return this.cluster.masterAfter(old, { timeoutMs: 5000 });
    };
    return eventually(attempt, { timeoutMs: 30_000, what: `a failover led by sentinel ${leader}` });
  }

  /** Waits until every replica is connected to the master, so that a lagging one cannot be promoted. */
  async waitForReplicas(master: ClusterNode): Promise<void> {
    const isInSync = async (node: ClusterNode): Promise<boolean> => {
      const role = await node.command('ROLE');
      if (!Array.isArray(role) || role[0] !== 'slave') return true;
      return role[1] === master.host && role[2] === master.port && role[3] === 'connected';
    };
    const all = async (): Promise<boolean> =>
      (await Promise.all(this.cluster.nodes.map(isInSync))).every(Boolean);
    await eventually(all, { timeoutMs: 20_000, what: 'the replicas to be in sync' });
  }

  sentinel(index: number): ClusterSentinel {
    const sentinel = this.cluster.sentinelHandles[index];
    assert.ok(sentinel, `there is no sentinel ${index}`);
    return sentinel;
  }

  /** The client connections on all running servers. */
  async connections(): Promise<string[]> {
    const members = [...this.cluster.nodes, ...this.cluster.sentinelHandles];
    const running = members.filter((member) => member.state === 'running');
    return (await Promise.all(running.map((member) => connectionsTo(member)))).flat();
  }

  /** The state of the nodes and resolvers, to append to the error of a failed scenario. */
  #describeState(): string {
    const topologies = this.#resolvers.flatMap((one) =>
      'topology' in one ? [JSON.stringify(one.topology)] : [],
    );
    return [`\nNodes: ${this.cluster.nodes.map(({ address, state }) => `${address} ${state}`).join(', ')}`]
      .concat(topologies)
      .join('\nResolver: ');
  }

  async #cleanUp(): Promise<void> {
    await Promise.all(this.#writers.map((writer) => writer.stop({ timeoutMs: 0 })));
    for (const client of this.#clients) client.destroy();
    await Promise.all(this.#resolvers.toReversed().map((resolver) => resolver.close()));
    await this.cluster.stop();
  }

  #closeLater<T extends ConformanceResolver | ConformanceSentinelSet>(one: T): T {
    this.#resolvers.push(one);
    return one;
  }
}

function readFrom(node: ClusterNode): ReadMany {
  return async (keys) => {
    const values = await node.command('MGET', ...keys);
    return Array.isArray(values) ? values.map((value) => (value === null ? null : String(value))) : [];
  };
}

/** The `CLIENT LIST` lines of a server, excluding sentinels, replication and this query's own connection. */
export async function connectionsTo(member: Member): Promise<string[]> {
  const reply = await member.command('CLIENT', 'LIST');
  const list = typeof reply === 'string' ? reply.trim().split('\n') : [];
  return list.filter((line) => !/ name=sentinel-| flags=\S*[SM]| cmd=client/.test(line));
}
