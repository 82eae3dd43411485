import { createResolver, type Resolver } from '@switchmaster/core';
import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { CACHE_MANAGER, CACHE_MODULE_OPTIONS, CacheModule } from '@nestjs/cache-manager';
import { Test } from '@nestjs/testing';
import { createCache, type Cache } from 'cache-manager';
import { createCache as createCache7 } from 'cache-manager7';
import { createCache as createCache6 } from 'cache-manager6';
import { caching } from 'cache-manager5';
import { Redis } from 'ioredis';
import { Keyv } from 'keyv';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createLegacyStore, createStore, SwitchmasterStore } from '../src/index.ts';
import { clientKinds, longTimeouts, type TestClient } from './clients.ts';
import { isKeyv6 } from './keyvs.ts';
import 'reflect-metadata';

assertNoLeaksOf('cache-manager');

let cluster: Cluster;
let resolver: Resolver;
let redis: Redis;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1 });
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  redis = new Redis((await cluster.master()).port);
});

afterAll(async () => {
  redis.disconnect();
  await resolver.close();
  await cluster.stop();
});

beforeEach(async () => {
  await redis.flushall();
});

/** The methods that all versions have. */
type AnyCache = Pick<
  Cache,
  'get' | 'mget' | 'set' | 'mset' | 'del' | 'mdel' | 'clear' | 'ttl' | 'wrap' | 'disconnect'
>;

async function viaNest(store: Keyv): Promise<AnyCache> {
  const imports = [CacheModule.registerAsync({ useFactory: () => ({ ttl: 60_000, stores: [store] }) })];
  const module = await Test.createTestingModule({ imports }).compile();
  const cache = module.get<Cache>(CACHE_MANAGER);
  expect(cache.stores[0]).toBe(store);
  return cache;
}

const factories: Record<string, (store: Keyv) => AnyCache | Promise<AnyCache>> = {
  "the application's cache-manager": (store) => createCache({ stores: [store], ttl: 60_000 }),
  // These accept a Keyv 6, although their types do not.
  'cache-manager 7': (store) => createCache7({ stores: [store as never], ttl: 60_000 }) as AnyCache,
  'cache-manager 6': (store) => createCache6({ stores: [store as never], ttl: 60_000 }) as AnyCache,
  "Nest's CacheModule": viaNest,
};

describe.each(clientKinds)('with a user-supplied $name client', (kind) => {
  let userClient: TestClient;
  beforeAll(async () => {
    userClient = await kind.connect(resolver);
  });
  afterAll(() => userClient.end());

  describe.each(Object.entries(factories))('%s', (_, make) => {
    async function open(): Promise<AnyCache> {
      const store = createStore({ client: userClient.client, resolver, namespace: 'app', ...longTimeouts });
      onTestFinished(async () => void (await store.disconnect()));
      return await make(store);
    }

    it('reads, writes and deletes single keys and batches', async () => {
      const cache = await open();
      await cache.set('a', { n: 1 });
      await cache.mset([
        { key: 'b', value: 2 },
        { key: 'c', value: 3, ttl: 30_000 },
      ]);
      expect(await cache.get('a')).toEqual({ n: 1 });
      // A miss is `null` in cache-manager 6.
      const values = await cache.mget(['a', 'none', 'c']);
      expect(values.map((value) => value ?? 'none')).toEqual([{ n: 1 }, 'none', 3]);
      expect((await redis.keys('*')).toSorted()).toEqual(['app::a', 'app::b', 'app::c']);
      await cache.del('a');
      await cache.mdel(['b']);
      expect(await redis.keys('*')).toEqual(['app::c']);
    });

    it('reports the TTL', async () => {
      const cache = await open();
      await cache.set('a', 1, 30_000);
      const expires = (await cache.ttl('a')) ?? 0;
      expect(expires - Date.now()).toBeGreaterThan(25_000);
      expect(await redis.pttl('app::a')).toBeGreaterThan(25_000);
    });

    it('wrap() calls the source once', async () => {
      const cache = await open();
      let calls = 0;
      const source = async (): Promise<number> => ++calls;
      expect([await cache.wrap('a', source), await cache.wrap('a', source), calls]).toEqual([1, 1, 1]);
    });

    it('clears only its namespace', async () => {
      const cache = await open();
      await redis.set('other::a', 'foreign');
      await cache.set('a', 1);
      await cache.clear();
      expect(await redis.keys('*')).toEqual(['other::a']);
    });

    it('after disconnect(), reads still hit', async () => {
      const cache = await open();
      await cache.set('a', 1);
      await cache.disconnect();
      expect([await cache.get('a'), await cache.wrap('a', () => 2)]).toEqual([1, 1]);
    });
  });
});

