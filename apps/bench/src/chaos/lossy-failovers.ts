import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver, type NodeAddress, type ResolverOptions } from '@switchmaster/core';
import {
  type Cluster,
  type ClusterNode,
  startCluster,
  startProxy,
  type TcpProxy,
  until,
  Writer,
  type WriterStats,
} from '@switchmaster/testing';
import { type Random, seededRandom } from './random.ts';
import { type ClientName, RunningClient } from './resolver-clients.ts';

export const lossFaults = [
  'none',
  'lag',
  'broken-link',
  'unreachable-leader',
  'distant-leader',
  'no-hold',
] as const;
export type LossFault = (typeof lossFaults)[number];

export interface LossOptions {
  readonly fault: readonly LossFault[];
  /** The replication lag of the fault `lag`, in milliseconds. Default: random. */
  readonly lag?: number | undefined;
  /** Writes per second of each client. */
  readonly rate: number;
}

/** What one client's resolver claimed about a failover, and what happened. */
export interface Claim extends Pick<WriterStats, 'lost' | 'failed' | 'longestGapMs'> {
  readonly seed: number;
  readonly fault: LossFault;
  readonly mayReadInfo: boolean;
  readonly lossless: boolean;
}

const withoutInfo = { username: 'no-info', password: 'secret' };

const subjects: readonly { client: ClientName; node?: ResolverOptions['node'] }[] = [
  { client: 'ioredis' },
  { client: 'node-redis' },
  { client: 'proxy' },
  { client: 'node-redis', node: withoutInfo },
];

/** Runs one planned failover per seed on one deployment, each with a random fault. */
export async function runLossyFailovers(
  seeds: Iterable<number>,
  options: LossOptions,
  onResult: (claims: readonly Claim[]) => void,
): Promise<void> {
  await using cluster = await startCluster({
    replicas: 1,
    downAfterMs: 10_000,
    // After this time, the sentinels would make the replica bypass the proxy.
    failoverTimeoutMs: 60_000,
    nodeUsers: [`user ${withoutInfo.username} on >${withoutInfo.password} ~* &* +@all -info`],
  });
  for (const seed of seeds) onResult(await runRound(cluster, options, seed));
}

async function runRound(cluster: Cluster, options: LossOptions, seed: number): Promise<Claim[]> {
  const random = seededRandom(seed);
  const fault = random.pick(options.fault);
  const old = await cluster.settled();
  await old.command('FLUSHALL');
  await using link = await startProxy({ to: old });
  if (fault === 'lag' || fault === 'broken-link') await replicateThrough(link, cluster);
  const via = random.int(0, 2);
  const leader = cluster.sentinels[via] ?? old;
  await using route = await startProxy({
    to: leader,
    delayMs: 100,
    mode: fault === 'distant-leader' ? 'pass' : 'blackhole',
  });
  const isRerouted = ({ port }: NodeAddress): boolean => fault.endsWith('-leader') && port === leader.port;
  const clients = subjects.map(({ client, node }, index) => {
    const mapAddress = (address: NodeAddress): NodeAddress =>
      isRerouted(address) ? { host: route.host, port: route.port } : address;
    const resolver = createResolver({
      name: cluster.name,
      sentinels: cluster.sentinels,
      node,
      mapAddress,
      ...(fault === 'no-hold' && { hold: false }),
    });
    const verdicts: boolean[] = [];
    resolver.on('switch', ({ from, lossless = false }) => from && verdicts.push(lossless));
    const running = new RunningClient(client, resolver, `${seed}:${index}:`, options.rate);
    return { resolver, verdicts, running, mayReadInfo: node === undefined };
  });
  // This client knows nothing of the failover, and keeps raising the old master's offset.
  using plain = await old.client();
  const other = new Writer({ set: (key, value) => plain.command('SET', key, value), perSecond: 500 });
  try {
    await Promise.all(clients.map(({ running }) => running.writer.more(3)));
    if (fault === 'distant-leader')
      await until(() =>
        clients.every(({ resolver }) => resolver.topology.sentinels.every(({ master }) => master)),
      );
    other.start();
    if (fault === 'lag') await sleep((link.delayMs = options.lag ?? random.pick([2, 5, 10, 25, 100, 300])));
    const [master] = await Promise.all([
      failOver(cluster, old, via),
      fault === 'broken-link' && breakLink(link, random),
    ]);
    return await Promise.all(
      clients.map(async ({ running, verdicts, mayReadInfo }) => {
        await until(() => verdicts.length > 0);
        const { lost, failed, longestGapMs } = await running.finish(master);
        return { seed, fault, mayReadInfo, lossless: verdicts.every(Boolean), lost, failed, longestGapMs };
      }),
    );
  } finally {
    await other.stop();
    await Promise.all(clients.map(({ resolver }) => resolver.close()));
  }
}

async function replicateThrough({ host, port }: TcpProxy, cluster: Cluster): Promise<void> {
  for (const replica of await cluster.replicas()) {
    await replica.command('REPLICAOF', host, port);
    await until(async () => ((await replica.command('ROLE')) as readonly unknown[])[3] === 'connected');
  }
}

async function failOver(cluster: Cluster, old: ClusterNode, via: number): Promise<ClusterNode> {
  await cluster.failover(undefined, { via });
  return await cluster.masterAfter(old);
}

/** The promotion comes 100 to 300 ms after `SENTINEL FAILOVER`. */
async function breakLink(link: TcpProxy, random: Random): Promise<void> {
  await sleep(random.int(0, 250));
  await link.setMode(random.pick(['blackhole', 'refuse']));
}
