// Test applications that are not in the documentation. `withSentinels()` fills in the real addresses.

/** Applications that do not import switchmaster, for testing the preload hook (`--require …/register`). */
export const unmodifiedApps: readonly { adapter: string; library: string; code: string }[] = [
  {
    adapter: 'ioredis',
    library: 'ioredis',
    code: `
      const Redis = require('ioredis');
      const redis = new Redis({ name: 'mymaster', sentinels: [{ host: 's1', port: 26379 }] });
      redis.ping().then(console.log).then(() => redis.quit());
    `,
  },
  {
    adapter: 'node-redis',
    library: 'redis',
    code: `
      const { createSentinel } = require('redis');
      const redis = createSentinel({ name: 'mymaster', sentinelRootNodes: [{ host: 's1', port: 26379 }] });
      redis.connect().then(() => redis.ping()).then(console.log).then(() => redis.close());
    `,
  },
];

export const failoverApp = `
  import { createResolver } from 'switchmaster/core';
  import { createRedis } from 'switchmaster/ioredis';
  import { Redis } from 'ioredis';

  const sentinels = [{ host: 's1', port: 26379 }];
  const resolver = createResolver({ name: 'mymaster', sentinels });
  const redis = createRedis(resolver);
  await redis.set('key', 'value');
  const moved = new Promise((resolve) => resolver.on('switch', resolve));
  const sentinel = new Redis(sentinels[0].port, sentinels[0].host);
  await sentinel.call('SENTINEL', 'FAILOVER', 'mymaster');
  await moved;
  console.log('moved:', await redis.get('key'));
  sentinel.disconnect();
  await redis.quit();
  await resolver.close();
`;

export const pingApp = `
  import { createRedis } from '@switchmaster/ioredis';
  import { register } from '@switchmaster/ioredis/register';
  import { Redis } from 'ioredis';

  // The preload hook cannot patch a bundled library.
  register(Redis);
  const redis = createRedis({ name: 'mymaster', sentinels: ['s1:26379'] });
  redis.ping().then((answer) => {
    console.log('bundled:', answer);
    return redis.quit();
  });
`;

export const cacheApp = `
  import { createStore } from '@switchmaster/cache-manager';

  const cache = createStore({ resolver: { name: 'mymaster', sentinels: ['s1:26379'] } });
  cache.store.ready().then(async () => {
    await cache.set('key', 'PONG');
    console.log('bundled:', await cache.get('key'));
    await cache.disconnect();
  });
`;

/** CommonJS programs for the entry points that load a library at run time. Each prints `PONG`. */
export function tracedApps(adapter: string): string[] {
  const deployment = "{ name: 'mymaster', sentinels: ['s1:26379'] }";
  const client = `
    const { createRedis } = require('@switchmaster/ioredis');
    const redis = createRedis(${deployment});
    redis.ping().then(console.log).then(() => redis.quit());
  `;
  const store = `
    const { createStore } = require('@switchmaster/cache-manager');
    const cache = createStore({ resolver: ${deployment} });
    cache.set('key', 'PONG').then(() => cache.get('key')).then(console.log).then(() => cache.disconnect());
  `;
  const hooked = unmodifiedApps
    .filter((app) => app.adapter === adapter)
    .map(({ code }) => `require('@switchmaster/${adapter}/register');${code}`);
  return [...(adapter === 'ioredis' ? [client] : []), store, ...hooked];
}

/** Triggers each missing-dependency error: the adapters' own, and those that Node.js raises on import. */
export const missingPeersApp = `
  import { once } from 'node:events';
  import { createStore } from '@switchmaster/cache-manager';
  import { createRedis } from '@switchmaster/ioredis';

  const deployment = { name: 'mymaster', sentinels: ['s1:26379'] };
  // The store loads its client in the background, and reports a failure as a warning.
  const warned = once(process, 'warning', { signal: AbortSignal.timeout(60_000) });
  const attempts = [
    () => createRedis(deployment),
    () => createStore({ resolver: deployment }),
    () => import('@switchmaster/node-redis'),
    () => import('@switchmaster/telemetry/opentelemetry'),
    () => import('@switchmaster/nestjs/terminus'),
    () => import('@switchmaster/nestjs/microservices'),
  ];
  for (const attempt of attempts) {
    try {
      await attempt();
    } catch (error) {
      console.log(error.message);
    }
  }
  await warned;
  process.exit();
`;

/** In cache-manager 6 and 7, the TTL 0 means no expiry. */
export const olderCacheApp = `
  import { createStore } from '@switchmaster/cache-manager';
  import { createCache } from 'cache-manager';

  const keyv = createStore({ resolver: { name: 'mymaster', sentinels: ['s1:26379'] } });
  const cache = createCache({ stores: [keyv], ttl: 0 });
  await keyv.store.ready();
  await cache.del('key');
  await cache.wrap('key', () => 'first');
  console.log('cached:', await cache.wrap('key', () => 'second'));
  await cache.disconnect();
`;

export const legacyCacheApp = `
  import { createLegacyStore } from '@switchmaster/cache-manager';
  import { caching } from 'cache-manager';

  const store = createLegacyStore({ resolver: { name: 'mymaster', sentinels: ['s1:26379'] }, ttlMs: 60_000 });
  const cache = await caching(store);
  await store.adapter.ready();
  await cache.set('key', 'value');
  console.log('cached:', await cache.get('key'));
  await store.disconnect();
`;
