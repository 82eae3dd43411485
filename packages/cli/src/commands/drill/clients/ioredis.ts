import type { Redis } from 'ioredis';
import type { ConnectionOptions } from '../../../options/connection.ts';
import type { Client, Connect } from './client.ts';
import { loadOptional } from './load.ts';
import { withoutUndefined, sentinelsOf, tlsOf } from './native-sentinel.ts';

/** ioredis with its own Sentinel support. */
export const connect: Connect = async ({ deployment, connectionName, options }) => {
  const { Redis } = await loadOptional('ioredis', () => import('ioredis'));
  return asClient(new Redis({ ...ioredisOptions(deployment), connectionName, ...options }));
};

export function ioredisOptions(deployment: ConnectionOptions): object {
  const { name, node, sentinel } = deployment;
  const tls = tlsOf(node.tls);
  return withoutUndefined({
    name,
    sentinels: sentinelsOf(deployment),
    username: node.username,
    password: node.password,
    tls,
    // Despite its name, this option turns on `tls` for the nodes.
    enableTLSForSentinelMode: tls && true,
    sentinelUsername: sentinel.username,
    sentinelPassword: sentinel.password,
    sentinelTLS: tlsOf(sentinel.tls),
  });
}

export function asClient(redis: Redis): Client {
  // Without a listener, ioredis prints every error to the console.
  redis.on('error', () => {});
  return {
    set: (key, value, ttlSeconds) => redis.set(key, value, 'EX', ttlSeconds),
    close: () => redis.disconnect(),
  };
}
