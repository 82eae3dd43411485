import KeyvRedis6, { createKeyv as createKeyv6 } from '@keyv/redis';
import { CACHE_MANAGER, CacheModule, type CacheModuleOptions } from '@nestjs/cache-manager';
import { Test } from '@nestjs/testing';
import { createResolver } from '@switchmaster/core';
import { sentinelConnection } from '@switchmaster/ioredis';
import type { Cache } from 'cache-manager';
import { redisStore as ioredisYet } from 'cache-manager-ioredis-yet';
import { redisStore as redisYet } from 'cache-manager-redis-yet';
import { caching } from 'cache-manager5';
import type { Keyv } from 'keyv';
import KeyvRedis, { createKeyv } from 'keyv-redis5';
import { Keyv as Keyv5 } from 'keyv5';
import { Keyv as Keyv6 } from 'keyv6';
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  createLegacyStore,
  createStore,
  SwitchmasterStore,
  type LegacyStore,
  type NodeRedisClient,
  type StoreOptions,
} from '../src/index.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();

interface Store {
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown, ttl: number): Promise<unknown>;
  delete(key: string): Promise<unknown>;
  disconnect(): unknown;
}

const app = { namespace: 'app' };
const withColon = { namespace: 'app', keyPrefixSeparator: ':' };
const noNamespace = { layout: 'no-namespace' } as const;
const ours = (options: StoreOptions): Keyv => createStore(master.options(options));
const bare = (options?: StoreOptions): SwitchmasterStore => new SwitchmasterStore(master.options(options));
const json = (keyPrefix: string): Keyv => ours({ layout: 'json', keyPrefix });

async function inNest(store: object, options: object = {}): Promise<Keyv> {
  const imports = [CacheModule.register({ stores: [store], ...options } as CacheModuleOptions)];
  const module = await Test.createTestingModule({ imports }).compile();
  return module.get<Cache>(CACHE_MANAGER).stores[0] as Keyv;
}

async function yet(library: 'redis' | 'ioredis', keyPrefix = ''): Promise<Store> {
  const { host, port } = master.node;
  const store = await (library === 'redis'
    ? redisYet({ url: master.url, keyPrefix })
    : ioredisYet({ host, port, keyPrefix }));
  // The types of ioredis-yet resolve only beside cache-manager 5.
  const { get, set, del } = store as unknown as LegacyStore;
  return { get, set, delete: del, disconnect: () => store.client.disconnect() };
}

// The rows of the table of cache stores in docs/reference/migrate.md.
it.each<[string, (url: string) => Store | Promise<Store>, () => Keyv | Keyv5 | Promise<Keyv>]>([
  ['@keyv/redis 6 with a namespace', (url) => createKeyv6(url, app), () => ours(app)],
  [
    '@keyv/redis 6 with a separator',
    (url) => createKeyv6(url, { ...app, namespaceSeparator: ':' }),
    () => ours(withColon),
  ],
  ['@keyv/redis 6 without a namespace', (url) => createKeyv6(url), () => ours(noNamespace)],
  ['Keyv 6 with a namespace', (url) => new Keyv6({ store: new KeyvRedis6(url), ...app }), () => ours(app)],
  ['Keyv 6 without a namespace', (url) => new Keyv6({ store: new KeyvRedis6(url) }), () => ours(noNamespace)],
  ['createKeyv() with a namespace', (url) => createKeyv(url, app), () => ours(app)],
  ['createKeyv() with a separator', (url) => createKeyv(url, withColon), () => ours(withColon)],
  ['createKeyv() without a namespace', (url) => createKeyv(url), () => ours(noNamespace)],
  ['new Keyv()', (url) => new Keyv5({ store: new KeyvRedis(url) }), () => new Keyv5({ store: bare() })],
  [
    'new Keyv() with an empty namespace',
    (url) => new Keyv5({ store: new KeyvRedis(url), namespace: '' }),
    () => ours(noNamespace),
  ],
  ['KeyvRedis 6 in Nest', (url) => inNest(new KeyvRedis6(url)), () => inNest(ours(noNamespace))],
  [
    'KeyvRedis 6 in Nest with a namespace',
    (url) => inNest(new KeyvRedis6(url), app),
    () => inNest(ours(app)),
  ],
  [
    'KeyvRedis 6 in Nest, from a bare store',
    (url) => inNest(new KeyvRedis6(url), app),
    () => inNest(bare(), app),
  ],
  // Nest creates these two Keyvs if the application has Keyv 5.
  [
    'KeyvRedis 5 in Nest',
    (url) => new Keyv5({ store: new KeyvRedis(url), namespace: undefined as never }),
    () => inNest(ours(noNamespace)),
  ],
  [
    'KeyvRedis 5 in Nest with a namespace',
    (url) => new Keyv5({ store: new KeyvRedis(url), ...app }),
    () => inNest(new Keyv5({ store: bare(), ...app })),
  ],
  ['redis-yet', () => yet('redis'), () => ours({ layout: 'json' })],
  ['redis-yet with a prefix', () => yet('redis', 'p'), () => json('p:')],
  ['ioredis-yet', () => yet('ioredis'), () => ours({ layout: 'json' })],
  ['ioredis-yet with a prefix', () => yet('ioredis', 'p'), () => json('p')],
])('shares a cache with %s', async (_, createPrevious, createNext) => {
  const previous = autoDisconnect(await createPrevious(master.url));
  const next = autoDisconnect(await createNext());
  const value = { list: [1, ':text', 'ä'] };
  const directions: [Store, Store][] = [
    [previous, next],
    [next, previous],
  ];
  for (const [writer, reader] of directions) {
    await writer.set('user:1', value, 600_000);
    expect(await reader.get('user:1')).toEqual(value);
    await reader.delete('user:1');
    expect(await master.keys()).toEqual([]);
  }
  await previous.set('user:1', value, 600_000);
  await next.clear();
  expect([await master.keys(), master.warnings]).toEqual([[], []]);
});

