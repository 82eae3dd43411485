import { createResolver, type Resolver, type SwitchmasterError } from '@switchmaster/core';
import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, startProxy, type Cluster } from '@switchmaster/testing';
import { createKeyv as createKeyv6 } from '@keyv/redis';
import { Redis } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import { Keyv } from 'keyv';
import KeyvRedis5 from 'keyv-redis5';
import { Keyv as Keyv5 } from 'keyv5';
import { Keyv as Keyv6 } from 'keyv6';
import { createClient } from 'redis';
import { createClient as createClient5 } from 'redis5';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createStore, SwitchmasterStore, type CacheClient, type StoreOptions } from '../src/index.ts';
import { clientKinds, longTimeouts } from './clients.ts';
import { isKeyv6 } from './keyvs.ts';

assertNoLeaksOf('cache-manager');

let cluster: Cluster;
let resolver: Resolver;
let port: number;
let redis: Redis;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1 });
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  ({ port } = await cluster.master());
  redis = new Redis(port);
});

afterAll(async () => {
  redis.disconnect();
  await resolver.close();
  await cluster.stop();
});

beforeEach(async () => {
  await redis.flushall();
});

/** Creates each kind of client with default options. The client is closed when the test ends. */
const clients: Record<string, () => Promise<CacheClient>> = {
  ...Object.fromEntries(
    clientKinds.map((kind) => [
      `@switchmaster/${kind.name}`,
      async () => {
        const { client, end } = await kind.connect(resolver);
        onTestFinished(end);
        return client;
      },
    ]),
  ),
  'ioredis 6': async () => autoDestroy(new Redis(port)),
  'ioredis 5': async () => autoDestroy(new Redis5(port)),
  iovalkey: async () => autoDestroy(new Valkey(port)),
  'ioredis 6 with lazyConnect': async () => autoDestroy(new Redis({ port, lazyConnect: true })),
  'ioredis 6 with a prefix': async () => autoDestroy(new Redis({ port, keyPrefix: 'p*:' })),
  'node-redis 6': async () => autoDestroy(createClient({ socket: { port } })),
  'node-redis 5': async () => autoDestroy(createClient5({ socket: { port } })),
};

function autoDestroy<Client extends { destroy(): void } | { disconnect(): void }>(client: Client): Client {
  onTestFinished(() => {
    if ('destroy' in client) client.destroy();
    else client.disconnect();
  });
  return client;
}

/** Disconnects the store when the test ends. Otherwise it would keep retrying on its closed client. */
function autoDisconnect<Store extends { disconnect(): Promise<unknown> }>(store: Store): Store {
  onTestFinished(async () => void (await store.disconnect()));
  return store;
}

