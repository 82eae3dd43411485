import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver } from '@switchmaster/core';
import {
  type Cluster,
  startCluster,
  startProxy,
  type TcpProxy,
  until,
  Writer,
  type WriterStats,
} from '@switchmaster/testing';
import { type ClientName, RunningClient } from './resolver-clients.ts';

const clientNames: readonly ClientName[] = ['ioredis', 'node-redis', 'proxy'];
const writesPerSecond = 100;

/** Runs one planned failover per seed on one deployment, whose replica is `lagMs` behind. */
export async function runLossyFailovers(
  seeds: Iterable<number>,
  lagMs: number,
  onResult: (writers: readonly WriterStats[]) => void,
): Promise<void> {
  await using cluster = await startCluster({
    replicas: 1,
    downAfterMs: 10_000,
    // After this time, the sentinels would make the replica bypass the proxy.
    failoverTimeoutMs: 60_000,
  });
  for (const seed of seeds) onResult(await runRound(cluster, lagMs, seed));
}

async function runRound(cluster: Cluster, lagMs: number, seed: number): Promise<WriterStats[]> {
  const old = await cluster.settled();
  await old.command('FLUSHALL');
  await using link = await startProxy({ to: old });
  await replicateThrough(link, cluster);
  const clients = clientNames.map((client, index) => {
    const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    return { resolver, running: new RunningClient(client, resolver, `${seed}:${index}:`, writesPerSecond) };
  });
  // This client knows nothing of the failover, and keeps raising the old master's offset.
  using plain = await old.client();
  const other = new Writer({ set: (key, value) => plain.command('SET', key, value), perSecond: 500 });
  try {
    await Promise.all(clients.map(({ running }) => running.writer.more(3)));
    const switched = new Set<object>();
    for (const { resolver } of clients) resolver.on('switch', () => switched.add(resolver));
    other.start();
    await sleep((link.delayMs = lagMs));
    await cluster.failover(undefined, { via: seed % cluster.sentinels.length });
    const master = await cluster.masterAfter(old);
    await until(() => switched.size === clients.length);
    return await Promise.all(clients.map(({ running }) => running.finish(master)));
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
