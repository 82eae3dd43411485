import { subscribe } from 'node:diagnostics_channel';
import type { SwitchEvent } from '@switchmaster/core';
import type { FollowingOptions } from '@switchmaster/node-redis';
import type { RedisClientOptions, RedisSentinelOptions } from 'redis';
import type { Client, Contestant } from './contestant.ts';

type More = Pick<FollowingOptions<RedisClientOptions>, 'durable' | 'repeat' | 'readReplicas'>;

/** Led by switchmaster. */
export function nodeRedis(more: More = {}): Contestant['connect'] {
  return async ({ name, sentinels }, { role, report } = {}) => {
    const { createClient } = await import('@switchmaster/node-redis');
    // The client does not tell where it is connected.
    let master = '';
    subscribe('switchmaster:switch', (event) => {
      const { host, port } = (event as SwitchEvent).to;
      master = `${host}:${port}`;
    });
    const client = createClient({ name, sentinels }, { ...more, role });
    client.on('reconnecting', () => report?.({ kind: 'disconnected' }));
    client.on('ready', () => report?.({ kind: 'connected', to: master }));
    return { ...(await connected(client)), wait: (replicas, timeoutMs) => client.wait(replicas, timeoutMs) };
  };
}

type Tuning = Omit<RedisSentinelOptions, 'name' | 'sentinelRootNodes'>;

/** With its own Sentinel support, as its documentation shows it. */
export function nodeRedisAlone(options: Tuning = {}): Contestant['connect'] {
  return async ({ name, sentinels }, { role, report } = {}) => {
    const { createSentinel } = await import('redis');
    const client = createSentinel({
      ...options,
      ...(role === 'replica' ? { replicaPoolSize: 1 } : {}),
      name,
      sentinelRootNodes: sentinels.map(({ host, port }) => ({ host, port })),
    });
    client.on(
      'topology-change',
      ({ type, node }: { type: string; node?: { host: string; port: number } }) => {
        if (type === 'MASTER_CHANGE' && node)
          report?.({ kind: 'connected', to: `${node.host}:${node.port}` });
      },
    );
    return await connected(client);
  };
}

/** With one address. */
export const plainNodeRedis: Contestant['connect'] = async ({ address: { host, port } }) => {
  const { createClient } = await import('redis');
  return await connected(createClient({ socket: { host, port } }));
};

/** What its documentation offers against slow failovers, for `down-after-milliseconds 1000`. */
export const tuned: Tuning = {
  scanInterval: 500,
  maxCommandRediscovers: 64,
  nodeClientOptions: { pingInterval: 500, socket: { connectTimeout: 500, socketTimeout: 1000 } },
  sentinelClientOptions: { socket: { connectTimeout: 300, socketTimeout: 1000 } },
};

/** What a client and a sentinel client have in common. */
interface Commands {
  set: (key: string, value: string) => Promise<unknown>;
  get: (key: string) => Promise<unknown>;
  destroy(): unknown;
  on(event: 'error', listener: () => void): unknown;
  connect(): Promise<unknown>;
}

async function connected(client: Commands): Promise<Client> {
  // Without a listener an error would end the process.
  client.on('error', () => {});
  await client.connect();
  return {
    set: (key, value) => client.set(key, value),
    get: (key) => client.get(key),
    close: () => client.destroy(),
  };
}