describe.each(Object.entries(clients))('with %s', (name, connect) => {
  const prefix = name.includes('prefix') ? 'p*:' : '';

  async function open(options: Partial<StoreOptions> = {}): Promise<SwitchmasterStore> {
    const store = autoDisconnect(
      new SwitchmasterStore({ client: await connect(), ...longTimeouts, ...options }),
    );
    await store.ready({ signal: AbortSignal.timeout(20_000) });
    return store;
  }

  it('reads, writes and deletes', async () => {
    const store = await open();
    expect(await store.get('a')).toBe(undefined);
    expect(await store.set('a', '1')).toBe(true);
    expect(
      await store.setMany([
        { key: 'b', value: '2', ttl: 5000 },
        { key: 'c', value: '3' },
      ]),
    ).toEqual([true, true]);
    expect(await store.getMany(['c', 'none', 'a', 'c'])).toEqual(['3', undefined, '1', '3']);
    expect([await store.has('a'), await store.has('none')]).toEqual([true, false]);
    expect(await store.hasMany(['none', 'b'])).toEqual([false, true]);
    expect([await store.delete('a'), await store.delete('a')]).toEqual([true, false]);
    expect([
      await store.deleteMany(['b', 'none']),
      await store.deleteMany(['b']),
      await store.deleteMany([]),
    ]).toEqual([true, false, false]);
    expect(await redis.keys('*')).toEqual([`${prefix}cache::c`]);
  });

  it.each([
    [60_000.5, 50_000, 60_001],
    [60_000, 50_000, 60_000],
    [undefined, -1, -1],
    [Infinity, -1, -1],
  ])('stores a TTL of %s ms', async (ttl, min, max) => {
    const store = await open();
    expect(await store.set('a', '1', ttl)).toBe(true);
    const left = await redis.pttl(`${prefix}cache::a`);
    expect(left).toSatisfy((ms: number) => ms >= min && ms <= max);
  });

  it.each([0, -1, -0.5])('a TTL of %s ms deletes the key', async (ttl) => {
    const store = await open();
    await store.set('a', '1');
    expect(await store.set('a', '2', ttl)).toBe(true);
    expect(await store.get('a')).toBe(undefined);
  });

  it('clears only its namespace', async () => {
    const foreign = ['abc::x', 'a::x', 'plain', 'a*', 'p*:plain', 'p*:abc::x'];
    await Promise.all(foreign.map((key) => redis.set(key, 'foreign')));
    await redis.hset(`${prefix}a*::hash`, 'field', 'not a value of the store');
    const store = await open({ namespace: 'a*' });
    await store.setMany(Array.from({ length: 1200 }, (_, i) => ({ key: `k${i}`, value: 'v' })));
    expect(await store.clear()).toBe(undefined);
    expect((await redis.keys('*')).toSorted()).toEqual([...foreign, `${prefix}a*::hash`].toSorted());
  });

  it('iterates over only its namespace', async () => {
    const store = await open({ namespace: 'a?' });
    await redis.set('ab::x', 'foreign');
    const entries = Array.from({ length: 700 }, (_, i) => [`k${i}`, `v${i}`] as const);
    await store.setMany(entries.map(([key, value]) => ({ key, value })));
    const listed = new Map<string, string>();
    for await (const [key, value] of store.iterator()) listed.set(key, value);
    expect(listed).toEqual(new Map(entries));
  });

  it('iterates over the namespace that is passed', async () => {
    const store = await open({ namespace: 'own' });
    await store.set('a', '1');
    await redis.set(`${prefix}other::b`, '2');
    const listed: [string, string][] = [];
    for await (const entry of store.iterator('other')) listed.push(entry);
    expect(listed).toEqual([['b', '2']]);
  });

  it('lists the keys that match a pattern', async () => {
    const store = await open({ namespace: 'a?' });
    await redis.set(`${prefix}ab::user:1`, 'foreign');
    const users = Array.from({ length: 700 }, (_, i) => `user:${i}`);
    await store.setMany([...users, 'order:1'].map((key) => ({ key, value: 'v' })));
    expect((await store.keys('user:*')).toSorted()).toEqual(users.toSorted());
    expect([await store.keys('order:?'), (await store.keys()).length]).toEqual([['order:1'], 701]);
  });

  it('reports an error reply as a miss and an event, and keeps the breaker closed', async () => {
    expectWarnings(/^GET failed: WRONGTYPE/);
    const store = await open({ breaker: { failures: 1 } });
    const errors: string[] = [];
    store.on('error', (error) => errors.push(error.message));
    await redis.lpush(`${prefix}cache::list`, 'x');
    expect(await store.get('list')).toBe(undefined);
    expect([errors.length, store.state]).toEqual([1, 'closed']);
    expect(errors[0]).toMatch(/^GET failed: WRONGTYPE/);
  });

  it('after disconnect(), reads and writes work and the client stays connected', async () => {
    const client = await connect();
    const keyv = autoDisconnect(createStore({ client, ...longTimeouts }));
    await (keyv.store as SwitchmasterStore).ready({ signal: AbortSignal.timeout(20_000) });
    await keyv.set('a', 1);
    await Promise.all([keyv.disconnect(), keyv.disconnect()]);
    await keyv.disconnect();
    expect([await keyv.get('a'), await keyv.set('b', 2), await keyv.delete('a')]).toEqual([1, true, true]);
    expect(await redis.mget(`${prefix}cache::a`, `${prefix}cache::b`)).toEqual([null, '{"value":2}']);
    await keyv.clear();
    expect(await redis.dbsize()).toBe(0);
    expect('status' in client ? client.status : client.isReady).toBe('status' in client ? 'ready' : true);
  });
});

describe('the layout of @keyv/redis 5', () => {
  it.each<[string, (client: CacheClient, url: string) => unknown[]]>([
    [
      'matches createKeyv()',
      (client, url) => [
        createStore({ client, namespace: 'app', ...longTimeouts }),
        new Keyv5({ store: new KeyvRedis5(url), namespace: 'app', useKeyPrefix: false }),
      ],
    ],
    [
      'matches new Keyv({ store })',
      (client, url) => [
        new Keyv5({ store: new SwitchmasterStore({ client, ...longTimeouts }) }),
        new Keyv5({ store: new KeyvRedis5(url) }),
      ],
    ],
    [
      'matches new Keyv({ store, namespace })',
      (client, url) => [
        new Keyv5({ store: new SwitchmasterStore({ client, ...longTimeouts }), namespace: 'app' }),
        new Keyv5({ store: new KeyvRedis5(url), namespace: 'app' }),
      ],
    ],
  ])('%s', async (_, make) => {
    const [ours, theirs] = (make(redis, `redis://127.0.0.1:${port}`) as Keyv[]).map(autoDisconnect) as [
      Keyv,
      Keyv,
    ];
    await theirs.set('a', { deep: ['x'] }, 60_000);
    expect(await ours.get('a')).toEqual({ deep: ['x'] });
    await ours.set('b', 2, 60_000);
    expect(await theirs.get('b')).toBe(2);
    expect((await redis.keys('*')).length).toBe(2);
  });
});

