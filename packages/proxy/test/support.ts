import type { Cluster, ClusterNode, RedisClient } from '@switchmaster/testing';
import { connectRedis, Writer, type WriterOptions } from '@switchmaster/testing';
import { createProxy, type BoundAddress, type Proxy, type ProxyOptions } from '../src/index.ts';

/** In front of a cluster, on a free port. */
export function startProxy(cluster: Cluster, options: Partial<ProxyOptions> = {}): Promise<Proxy> {
  return createProxy({ name: cluster.name, sentinels: [...cluster.sentinels] }, { listen: 0, ...options });
}

export function portOf(place: BoundAddress | undefined): { host: string; port: number } {
  if (!place || !('port' in place)) throw new Error('it does not listen at a port');
  return place;
}

/** Clients that never connect again: one that loses its connection fails. */
export function connectAll(proxy: Proxy, count: number): Promise<RedisClient[]> {
  const address = { ...portOf(proxy.address), timeoutMs: 30_000 };
  return Promise.all(Array.from({ length: count }, () => connectRedis(address)));
}

export function write(set: WriterOptions['set'], options: Partial<WriterOptions> = {}): Writer {
  const writer = new Writer({ set, ...options });
  writer.start();
  return writer;
}

/** What is on a node. */
export function readFrom(node: ClusterNode): (keys: readonly string[]) => Promise<(string | null)[]> {
  return async (keys) => (await node.command('MGET', ...keys)) as (string | null)[];
}
