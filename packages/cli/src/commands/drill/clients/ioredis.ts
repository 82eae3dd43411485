import type { Redis } from 'ioredis';
import type { Client, Connect } from './client.ts';
import { loadOptional } from './load.ts';
import { withoutUndefined, sentinelsOf, tlsOf } from './native-sentinel.ts';

/** ioredis with its own Sentinel support. */
export const connect: Connect = async ({ deployment, connectionName, options }) => {
  const { Redis } = await loadOptional('ioredis', () => import('ioredis'));
  const { name, node, sentinel } = deployment;
  const sentinelTls = tlsOf(sentinel.tls);
  return asClient(
    new Redis({
      name,
      sentinels: sentinelsOf(deployment),
      connectionName,
      ...withoutUndefined({
        username: node.username,
        password: node.password,
        tls: tlsOf(node.tls),
        sentinelUsername: sentinel.username,
        sentinelPassword: sentinel.password,
        sentinelTLS: sentinelTls,
        enableTLSForSentinelMode: sentinelTls && true,
      }),
      ...options,
    }),
  );
};

export function asClient(redis: Redis): Client {
  // Without a listener, ioredis prints every error to the console.
  redis.on('error', () => {});
  return {
    set: (key, value, ttlSeconds) => redis.set(key, value, 'EX', ttlSeconds),
    close: () => redis.disconnect(),
  };
}