describe.each([undefined, 'app'])('the layout of @keyv/redis 6 with the namespace %s', (namespace) => {
  const options = namespace === undefined ? ({ layout: 'no-namespace' } as const) : { namespace };

  it.each<[string, () => Keyv]>([
    ['createStore()', () => createStore({ client: redis, ...options, ...longTimeouts })],
    [
      'Keyv 6',
      () => new Keyv6({ store: new SwitchmasterStore({ client: redis, ...options, ...longTimeouts }) }),
    ],
  ])('is shared with %s', async (_, create) => {
    const ours = autoDisconnect(create());
    const theirs = autoDisconnect(createKeyv6(`redis://127.0.0.1:${port}`, namespace ? { namespace } : {}));
    const value = { text: ':x', bytes: Buffer.from('hi'), big: 10n };
    await theirs.set('a', value, 60_000);
    expect(await ours.get('a')).toEqual(value);
    await ours.set('b', [':y'], 60_000);
    expect(await theirs.get('b')).toEqual([':y']);
    await ours.delete('a');
    expect(await redis.keys('*')).toEqual([namespace ? 'app::b' : 'b']);
    expect(await redis.pttl(namespace ? 'app::b' : 'b')).toSatisfy((ms: number) => ms > 0 && ms <= 60_000);
  });
});

describe('the namespace', () => {
  it('reverts to the option when the Keyv unsets its own', () => {
    const keyv = autoDisconnect(createStore({ client: redis, namespace: 'app' }));
    const namespaces = ['other', undefined].map((namespace) => {
      keyv.namespace = namespace;
      return (keyv.store as SwitchmasterStore).namespace;
    });
    expect(namespaces).toEqual(['other', 'app']);
  });

  it("applies under Keyv's default, also to its iterator and clear()", async () => {
    const [users, orders] = ['users', 'orders'].map((namespace) =>
      autoDisconnect(
        new Keyv({ store: new SwitchmasterStore({ client: redis, namespace, ...longTimeouts }) }),
      ),
    ) as [Keyv, Keyv];
    await Promise.all([users.set('1', 'user'), orders.set('1', 'order')]);
    const listed: unknown[] = [];
    for await (const entry of users.iterator()) listed.push(entry);
    await users.clear();
    expect([listed, await redis.keys('*')]).toEqual([
      [['1', 'user']],
      [isKeyv6 ? 'orders::1' : 'orders::keyv:1'],
    ]);
  });

  it('cannot contain the separator', () => {
    const store = autoDisconnect(new SwitchmasterStore({ client: redis }));
    expect(() => {
      store.namespace = 'a::b';
    }).toThrow(/`namespace`: expected/);
  });
});

it('exposes its client', async () => {
  expect(autoDisconnect(new SwitchmasterStore({ client: redis })).client).toBe(redis);
  const own = autoDisconnect(new SwitchmasterStore({ resolver }));
  await own.ready();
  expect(own.client).toMatchObject({ isReady: true });
});

