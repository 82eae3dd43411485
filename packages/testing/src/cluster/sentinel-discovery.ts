import { formatAddress } from '../wire/address.ts';
import type { ResolvedOptions } from './cluster-options.ts';
import { eventually } from '../eventually.ts';
import type { ClusterNode, ClusterSentinel } from './member.ts';
import { pollIntervalMs, PollingClient } from './polling-client.ts';
import { toList, toText } from '../wire/resp.ts';
import type { MemberRegistry } from './member-registry.ts';
import { checkView, sendHello, masterAddress } from './sentinel-view.ts';

/** Speeds up the sentinels' discovery of each other, which normally takes seconds, and waits until it is complete. */
export class SentinelDiscovery {
  readonly #registry: MemberRegistry;
  readonly #options: Pick<ResolvedOptions, 'names' | 'startTimeoutMs'>;

  constructor(registry: MemberRegistry, options: Pick<ResolvedOptions, 'names' | 'startTimeoutMs'>) {
    this.#registry = registry;
    this.#options = options;
  }

  /** Resolves when every sentinel could lead a failover. */
  async introduceAll(): Promise<void> {
    const { sentinels } = this.#registry;
    await this.#sendHellos(sentinels.flatMap((one) => sentinels.map((other) => [one, other] as const)));
    await this.#check(sentinels, true);
  }

  /** Resolves when a sentinel that has just started and the other reachable sentinels know each other. */
  async introduceOne(sentinel: ClusterSentinel): Promise<void> {
    const others = this.#registry.reachableSentinels().filter((other) => other !== sentinel);
    await this.#sendHellos(
      others.flatMap((other) => [[sentinel, other] as const, [other, sentinel] as const]),
    );
    await this.#check([sentinel, ...others], false);
  }

  async #sendHellos(pairs: readonly (readonly [ClusterSentinel, ClusterSentinel])[]): Promise<void> {
    const distinct = pairs.filter(([one, other]) => one !== other);
    const { names, startTimeoutMs: timeoutMs } = this.#options;
    // A sentinel that is starting at the same time may not be listening yet.
    const send = (one: ClusterSentinel, other: ClusterSentinel, name: string): Promise<void> =>
      eventually(() => sendHello(one, other, name), {
        timeoutMs,
        intervalMs: pollIntervalMs,
        what: `the sentinels ${one.address} and ${other.address} to reply`,
      });
    await Promise.all(distinct.flatMap(([one, other]) => names.map((name) => send(one, other, name))));
  }

  async #check(sentinels: readonly ClusterSentinel[], healthy: boolean): Promise<void> {
    const { names, startTimeoutMs: timeoutMs } = this.#options;
    using poller = new PollingClient();
    const waitForView = (sentinel: ClusterSentinel, name: string): Promise<void> =>
      eventually(() => this.#checkOne(poller, sentinel, name, healthy), {
        timeoutMs,
        intervalMs: pollIntervalMs,
        what: 'the sentinels to discover all members',
      });
    await Promise.all(sentinels.flatMap((sentinel) => names.map((name) => waitForView(sentinel, name))));
  }

  async #checkOne(
    poller: PollingClient,
    sentinel: ClusterSentinel,
    name: string,
    healthy: boolean,
  ): Promise<void> {
    const master = await masterAddress(poller, sentinel, name);
    const nodes = this.#registry.nodesOf(name);
    const replicas = healthy
      ? nodes.filter(({ address }) => address !== master)
      : await this.#replicasOf(nodes.find(({ address }) => address === master));
    const others = this.#registry.reachableSentinels().filter((other) => other !== sentinel);
    await checkView(poller, sentinel, { name, replicas, others, healthy });
  }

  /** The running replicas of this master. An old master that has just restarted is not among them yet. */
  async #replicasOf(master: ClusterNode | undefined): Promise<readonly ClusterNode[]> {
    if (!master || !this.#registry.isReachable(master)) return [];
    const rows = toList(toList(await master.command('ROLE'))[2] ?? null).map(toList);
    const listed = new Set(
      rows.map(([host, port]) => formatAddress({ host: toText(host), port: Number(port) })),
    );
    return this.#registry
      .nodesOf(master.name)
      .filter((node) => listed.has(node.address) && this.#registry.isReachable(node));
  }
}
