import {
  connectRedis,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  until,
  type Cluster,
  type ClusterNode,
} from '@switchmaster/testing';
import { createResolver } from '@switchmaster/core';
import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { createClient } from 'redis';
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  onTestFinished,
  vi,
  type MockInstance,
} from 'vitest';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { connectionOf } from '../src/redis/client.ts';
import { longTimeouts } from './clients.ts';
import { withoutNodeRedis } from './without-node-redis.ts';

assertNoLeaksOf('cache-manager');

let cluster: Cluster;
let master: ClusterNode;
let warn: MockInstance;

beforeAll(async () => {
  const nodeConfig = { 'lua-time-limit': '10' };
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000, nodeConfig });
  master = await cluster.master();
});
afterAll(() => cluster.stop());
beforeEach(async () => {
  await master.command('FLUSHALL');
  warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  return () => warn.mockRestore();
});

async function open(options: StoreOptions = {}, onAbandoned?: () => void): Promise<SwitchmasterStore> {
  const resolver = { name: cluster.name, sentinels: cluster.sentinels };
  const store = new SwitchmasterStore({ resolver, breaker: { retryMs: 20 }, ...longTimeouts, ...options });
  onTestFinished(() => store.disconnect().catch(onAbandoned));
  await store.ready();
  return store;
}

async function storedKeys(): Promise<string[]> {
  return ((await master.command('KEYS', '*')) as string[]).toSorted();
}

async function connectionId(store: SwitchmasterStore): Promise<string> {
  return String(await connectionOf(await store.getClient()).send(['CLIENT', 'ID']));
}

async function withConfig(name: string, value: string, during: () => Promise<unknown>): Promise<void> {
  await master.command('CONFIG', 'SET', name, value);
  try {
    await during();
  } finally {
    await master.command('CONFIG', 'SET', name, '0');
  }
}

it('a reconnect does not repeat a clear()', async () => {
  const store = await open();
  await store.clear();
  // The reply follows that of the INFO with which the store identifies the master.
  await store.set('a', 'written after the clear');
  const recovered = new Promise((resolve) =>
    store.on('state', (state) => state === 'closed' && resolve(state)),
  );
  await master.command('CLIENT', 'KILL', 'TYPE', 'normal');
  await recovered;
  expect([store.stats.journal, await store.get('a')]).toEqual([0, 'written after the clear']);
});

it('invalidations that fail with BUSY are applied when the script has ended', async () => {
  const store = await open();
  await store.setMany(['a', 'b'].map((key) => ({ key, value: 'old' })));
  using other = await connectRedis(master);
  const script = other.command('EVAL', 'while true do end', '0').catch(() => {});
  await eventually(() => expect(master.command('PING')).rejects.toThrow('BUSY'));
  const results = await Promise.all([store.set('a', 'new'), store.delete('b')]);
  await store.get('c');
  await master.command('SCRIPT', 'KILL');
  await script;
  expect(results).toEqual([false, false]);
  await eventually(async () => expect(await storedKeys()).toEqual([]));
});

it('a key that the user may not delete does not keep the others', async () => {
  await master.command('ACL', 'SETUSER', 'limited', 'on', '>secret', '~cache::a', '~switchmaster:*', '+@all');
  const node = { username: 'limited', password: 'secret' };
  const store = await open({ resolver: { name: cluster.name, sentinels: cluster.sentinels, node } });
  await master.command('MSET', 'cache::a', 'old', 'cache::b', 'old');
  await store.deleteMany(['a', 'b']);
  await until(() => store.stats.journal === 0);
  expect(await storedKeys()).toEqual(['cache::b']);
});

it("a failed write keeps the state of Cacheable's tags", async () => {
  const store = await open();
  const tagState = ['--cacheable--tags--:default:key:page', '--cacheable--tags--:default:tag:product'];
  const entries = [...tagState, 'page'].map((key) => ({ key, value: '1' }));
  await store.setMany(entries);
  await withConfig('maxmemory', '1', () => store.setMany(entries));
  await until(() => store.stats.journal === 0);
  expect(await storedKeys()).toEqual(tagState.map((key) => `cache::${key}`));
});