describe("Nest's CacheModule", () => {
  it('accepts a SwitchmasterStore, and closes it with the application', async () => {
    const store = new SwitchmasterStore({ resolver, namespace: 'app', ...longTimeouts });
    const imports = [CacheModule.register({ isGlobal: true, stores: store as never })];
    const module = await Test.createTestingModule({ imports }).compile();
    onTestFinished(() => store.disconnect());
    const cache = module.get<Cache>(CACHE_MANAGER);
    await cache.set('a', 1, 30_000);
    expect([await cache.get('a'), await cache.wrap('a', () => 2)]).toEqual([1, 1]);
    const disconnect = vi.spyOn(store, 'disconnect');
    await module.close();
    expect(disconnect).toHaveResolved();
  });

  it('rejects a mock client, with a hint that works', async () => {
    const useFactory = (): object => ({ stores: [createStore({ client: {} as never, resolver })] });
    const builder = (): ReturnType<typeof Test.createTestingModule> =>
      Test.createTestingModule({ imports: [CacheModule.registerAsync({ useFactory })] });
    await expect(builder().compile()).rejects.toThrow('override `CACHE_MODULE_OPTIONS` with `{}`');
    const module = await builder().overrideProvider(CACHE_MODULE_OPTIONS).useValue({}).compile();
    const cache = module.get<Cache>(CACHE_MANAGER);
    await cache.set('a', 1);
    expect(await cache.get('a')).toBe(1);
  });

  it.each([
    { ofModule: 'shop', ofStore: undefined, key: 'shop::a' },
    { ofModule: undefined, ofStore: undefined, key: 'cache::a' },
    { ofModule: 'shop', ofStore: 'cache', key: 'cache::a' },
  ])('uses $key with namespace $ofModule on the module and $ofStore on the store', async (row) => {
    await redis.set(row.key, '{"value":"stored earlier"}');
    const stores = [createStore({ client: redis, namespace: row.ofStore, ...longTimeouts })];
    const imports = [CacheModule.register({ namespace: row.ofModule as string, stores })];
    const module = await Test.createTestingModule({ imports }).compile();
    onTestFinished(() => module.close());
    const cache = module.get<Cache>(CACHE_MANAGER);
    expect(await cache.get('a')).toBe('stored earlier');
    await cache.set('a', 1);
    expect(await redis.keys('*')).toEqual([row.key]);
  });

  it('fails to start if the layout cannot apply its namespace', async () => {
    const store = createStore({ client: redis, layout: 'json' });
    onTestFinished(() => store.disconnect());
    const imports = [CacheModule.register({ namespace: 'shop', stores: [store] })];
    await expect(Test.createTestingModule({ imports }).compile()).rejects.toThrow("'shop' cannot be applied");
  });

  it('two modules can share a store', async () => {
    const store = createStore({ resolver, namespace: 'app', ...longTimeouts });
    const imports = [CacheModule.register({ stores: [store] }), CacheModule.register({ stores: [store] })];
    const module = await Test.createTestingModule({ imports }).compile();
    await store.set('a', 1);
    const disconnect = vi.spyOn(store, 'disconnect');
    await module.close();
    expect(disconnect).toHaveResolved();
  });
});

describe('cache-manager 5', () => {
  it.each([
    ['createLegacyStore()', createLegacyStore],
    ['createStore()', createStore as unknown as typeof createLegacyStore],
  ])('reads, writes, lists and deletes with %s', async (_, create) => {
    const cache = await caching(create({ client: redis, ...longTimeouts }));
    onTestFinished(() => cache.store.disconnect());
    await redis.set('other::a', 'foreign');
    await cache.set('a', { n: 1 });
    await cache.store.mset(
      [
        ['b', 2],
        ['c', 3],
      ],
      0,
    );
    expect(await cache.wrap('a', async () => ({ n: 2 }))).toEqual({ n: 1 });
    expect(await cache.store.mget('b', 'none', 'c')).toEqual([2, undefined, 3]);
    await cache.del('a');
    await cache.store.mdel('b');
    expect(await cache.store.keys()).toEqual(['c']);
    await cache.reset();
    expect(await redis.keys('*')).toEqual(['other::a']);
  });

  it.each([
    { ttlMs: undefined, seconds: 60 },
    { ttlMs: 120_000, seconds: 120 },
  ])(
    'applies the namespace and TTL of the factory options, with ttlMs $ttlMs',
    async ({ ttlMs, seconds }) => {
      const store = createLegacyStore({ client: redis, ttlMs, ...longTimeouts });
      onTestFinished(() => store.disconnect());
      const cache = await caching(store.create, { ttl: 60_000, namespace: 'shop' });
      await cache.set('a', 1);
      await cache.set('forever', 1, 0);
      for (const ttl of [await redis.pttl('shop::a'), await cache.store.ttl('a')]) {
        expect(Math.ceil(ttl / 60_000) * 60).toBe(seconds);
      }
      expect([await cache.store.ttl('forever'), await cache.store.ttl('none')]).toEqual([-1, -2]);
    },
  );
});

