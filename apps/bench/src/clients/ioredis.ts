import type { ResolverOptions } from '@switchmaster/core';
import type { FollowingOptions } from '@switchmaster/ioredis';
import type { Redis, RedisOptions } from 'ioredis';
import type { Client, ConnectOptions, ClientSpec } from './types.ts';

type Library = 'ioredis6' | 'ioredis5' | 'iovalkey';

/** All libraries are typed as ioredis 6, because the methods used here are the same in each. */
const libraries: Readonly<Record<Library, () => Promise<typeof Redis>>> = {
  ioredis6: async () => (await import('ioredis')).Redis,
  ioredis5: async () => (await import('ioredis5')).Redis as unknown as typeof Redis,
  iovalkey: async () => (await import('iovalkey')).Redis as unknown as typeof Redis,
};

/** Without `replyMapping`, replies have the same types as in ioredis 5. */
type Options = Omit<RedisOptions, 'replyMapping'>;

/** ioredis with switchmaster. */
export function ioredis(
  library: Library,
  options: Partial<ResolverOptions> = {},
  clientOptions: FollowingOptions = {},
): ClientSpec['connect'] {
  return async ({ name, sentinels, access }, { role, ...listeners } = {}) => {
    const [{ createRedis }, client] = await Promise.all([
      import('@switchmaster/ioredis'),
      libraries[library](),
    ]);
    return await ready(
      createRedis({ name, sentinels, ...access, ...options }, { ...clientOptions, client, role }),
      listeners,
    );
  };
}

/** Plain ioredis clients behind `createClientFactory()`. */
export const ioredisFactory: ClientSpec['connect'] = async ({ name, sentinels }) => {
  const { createClientFactory, createResolver } = await import('@switchmaster/core');
  const Client = await libraries.ioredis6();
  const resolver = createResolver({ name, sentinels });
  const clients = createClientFactory(resolver, {
    create: ({ host, port }) => new Client({ host, port }).on('error', () => {}),
    close: (redis) => redis.disconnect(),
  });
  await clients.run((redis) => redis.ping());
  return {
    set: (key, value) => clients.run((redis) => redis.set(key, value)),
    get: (key) => clients.run((redis) => redis.get(key)),
    close: () => clients.close().then(() => resolver.close()),
  };
};

/** ioredis with its built-in Sentinel support, configured as in its README. */
export function ioredisSentinel(library: Library, options: Options = {}): ClientSpec['connect'] {
  return async ({ name, sentinels, access }, { role, ...listeners } = {}) => {
    const Client = await libraries[library]();
    const all = {
      ...options,
      ...(access && {
        ...access.node,
        sentinelUsername: access.sentinel.username,
        sentinelPassword: access.sentinel.password,
        sentinelTLS: access.sentinel.tls,
        enableTLSForSentinelMode: true,
      }),
      name,
      sentinels: [...sentinels],
      role: role === 'replica' ? 'slave' : 'master',
    };
    return await ready(new Client(all as Options), listeners);
  };
}

/** ioredis connected to a fixed address. */
export function plainIoredis(library: Library): ClientSpec['connect'] {
  return async ({ address: { host, port }, access }, listeners = {}) =>
    await ready(new (await libraries[library]())({ host, port, ...access?.node }), listeners);
}

/**
 * The documented options that speed up failovers, tuned for `down-after-milliseconds 1000`. With a shorter
 * retry delay, a `failoverDetector` event during master discovery can close the client permanently.
 */
export const tuned: Options = {
  failoverDetector: true,
  connectTimeout: 500,
  disconnectTimeout: 100,
  socketTimeout: 1000,
  sentinelCommandTimeout: 300,
  retryStrategy: () => 250,
  maxRetriesPerRequest: null,
};

async function ready(redis: Redis, { onEvent, onClosed }: ConnectOptions): Promise<Client> {
  // Without a listener, ioredis logs every connection error.
  redis.on('error', () => {});
  redis.on('close', () => onEvent?.({ kind: 'disconnected' }));
  redis.on('close', () => onClosed?.());
  redis.on('ready', () => {
    const { remoteAddress, remotePort } = redis.stream;
    onEvent?.({ kind: 'connected', to: `${remoteAddress}:${remotePort}` });
  });
  if (redis.status !== 'ready') await new Promise<void>((resolve) => void redis.once('ready', resolve));
  return {
    set: (key, value) => redis.set(key, value),
    get: (key) => redis.get(key),
    incr: (key) => redis.incr(key),
    publish: (channel, message) => redis.publish(channel, message),
    subscribe: (channel, listener) =>
      redis.on('message', (_, text: string) => listener(text)).subscribe(channel),
    redis,
    close: () => redis.disconnect(),
  };
}
