import { setTimeout as sleep } from 'node:timers/promises';
import type { DurableWriteOptions, ResolverOptions } from '@switchmaster/core';
import { type Cluster, type ClusterNode, eventually, startCluster, Writer } from '@switchmaster/testing';
import { ioredis } from '../clients/ioredis.ts';
import { nodeRedis } from '../clients/node-redis.ts';

export type ClientName = 'ioredis' | 'node-redis';

export const clientNames: readonly ClientName[] = ['ioredis', 'node-redis'];

/** The client library, and whether its writes wait for replicas. */
export interface WriterSetup {
  readonly client: ClientName;
  readonly durable: DurableWriteOptions | undefined;
}

/** A client's write counts for one crash. */
export interface CrashStats {
  readonly setup: WriterSetup;
  readonly acked: number;
  readonly lost: number;
  /** No replica confirmed the write or the connection was lost. */
  readonly rejected: number;
}

/** Simulated replication latency. Without it, no write would be unreplicated when the master is killed. */
const replicationDelayMs = 1;
/** How long a client writes after its first acknowledgements, before the master is killed. */
const writingMs = 250;

/** Kills `kills` masters per client. The same sentinels monitor all of them. */
export async function runCrashes(
  setups: readonly WriterSetup[],
  kills: number,
): Promise<readonly CrashStats[]> {
  const masters = setups.flatMap((setup, i) =>
    Array.from({ length: kills }, (_, n) => ({ setup, name: `client${i}-${n}` })),
  );
  const names = masters.map(({ name }) => name);
  await using cluster = await startCluster({ names, replicas: 1, proxied: true });
  await Promise.all(names.map((name) => cluster.settled(name)));
  const crashes = masters.map(async ({ setup, name }, n) => {
    // Stagger the crashes: each client writes while the previous master is being replaced.
    await sleep(n * (writingMs + 100));
    const old = await cluster.master(name);
    cluster.proxy(old).delayMs = replicationDelayMs;
    return await crashWhileWriting(cluster, old, setup);
  });
  return await Promise.all(crashes);
}

/** Writes with 50 commands in flight. Then kills the master, and drops its unsent replication data. */
async function crashWhileWriting(
  cluster: Cluster,
  old: ClusterNode,
  setup: WriterSetup,
): Promise<CrashStats> {
  const { name } = old;
  // The client bypasses the proxies, so that only replication is delayed.
  const mapAddress: ResolverOptions['mapAddress'] = (announced) => {
    const matches = ({ host, port }: ClusterNode): boolean =>
      host === announced.host && port === announced.port;
    return cluster.nodes.find(matches)?.addresses.listen ?? announced;
  };
  const { durable } = setup;
  const connect =
    setup.client === 'ioredis'
      ? ioredis('ioredis6', { mapAddress }, { durable })
      : nodeRedis({ durable }, { mapAddress });
  const client = await connect({ name, sentinels: cluster.sentinels, address: old });
  try {
    const writer = new Writer({
      set: (key, value) => client.set(key, value),
      perSecond: 1_000_000,
      maxPending: 50,
    });
    writer.start();
    await writer.more(50);
    await sleep(writingMs);
    if (old.pid !== undefined) process.kill(old.pid, 'SIGKILL');
    cluster.proxy(old).cut();
    const stopped = writer.stop();
    await cluster.kill(old);
    const master = await cluster.masterAfter(old);
    await stopped;
    const { acked, lost, failed } = await writer.check(
      // A sentinel closes the connections of a node whenever it reconfigures it.
      async (keys) => (await eventually(() => master.command('MGET', ...keys))) as (string | null)[],
    );
    return { setup, acked, lost, rejected: failed };
  } finally {
    client.close();
  }
}