describe('plain Keyv', () => {
  it('iterates with createStore() and with a SwitchmasterStore', async () => {
    for (const keyv of [
      createStore({ resolver, ...longTimeouts }),
      new Keyv({ store: new SwitchmasterStore({ resolver, ...longTimeouts }) }),
    ]) {
      onTestFinished(() => keyv.disconnect());
      await keyv.set('a', 1);
      await keyv.set('b', 2);
      const entries = new Map<unknown, unknown>();
      for await (const [key, value] of keyv.iterator()) entries.set(key, value);
      expect(entries).toEqual(
        new Map([
          ['a', 1],
          ['b', 2],
        ]),
      );
    }
  });

  it('applies ttlMs', async () => {
    const keyv = createStore({ resolver, ttlMs: 30_000, ...longTimeouts });
    onTestFinished(() => keyv.disconnect());
    await keyv.set('a', 1);
    expect(await redis.pttl('cache::a')).toBeGreaterThan(25_000);
  });
});

it('stores the expiry time of a TTL that is a numeric string, which `refreshThreshold` needs', async () => {
  const ttl = '600000' as unknown as number;
  const keyv = createStore({ resolver, ...longTimeouts });
  onTestFinished(() => keyv.disconnect());
  await Promise.all([keyv.set('a', 1, ttl), keyv.setMany([{ key: 'b', value: 2, ttl }])]);
  for (const key of ['a', 'b'])
    expect(await keyv.getRaw(key)).toHaveProperty(
      'expires',
      expect.toSatisfy((at: number) => at > Date.now()),
    );
});

it('stores entries whose properties are inherited, as those of an ORM model are', async () => {
  const keyv = createStore({ resolver, ...longTimeouts });
  onTestFinished(() => keyv.disconnect());
  await keyv.setMany([Object.create({ key: 'row', value: 1 }) as { key: string; value: number }]);
  expect(await keyv.get('row')).toBe(1);
});

describe('with `memory`, a TTL that is a numeric string', () => {
  const ttl = '200' as unknown as number;
  const options = () => ({ resolver, ...longTimeouts, memory: { ttlMs: 600_000 } });

  async function readAfterExpiry(writer: Keyv, reader: Keyv): Promise<unknown[]> {
    onTestFinished(async () => void (await Promise.all([writer.disconnect(), reader.disconnect()])));
    for (const { store } of [writer, reader]) await (store as unknown as SwitchmasterStore).ready();
    await Promise.all([writer.set('a', 1, ttl), writer.setMany([{ key: 'b', value: 2, ttl }])]);
    await reader.getMany(['a', 'b']);
    await eventually(async () => expect(await redis.keys('*')).toEqual([]));
    return await reader.getMany(['a', 'b']);
  }

  it('ends the entry in another store that has read it', async () => {
    expect(await readAfterExpiry(createStore(options()), createStore(options()))).toEqual([
      undefined,
      undefined,
    ]);
  });

  // Keyv 6 drops such a TTL before the store sees it.
  it.skipIf(isKeyv6)("ends the entry behind the application's own Keyv 5", async () => {
    const keyv = new Keyv({ store: new SwitchmasterStore(options()) });
    expect(await readAfterExpiry(keyv, keyv)).toEqual([undefined, undefined]);
  });
});

it.each([200, '200'])(
  'an expired copy in memory does not delete a renewed entry, with the TTL %j',
  async (ttl) => {
    const options = { resolver, ...longTimeouts, memory: { ttlMs: 600_000 } };
    const [writer, reader] = [createStore(options), createStore(options)];
    onTestFinished(async () => void (await Promise.all([writer.disconnect(), reader.disconnect()])));
    for (const { store } of [writer, reader]) await (store as SwitchmasterStore).ready();
    await writer.set('a', 'old', ttl as number);
    await reader.get('a');
    await eventually(async () => expect(await redis.keys('*')).toEqual([]));
    await writer.set('a', 'new');
    expect(await reader.get('a')).toBe('new');
  },
);
