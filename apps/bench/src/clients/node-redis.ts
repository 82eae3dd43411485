import { subscribe } from 'node:diagnostics_channel';
import type { ResolverOptions, SwitchEvent } from '@switchmaster/core';
import type { FollowingOptions } from '@switchmaster/node-redis';
import type { RedisClientOptions, RedisSentinelOptions } from 'redis';
import type { Client, ClientSpec, ConnectOptions, Deployment, Login } from './types.ts';

type Options = Pick<FollowingOptions<RedisClientOptions>, 'durable' | 'repeat' | 'readReplicas'>;

/** node-redis with switchmaster. */
export function nodeRedis(
  options: Options = {},
  resolver: Partial<ResolverOptions> = {},
): ClientSpec['connect'] {
  return async ({ name, sentinels, access }, { role, ...listeners } = {}) => {
    const { createClient } = await import('@switchmaster/node-redis');
    const client = createClient({ name, sentinels, ...access, ...resolver }, { ...options, role });
    reportEvents(client, listeners);
    return await connected(client);
  };
}

/** switchmaster's `createSentinel()`, with the options of {@link nodeRedisSentinel}. */
export const switchmasterSentinel: ClientSpec['connect'] = async (
  deployment,
  { role, ...listeners } = {},
) => {
  const { createSentinel } = await import('@switchmaster/node-redis');
  const client = createSentinel({
    ...(role === 'replica' ? { replicaPoolSize: 1 } : {}),
    ...sentinelOptions(deployment),
  });
  reportEvents(client, listeners);
  return await connected(client);
};

function reportEvents(client: Pick<Commands, 'on'>, { onEvent, onClosed }: ConnectOptions): void {
  // node-redis does not expose the address it is connected to.
  let master = '';
  subscribe('switchmaster:switch', (event) => {
    const { host, port } = (event as SwitchEvent).to;
    master = `${host}:${port}`;
  });
  client.on('reconnecting', () => onEvent?.({ kind: 'disconnected' }));
  // A planned move also emits `reconnecting`, but no `error`.
  client.on('error', () => onClosed?.());
  client.on('ready', () => onEvent?.({ kind: 'connected', to: master }));
}

type Tuning = Omit<RedisSentinelOptions, 'name' | 'sentinelRootNodes'>;

/** node-redis with its built-in Sentinel support, configured as in its documentation. */
export function nodeRedisSentinel(options: Tuning = {}): ClientSpec['connect'] {
  return async (deployment, { role, onEvent } = {}) => {
    const { createSentinel } = await import('redis');
    const client = createSentinel({
      ...options,
      ...(role === 'replica' ? { replicaPoolSize: 1 } : {}),
      ...sentinelOptions(deployment),
    });
    client.on(
      'topology-change',
      ({ type, node }: { type: string; node?: { host: string; port: number } }) => {
        if (type === 'MASTER_CHANGE' && node)
          onEvent?.({ kind: 'connected', to: `${node.host}:${node.port}` });
      },
    );
    return await connected(client);
  };
}

/** The options with which `createSentinel()` reaches a deployment. */
export function sentinelOptions({ name, sentinels, access }: Deployment): RedisSentinelOptions {
  const login = ({ tls, ...user }: Login): NonNullable<RedisSentinelOptions['nodeClientOptions']> => ({
    ...user,
    ...(tls && { socket: { ...tls, tls: true } }),
  });
  return {
    name,
    sentinelRootNodes: sentinels.map(({ host, port }) => ({ host, port })),
    ...(access && { nodeClientOptions: login(access.node), sentinelClientOptions: login(access.sentinel) }),
  };
}

/** node-redis connected to a fixed address. */
export const plainNodeRedis: ClientSpec['connect'] = async ({ address: { host, port } }) => {
  const { createClient } = await import('redis');
  return await connected(createClient({ socket: { host, port } }));
};

/** The documented options that speed up failovers, tuned for `down-after-milliseconds 1000`. */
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
  incr: (key: string) => Promise<unknown>;
  publish: (channel: string, message: string) => Promise<unknown>;
  subscribe: (channel: string, listener: (message: string) => void) => Promise<unknown>;
  destroy(): unknown;
  on(event: 'error' | 'ready' | 'reconnecting', listener: () => void): unknown;
  connect(): Promise<unknown>;
}

async function connected(client: Commands): Promise<Client> {
  // Without a listener an error would end the process.
  client.on('error', () => {});
  await client.connect();
  return {
    set: (key, value) => client.set(key, value),
    get: (key) => client.get(key),
    incr: (key) => client.incr(key),
    publish: (channel, message) => client.publish(channel, message),
    subscribe: (channel, listener) => client.subscribe(channel, listener),
    close: () => client.destroy(),
  };
}