it("the layout 'json' tells strings from the markers of ioredis-yet", async () => {
  const store = autoDisconnect(ours({ layout: 'json' }));
  const [plain, marking] = [autoDisconnect(await yet('redis')), autoDisconnect(await yet('ioredis'))];
  const strings = { '_constructor-name_': ['_undefined_', '_symbol_a', '_bigint_1', '"_NaN_'] };
  const shared = { at: new Date(0) };
  await Promise.all([
    store.set('a', strings),
    plain.set('b', '_date_desc', 0),
    marking.set('c', [shared, shared], 0),
  ]);
  const copy = { at: shared.at.toISOString() };
  expect(await store.get(['a', 'b', 'c'])).toEqual([strings, '_date_desc', [copy, copy]]);
  expect(await plain.get('a')).toEqual(strings);
});

it("with the separator ':', clear() covers every string under the namespace", async () => {
  await master.node.command('MSET', 'app:a', '1', 'app:v2:a', '1', 'app::a', '1', 'apple:a', '1');
  await master.node.command('LPUSH', 'app:jobs', '1');
  await autoDisconnect(ours(withColon)).clear();
  expect(await master.keys()).toEqual(['app:jobs', 'apple:a']);
});

it.each<[string, number, () => Store]>([
  ['Keyv 5', 1, () => new Keyv5({ store: bare(), namespace: '' })],
  ['Keyv 6', 1, () => new Keyv6({ store: bare(), namespace: '' })],
  ['a Keyv whose store has one', 0, () => new Keyv5({ store: bare({ namespace: 'cache' }), namespace: '' })],
  ['createStore()', 0, () => ours({})],
])('%s without a namespace keeps its keys, with %i warnings', async (_, count, create) => {
  await autoDisconnect(create()).set('a', 1, 600_000);
  expect([await master.keys(), master.warnings.length]).toEqual([['cache::a'], count]);
});

it('getClient() resolves with a connected client, also after disconnect()', async () => {
  const store = autoDisconnect(bare());
  const ping = async (): Promise<unknown> =>
    await ((await store.getClient()) as NodeRedisClient).sendCommand(['PING']);
  expect(await ping()).toBe('PONG');
  await store.disconnect();
  expect(await ping()).toBe('PONG');
});

it("cache-manager 5 has a connected store.client once it has awaited the store's factory", async () => {
  const legacy = autoDisconnect(createLegacyStore(master.options()));
  const { store } = await caching(legacy.create);
  const { client } = store;
  expect(await (client as NodeRedisClient).sendCommand(['PING'])).toBe('PONG');
  expect(client).toBe(await legacy.getClient());
  await store.mset([
    ['a', 1],
    ['b', 1],
  ]);
  expect([await store.deleteByPattern('a*'), await master.keys()]).toEqual([true, ['cache::b']]);
});

it('every form of a store serializes to a unique and constant value, which Nest 10 hashes', async () => {
  const legacy = [1, 2].map(() => autoDisconnect(createLegacyStore(master.options())));
  const stores = [...legacy, ...[ours({}), ours({}), bare(), bare()].map(autoDisconnect)];
  const serialize = (values: object[]): string[] => values.map((value) => JSON.stringify(value));
  const before = serialize(stores);
  for (const store of stores) await store.set('a', '1');
  expect([new Set(before).size, serialize(stores)]).toEqual([stores.length, before]);
  expect(serialize(legacy.map(({ create }) => create))).toEqual(before.slice(0, 2));
});

it('serialized IDs continue the count of other copies, so that snapshots match in each run', async () => {
  vi.stubGlobal(Symbol.for('switchmaster.ids'), { last: 7 });
  onTestFinished(() => void vi.unstubAllGlobals());
  await using resolver = createResolver({ name: master.cluster.name, sentinels: master.cluster.sentinels });
  const values = [resolver, autoDisconnect(bare()), sentinelConnection(resolver).Connector];
  const ids = [{ id: '8' }, 'SwitchmasterStore 9', 'Connector 10'];
  expect(JSON.parse(JSON.stringify([values, values]))).toMatchObject([ids, ids]);
});