describe('errors', () => {
  it('no longer reach a listener after off()', async () => {
    expectWarnings(/^GET failed: WRONGTYPE/);
    const [removed, kept] = [vi.fn<() => void>(), vi.fn<() => void>()];
    const store = autoDisconnect(new SwitchmasterStore({ client: redis }));
    store.on('error', removed).on('error', kept);
    await redis.lpush('cache::list', 'x');
    await store.get('list');
    expect(store.off('error', removed)).toBe(store);
    await store.get('list');
    expect([removed.mock.calls.length, kept.mock.calls.length]).toEqual([1, 2]);
  });

  it('thrown by a listener do not affect the operation', async () => {
    expectWarnings(/^GET failed: WRONGTYPE/);
    const store = autoDisconnect(new SwitchmasterStore({ client: redis }));
    store.on('error', () => {
      throw new Error('listener failed');
    });
    await redis.lpush('cache::list', 'x');
    expect(await store.get('list')).toBe(undefined);
  });

  it.each([
    ['an empty object', {}],
    ['an ioredis cluster', { isCluster: true, call: () => {} }],
    ['a node-redis pool', { sendCommand: () => {}, isOpen: true }],
    ['a node-redis sentinel client', { sendCommand: () => {}, getSentinelNode: () => {} }],
  ])('%s is rejected as the client', (_, client) => {
    expect(() => createStore({ client: client as CacheClient })).toThrow(/`client` must be an ioredis/);
  });

  it.each([
    ['', undefined, 'none'],
    ['', 600_000, 10],
    ['0', 600_000, 'none'],
    ['120000', 600_000, 2],
  ])('a TTL of %o with `ttlMs: %s` sets this expiry in minutes: %s', async (ttl, ttlMs, minutes) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const keyv = autoDisconnect(createStore({ client: redis, ttlMs, ...longTimeouts }));
    await keyv.set('a', 1, ttl as unknown as number);
    await keyv.setMany([{ key: 'b', value: 2, ttl: ttl as unknown as number }]);
    expect(await keyv.getMany(['a', 'b'])).toEqual([1, 2]);
    const left = await Promise.all(['cache::a', 'cache::b'].map((key) => redis.pttl(key)));
    expect(left.map((ms) => (ms === -1 ? 'none' : Math.ceil(ms / 60_000)))).toEqual([minutes, minutes]);
    expect(warn).not.toHaveBeenCalled();
  });

  it('a TTL of 0 deletes the key in Keyv 6, and means no expiry in Keyv 5', async () => {
    const keyv = autoDisconnect(createStore({ client: redis, ttlMs: 600_000, ...longTimeouts }));
    await keyv.setMany(['a', 'b'].map((key) => ({ key, value: 'old' })));
    await Promise.all([keyv.set('a', 1, 0), keyv.setMany([{ key: 'b', value: 2, ttl: 0 }])]);
    const left = await Promise.all(['cache::a', 'cache::b'].map((key) => redis.pttl(key)));
    expect(left).toEqual(isKeyv6 ? [-2, -2] : [-1, -1]);
  });

  it.each([NaN, '1h', { ttl: 60 }])('a TTL of %o is a failed write, with one warning', async (ttl) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const keyv = autoDisconnect(createStore({ client: redis, ttlMs: 600_000, ...longTimeouts }));
    const errors: SwitchmasterError[] = [];
    (keyv.store as SwitchmasterStore).on('error', (error) => errors.push(error));
    await keyv.set('a', 'old');
    expect(await keyv.set('a', 1, ttl as number)).toBe(false);
    expect(await keyv.setMany([{ key: 'b', value: 2, ttl: ttl as number }])).toEqual([false]);
    expect(await redis.exists('cache::a', 'cache::b')).toBe(0);
    const invalid: unknown = expect.stringContaining('`ttl`: expected a duration in milliseconds');
    expect(errors.map(({ message }) => message)).toEqual([invalid, invalid]);
    expect(warn).toHaveBeenCalledExactlyOnceWith(errors[0]?.message, {
      type: 'SwitchmasterWarning',
      code: 'SWITCHMASTER_SETTING_IGNORED',
    });
  });

  it('writes that are rejected for lack of memory cause one process warning', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const keyv = autoDisconnect(createStore({ client: redis, ...longTimeouts }));
    await redis.config('SET', 'maxmemory', '1');
    const results = [await keyv.set('a', 1), ...(await keyv.setMany([{ key: 'b', value: 2 }]))];
    await redis.config('SET', 'maxmemory', '0');
    expect(results).toEqual([false, false]);
    expect(warn.mock.calls).toEqual([
      [
        expect.stringMatching(/^SET failed: OOM .* Raise `maxmemory`/),
        { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_CACHE_COMMAND_REJECTED' },
      ],
    ]);
  });

  it('reads hit while the master refuses writes, except for keys whose write failed', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const store = autoDisconnect(new SwitchmasterStore({ client: redis, resolver, ...longTimeouts }));
    await store.setMany(['kept', 'a', 'b'].map((key) => ({ key, value: 'old' })));
    await redis.config('SET', 'min-replicas-to-write', '1');
    onTestFinished(async () => void (await redis.config('SET', 'min-replicas-to-write', '0')));
    for (const key of 'acde') expect(await store.set(key, 'new')).toBe(false);
    await store.delete('b');
    expect([store.state, await store.getMany(['kept', 'a', 'b'])]).toEqual([
      'closed',
      ['old', undefined, undefined],
    ]);

    const recovered = new Promise((resolve) =>
      store.on('state', (state) => state === 'closed' && resolve(state)),
    );
    redis.disconnect(true);
    await recovered;
    expect(await store.getMany(['kept', 'a'])).toEqual(['old', undefined]);

    await redis.config('SET', 'min-replicas-to-write', '0');
    await eventually(async () => expect(await redis.keys('*')).toEqual(['cache::kept']));
    expect(warn.mock.calls).toEqual([
      [
        expect.stringMatching(/^SET failed: NOREPLICAS/),
        { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_CACHE_COMMAND_REJECTED' },
      ],
    ]);
  });

  it.each(['runs on', 'disconnects'])(
    'a store that never connects warns once, if the program %s',
    async (then) => {
      const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
      onTestFinished(() => warn.mockRestore());
      const closed = await startProxy({ to: { host: '127.0.0.1', port } });
      await closed[Symbol.asyncDispose]();
      const keyv = autoDisconnect(
        createStore({
          resolver: { name: cluster.name, sentinels: [{ host: closed.host, port: closed.port }] },
        }),
      );
      for (const key of 'abcde') await keyv.get(key);
      if (then === 'runs on') await vi.waitUntil(() => warn.mock.calls.length > 0, 20_000);
      await keyv.disconnect();
      expect(warn.mock.calls).toEqual([
        [
          expect.stringMatching(/^The cache has not connected .*127\.0\.0\.1/),
          { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_CACHE_UNAVAILABLE' },
        ],
      ]);
    },
  );

  it('ready() rejects with the reason why there is no master', async () => {
    const store = new SwitchmasterStore({ resolver: { name: 'nobody', sentinels: cluster.sentinels } });
    await expect(store.ready({ signal: AbortSignal.timeout(20_000) })).rejects.toMatchObject({
      code: 'NAME_UNKNOWN',
    });
    await store.disconnect();
  });

  it('an unknown master name causes an error event and a process warning', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const store = new SwitchmasterStore({ resolver: { name: 'nobody', sentinels: cluster.sentinels } });
    const errors: SwitchmasterError[] = [];
    store.on('error', (error) => errors.push(error));
    expect(await store.get('a')).toBe(undefined);
    const message = /^GET could not be sent within 250 ms: .*'nobody'/;
    await eventually(() =>
      expect(warn).toHaveBeenCalledWith(expect.stringMatching(message), {
        type: 'SwitchmasterWarning',
        code: 'SWITCHMASTER_CACHE_UNAVAILABLE',
      }),
    );
    expect(errors).toMatchObject([{ code: 'TIMED_OUT', cause: { code: 'NAME_UNKNOWN' } }]);
    await store.disconnect();
  });
});

