import KeyvRedis from '@keyv/redis';
import { createStore, SwitchmasterStore, type StoreOptions } from '@switchmaster/cache-manager';
import { createCache } from 'cache-manager';
import { Cacheable } from 'cacheable';
import { Cacheable as Cacheable2 } from 'cacheable2';
import { Cacheable as Cacheable3 } from 'cacheable3';
import { Keyv } from 'keyv';
import KeyvRedis5 from 'keyv-redis5';
import { Keyv as Keyv5 } from 'keyv5';
import { createSentinel } from 'redis';
import { ignore, type Setup, type Start, type Workload } from '../workload.ts';

interface Cache {
  get(key: string): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  del(key: string): Promise<unknown>;
}

function optionsFor({ name: namespace, deployment }: Setup): StoreOptions {
  return { resolver: deployment, namespace };
}

function plainClient({ deployment: { name, sentinels } }: Setup): never {
  return createSentinel({ name, sentinelRootNodes: sentinels }).on('error', ignore) as never;
}

function storeFor(setup: Setup): Keyv {
  if (!setup.isPlain) return createStore(optionsFor(setup));
  return new Keyv({ store: new KeyvRedis(plainClient(setup)), namespace: setup.name });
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

export const cacheManager: Start = (setup) => use(createCache({ stores: [storeFor(setup)] }), setup);

export const cacheable2: Start = (setup) => {
  const store = setup.isPlain ? new KeyvRedis5(plainClient(setup)) : new SwitchmasterStore(optionsFor(setup));
  const secondary = new Keyv5({ store, namespace: setup.name, useKeyPrefix: false });
  return useTags(new Cacheable2({ secondary, namespace: setup.name, tags: true, ttl: '1h' }), setup);
};

export const cacheable3: Start = (setup) =>
  useTags(
    new Cacheable3({ secondary: storeFor(setup), namespace: setup.name, tags: true, ttl: '1h' }),
    setup,
  );

export const cacheable4: Start = (setup) =>
  useTags(new Cacheable({ secondary: storeFor(setup), namespace: setup.name, tags: true, ttl: '1h' }), setup);

function useTags(cache: Cacheable | Cacheable2 | Cacheable3, setup: Setup): Workload {
  cache.on('error', ignore);
  const withTags: Cache = {
    // A copy in memory would hide what Redis has.
    get: (key) => cache.primary.delete(key).then(() => cache.get(key)),
    set: (key, value) => cache.set(key, value, { tags: [key] }),
    del: (key) => cache.tags.invalidateTag(key),
  };
  return use(withTags, setup);
}
