// Programs of a user that no page shows. `withSentinels()` gives them real addresses.

/** Applications that know nothing of switchmaster, for the flag. */
export const unchanged: readonly { adapter: string; library: string; code: string }[] = [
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

export const following = `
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

export const pinging = `
  import { createRedis } from '@switchmaster/ioredis';
  import { register } from '@switchmaster/ioredis/register';
  import { Redis } from 'ioredis';

  // A bundled program has no flag.
  register(Redis);
  const redis = createRedis({ name: 'mymaster', sentinels: ['s1:26379'] });
  redis.ping().then((answer) => {
    console.log('bundled:', answer);
    return redis.quit();
  });
`;

export const caching = `
  import { createStore } from '@switchmaster/cache-manager';

  const cache = createStore({ resolver: { name: 'mymaster', sentinels: ['s1:26379'] } });
  cache.store.ready().then(async () => {
    await cache.set('key', 'PONG');
    console.log('bundled:', await cache.get('key'));
    await cache.disconnect();
  });
`;

/** An adapter names its missing client library when the first client is made. Node.js names other missing imports. */
export const withoutPeers = `
  import { createStore } from '@switchmaster/cache-manager';
  import { createRedis } from '@switchmaster/ioredis';

  const deployment = { name: 'mymaster', sentinels: ['s1:26379'] };
  const attempts = [
    () => createRedis(deployment),
    () => createStore({ resolver: deployment }),
    () => import('@switchmaster/node-redis'),
    () => import('@switchmaster/telemetry/prometheus'),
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
  process.exit();
`;