describe('memory', () => {
  it('serves cached values without querying Redis, and sees local writes', async () => {
    const store = autoDisconnect(
      new SwitchmasterStore({ client: redis, memory: { ttlMs: 60_000 }, ...longTimeouts }),
    );
    await store.set('a', '1');
    await redis.set('cache::a', 'changed by another');
    expect(await store.getMany(['a', 'a'])).toEqual(['1', '1']);
    await store.set('a', '2');
    expect(await store.get('a')).toBe('2');
    await store.delete('a');
    expect(await store.get('a')).toBe(undefined);
  });

  it('drops a value that the server rejected, and the previous one', async () => {
    expectWarnings(/^SET failed: OOM/);
    const store = autoDisconnect(
      new SwitchmasterStore({ client: redis, memory: { ttlMs: 60_000 }, ...longTimeouts }),
    );
    await store.set('a', 'old');
    await redis.config('SET', 'maxmemory', '1');
    const isStored = await store.set('a', 'new');
    await redis.config('SET', 'maxmemory', '0');
    expect([isStored, await store.get('a')]).toEqual([false, undefined]);
    await eventually(async () => expect(await redis.exists('cache::a')).toBe(0));
  });

  it('respects the TTL of an entry', async () => {
    const keyv = autoDisconnect(createStore({ client: redis, memory: { ttlMs: 60_000 }, ...longTimeouts }));
    // Retried, because on a busy machine the entry can expire before it is read.
    await eventually(async () => {
      await keyv.set('a', 1, 100);
      expect(await keyv.get('a')).toBe(1);
    });
    await eventually(async () => expect(await keyv.get('a')).toBe(undefined));
  });

  it('is not affected when a caller mutates a value', async () => {
    const keyv = autoDisconnect(createStore({ client: redis, memory: true, ...longTimeouts }));
    await keyv.set('a', { list: [1] });
    (await keyv.get<{ list: number[] }>('a'))?.list.push(2);
    expect(await keyv.get('a')).toEqual({ list: [1] });
  });
});
