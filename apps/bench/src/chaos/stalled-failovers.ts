import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, type ClusterNode, randomStall, type Stall, startCluster } from '@switchmaster/testing';
import type { ClientStats } from './client-host.ts';
import { ClientProcess } from './client-process.ts';

/** The client spec for each name that `--client` accepts. */
export const stallClients: Readonly<Record<string, string>> = {
  ioredis: 'switchmaster-ioredis6',
  'node-redis': 'switchmaster-node-redis6-default',
  glide: 'switchmaster-valkey-glide',
  proxy: 'switchmaster-proxy',
};

/** The result of one planned failover during which the clients were stalled. */
export interface StalledFailover {
  readonly seed: number;
  readonly stall: Stall;
  readonly clients: readonly (ClientStats & Resends)[];
}

interface Resends {
  /** Writes that ran on the old master and were sent to the new one too. */
  readonly resent: number;
  /** Those that the new master had already received through replication. */
  readonly duplicated: number;
}

/** The slow log records every command with the address of its sender, which shows the writes that were resent. */
const nodeConfig = { 'slowlog-log-slower-than': '0', 'slowlog-max-len': '100000' };

/** How long after its start a round sends `SENTINEL FAILOVER`. A stall can start up to this much earlier. */
const failoverAtMs = 100;

/** Runs one failover per seed on one deployment. Several runs can share the iterator of seeds. */
export async function runStalledFailovers(
  seeds: Iterable<number>,
  clientNames: readonly string[],
  onResult: (result: StalledFailover) => void,
): Promise<void> {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 10_000, nodeConfig });
  await using clients = new ClientProcess();
  const specs = Object.entries(stallClients).filter(([name]) => clientNames.includes(name));
  const { name, sentinels } = cluster;
  await clients.connect(Object.fromEntries(specs), { name, sentinels, address: await cluster.master() });
  for (const seed of seeds) onResult(await runRound(cluster, clients, seed));
  const problems = await clients.call('close');
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

async function runRound(cluster: Cluster, clients: ClientProcess, seed: number): Promise<StalledFailover> {
  const old = await cluster.settled();
  await old.command('FLUSHALL');
  await Promise.all(cluster.nodes.map((node) => node.command('SLOWLOG', 'RESET')));
  await clients.call('start', String(seed), 500);
  await clients.call('more', 50);

  const stall = randomStall(seed);
  // The proxy is a process of its own, so it is stopped independently of the application.
  const proxyStall = randomStall(-seed - 1);
  const [master] = await Promise.all([
    sleep(failoverAtMs).then(async () => {
      await cluster.failover();
      return await cluster.masterAfter(old);
    }),
    sleep(failoverAtMs + stall.startMs).then(() => clients.stall(stall)),
    sleep(failoverAtMs + proxyStall.startMs).then(() => clients.stopProxy(proxyStall.durationMs)),
  ]);
  await clients.call('more', 50);
  await clients.call('stop', 20_000);

  const [onOld, onNew] = await Promise.all([keysSetOn(old, cluster), keysSetOn(master, cluster)]);
  const results = (await clients.verify(master)).map((result) => {
    const resent = [...onNew.byClients].filter(
      (key) => key.startsWith(`${seed}:${result.client}:`) && onOld.byClients.has(key),
    );
    const duplicated = resent.filter((key) => onNew.byReplication.has(key));
    return { ...result, resent: resent.length, duplicated: duplicated.length };
  });
  return { seed, stall, clients: results };
}

async function keysSetOn(
  node: ClusterNode,
  { nodes }: Cluster,
): Promise<Record<'byClients' | 'byReplication', ReadonlySet<string>>> {
  type Entry = readonly [id: number, time: number, duration: number, args: readonly string[], sender: string];
  // The reply can have megabytes, which take seconds to parse on a busy machine.
  using connection = await node.client({ timeoutMs: 120_000 });
  const log = (await connection.command('SLOWLOG', 'GET', 100_000)) as readonly Entry[];
  const isNode = (sender: string): boolean => nodes.some(({ address }) => address === sender);
  const keys = { byClients: new Set<string>(), byReplication: new Set<string>() };
  for (const [, , , [command = '', key = ''], sender] of log)
    if (/^set$/i.test(command)) keys[isNode(sender) ? 'byReplication' : 'byClients'].add(key);
  return keys;
}
