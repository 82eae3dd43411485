import type { Cluster, ClusterNode, RedisClient } from '@switchmaster/testing';
import { connectRedis, Writer, type WriterOptions } from '@switchmaster/testing';
import { createProxy, type BoundAddress, type Proxy, type ProxyOptions } from '../src/index.ts';

/** Starts a proxy for `cluster` on a free port. */
export function startProxy(cluster: Cluster, options: Partial<ProxyOptions> = {}): Promise<Proxy> {
  return createProxy({ name: cluster.name, sentinels: [...cluster.sentinels] }, { listen: 0, ...options });
}

export function portOf(address: BoundAddress | undefined): { host: string; port: number } {
  if (!address || !('port' in address)) throw new Error('The proxy is not listening on a TCP port.');
  return address;
}

/** Connects clients that never reconnect, so a lost connection fails the test. */
export function connectAll(proxy: Proxy, count: number): Promise<RedisClient[]> {
  const address = { ...portOf(proxy.address), timeoutMs: 30_000 };
  return Promise.all(Array.from({ length: count }, () => connectRedis(address)));
}

export function startWriter(set: WriterOptions['set'], options: Partial<WriterOptions> = {}): Writer {
  const writer = new Writer({ set, ...options });
  writer.start();
  return writer;
}

/** Returns a function that reads keys directly from `node`. */
export function readFrom(node: ClusterNode): (keys: readonly string[]) => Promise<(string | null)[]> {
  return async (keys) => (await node.command('MGET', ...keys)) as (string | null)[];
}