describe('memory keeps no value that was read', () => {
  const memory = { ttlMs: 60_000 };

  it('during a clear()', async () => {
    const store = await open({ memory });
    await master.command('SET', 'cache::a', 'old');
    expect(await Promise.all([store.clear(), store.get('a')])).toEqual([undefined, 'old']);
    expect(await store.get('a')).toBeUndefined();
  });

  it('during a delete that fails', async () => {
    const store = await open({ memory });
    await master.command('SET', 'cache::a', 'old');
    await withConfig('min-replicas-to-write', '1', async () => {
      await Promise.all([store.delete('a'), store.get('a')]);
      expect(await store.get('a')).toBeUndefined();
    });
  });
});

describe('disconnect()', () => {
  it.each<[string, typeof withoutNodeRedis]>([
    ['node-redis', (run) => run()],
    ['ioredis', withoutNodeRedis],
  ])(
    'serves later operations on one %s connection, which does not keep the process alive',
    (_, withLibrary) =>
      withLibrary(async () => {
        const before = snapshotHandles();
        const store = await open({ memory: true });
        await store.setMany(['a', 'cart'].map((key) => ({ key, value: 'tea' })));
        await store.disconnect();
        expect([await store.delete('a'), await store.keys()]).toEqual([true, ['cart']]);
        const ids = new Set<string>();
        for (let count = 0; count < 50; count++) {
          await store.set('cart', `${await store.get('cart')}+`);
          ids.add(await connectionId(store));
        }
        expect([ids.size, await master.command('GET', 'cache::cart')]).toEqual([1, `tea${'+'.repeat(50)}`]);
        await expectNoLeaks(before);
        expect(await master.command('CLIENT', 'LIST', 'ID', ...ids)).not.toBe('');
        await eventually(async () => expect(await master.command('CLIENT', 'LIST', 'ID', ...ids)).toBe(''));
      }),
  );

  it('waits for a running clear()', async () => {
    const store = await open();
    await store.setMany(Array.from({ length: 2000 }, (_, at) => ({ key: `k${at}`, value: 'old' })));
    void store.clear();
    await store.disconnect();
    expect(await storedKeys()).toEqual([]);
  });

  it('resolves although writes keep arriving', async () => {
    const store = await open();
    let isDisconnected = false;
    const disconnected = store.disconnect().then(() => (isDisconnected = true));
    const write = async (): Promise<boolean> => (await store.set('a', '1')) && (isDisconnected || write());
    expect(await Promise.all([write(), write(), disconnected])).toEqual([true, true, true]);
  });

  it('replays the journal', async () => {
    const store = await open({ breaker: { retryMs: 60_000 } });
    await store.set('a', 'old');
    await withConfig('min-replicas-to-write', '1', async () => {
      await store.delete('a');
      await eventually(async () => expect(await store.set('b', 'new')).toBe(false));
    });
    await store.disconnect();
    expect(await storedKeys()).toEqual([]);
  });

  it.each(['client', 'resolver'])(
    'reports a late write if the application has closed its %s',
    async (closed) => {
      const before = snapshotHandles();
      const client = await createClient({ socket: { host: master.host, port: master.port } }).connect();
      const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
      const options = { resolver, writeTimeoutMs: 20, ...(closed === 'client' && { client }) };
      const store = await open(options, () => {});
      const codes: string[] = [];
      store.on('error', ({ code }) => codes.push(code));
      await store.disconnect();
      client.destroy();
      await resolver.close();
      expect(await store.delete('a')).toBe(false);
      await until(() => codes.includes('CLOSED'));
      expect(warn).toHaveBeenCalledWith(
        expect.stringContaining('disconnected before Redis accepted all invalidations'),
        { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_CACHE_MAY_BE_STALE' },
      );
      await expectNoLeaks(before);
    },
  );
});
