import { setTimeout as sleep } from 'node:timers/promises';
import type { DurableOptions, ResolverOptions } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { type Cluster, type ClusterNode, startCluster, Writer } from '@switchmaster/testing';
import { valuesOn } from './episode.ts';

/** A client that writes while its master dies. */
interface Victim {
  set(key: string, value: string): Promise<unknown>;
  close(): void;
}

type Connect = (source: ResolverOptions, durable: DurableOptions | undefined) => Promise<Victim>;

export type ClientName = 'ioredis' | 'node-redis';

const clients: Readonly<Record<ClientName, Connect>> = {
  ioredis: async (source, durable) => {
    const redis = createRedis(source, { durable });
    redis.on('error', () => {});
    await redis.ping();
    return { set: (key, value) => redis.set(key, value), close: () => redis.disconnect() };
  },
  'node-redis': async (source, durable) => {
    const client = createClient(source, { durable });
    client.on('error', () => {});
    await client.connect();
    return { set: (key, value) => client.set(key, value), close: () => client.destroy() };
  },
};

export const clientNames: readonly ClientName[] = Object.keys(clients) as ClientName[];

/** Who writes, and whether replicas confirm it. */
export interface Writing {
  readonly client: ClientName;
  readonly durable: DurableOptions | undefined;
}

/** What one crash has cost. */
export interface Toll {
  readonly writing: Writing;
  readonly acked: number;
  readonly lost: number;
  /** Rejected: in doubt, or without an answer. */
  readonly failed: number;
}

/** The delay between a master and its replica, as in a data centre. Without it nothing would be on its way when the master dies. */
const distanceMs = 1;
/** How long a client writes before the master dies, from its first acknowledged writes on. */
const writingMs = 250;

/** Kills this many masters for each client. They all belong to one cluster. */
export async function playCrashes(all: readonly Writing[], kills: number): Promise<readonly Toll[]> {
  const masters = all.flatMap((writing, i) =>
    Array.from({ length: kills }, (_, n) => ({ writing, name: `client${i}-${n}` })),
  );
  const names = masters.map(({ name }) => name);
  await using cluster = await startCluster({ names, replicas: 1, proxied: true });
  await Promise.all(names.map((name) => cluster.settled(name)));
  const played = masters.map(async ({ writing, name }, n) => {
    // Each client writes while the sentinels replace the master before.
    await sleep(n * (writingMs + 100));
    const old = await cluster.master(name);
    cluster.proxy(old).delayMs = distanceMs;
    return await crashUnder(cluster, old, writing, () => sleep(writingMs));
  });
  return await Promise.all(played);
}

/** A client keeps 50 writes in flight. After `before`, the master is killed, and what is on its way to the replicas is dropped. */
export async function crashUnder(
  cluster: Cluster,
  old: ClusterNode,
  writing: Writing,
  before: () => Promise<unknown>,
): Promise<Toll> {
  const { name } = old;
  // Past the proxies, without the delay.
  const mapAddress: ResolverOptions['mapAddress'] = (announced) => {
    const isIt = ({ host, port }: ClusterNode): boolean => host === announced.host && port === announced.port;
    return cluster.nodes.find(isIt)?.addresses.listen ?? announced;
  };
  const victim = await clients[writing.client](
    { name, sentinels: cluster.sentinels, mapAddress },
    writing.durable,
  );
  try {
    const writer = new Writer({
      set: (key, value) => victim.set(key, value),
      perSecond: 1_000_000,
      maxPending: 50,
    });
    writer.start();
    await writer.more(50);
    await before();
    if (old.pid !== undefined) process.kill(old.pid, 'SIGKILL');
    cluster.proxy(old).cut();
    const stopped = writer.stop();
    await cluster.kill(old);
    const master = await cluster.masterAfter(old);
    await stopped;
    const { acked, lost, failed } = await writer.check((keys) => valuesOn(master, keys));
    return { writing, acked, lost, failed };
  } finally {
    victim.close();
  }
}
