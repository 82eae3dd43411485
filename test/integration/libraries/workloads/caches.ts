import KeyvRedis from '@keyv/redis';
import { createStore } from '@switchmaster/cache-manager';
import { createCache } from 'cache-manager';
import { Cacheable } from 'cacheable';
import { Keyv } from 'keyv';
import { createSentinel } from 'redis';
import { ignore, type Setup, type Start, type Workload } from '../workload.ts';

interface Cache {
  get(key: string): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  del(key: string): Promise<unknown>;
}

function storeFor({ isPlain, name: namespace, deployment }: Setup): Keyv {
  // @keyv/redis has no timeouts. Ours would drop a `set()` in an outage, and at random on a busy machine.
  if (!isPlain)
    return createStore({ resolver: deployment, namespace, readTimeoutMs: 30_000, writeTimeoutMs: 30_000 });
  const client = createSentinel({ name: deployment.name, sentinelRootNodes: deployment.sentinels });
  return new Keyv({ store: new KeyvRedis(client.on('error', ignore) as never), namespace });
}

function use(cache: Cache, { work, wrong }: Setup): Workload {
  return {
    async run(item) {
      await cache.set(`old ${item}`, item);
      await work(item);
      await Promise.all([cache.del(`old ${item}`), cache.set(item, item)]);
    },
    async count(item) {
      if (await cache.get(`old ${item}`)) wrong(`${item}: the deleted entry is back`);
      return (await cache.get(item)) === item ? 1 : 0;
    },
  };
}

export const cacheManager: Start = (setup) =>
  use(createCache({ stores: [storeFor(setup).on('error', ignore)] }), setup);

export const cacheable: Start = (setup) => {
  const cache = new Cacheable({ secondary: storeFor(setup), namespace: setup.name, tags: true, ttl: '1h' });
  cache.on('error', ignore);
  const withTags: Cache = {
    // A copy in memory would hide what Redis has.
    get: (key) => cache.primary.delete(key).then(() => cache.get(key)),
    set: (key, value) => cache.set(key, value, { tags: [key] }),
    del: (key) => cache.tags.invalidateTag(key),
  };
  return use(withTags, setup);
};
