import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { SentinelClient } from '../src/index.ts';
import { libraries, type Client } from './harness.ts';
import { creators, extensions, type Create, type Sentinel } from './sentinels.ts';

let cluster: Cluster;
let master: ClusterNode;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.settled();
});
afterAll(() => cluster.stop());

function open(create: Create, options: object = {}): Sentinel {
  const sentinelRootNodes = cluster.sentinels.map(({ host, port }) => ({ host, port }));
  const sentinel = create({ name: cluster.name, sentinelRootNodes, ...options }).on('error', () => {});
  onTestFinished(() => sentinel.destroy());
  return sentinel;
}

const asBuffers = { [redis.RESP_TYPES.BLOB_STRING]: Buffer };
const cached = { RESP: 3, clientSideCache: { ttl: 0 } };

interface Program {
  readonly title: string;
  readonly options?: object;
  readonly needsVersion6?: true;
  readonly run: (sentinel: Sentinel) => Promise<unknown>;
}

const programs: readonly Program[] = [
  {
    title: 'use() and acquire() apply keyPrefix once, also to WATCH',
    options: { keyPrefix: 'shop:', masterPoolSize: 2 },
    needsVersion6: true,
    async run(sentinel) {
      await sentinel.set('stock', '10');
      const increment = (interfere: boolean): Promise<unknown> =>
        sentinel.use(async (lease) => {
          await lease.watch('stock');
          if (interfere) await master.command('INCR', 'shop:stock');
          return await lease.multi().incr('stock').exec().catch(String);
        });
      const lease = await sentinel.acquire();
      return [await increment(false), await increment(true), await lease.get('stock')];
    },
  },
  {
    title: 'a lease is open and ready',
    run: (sentinel) => sentinel.use(async ({ isOpen, isReady }) => ({ isOpen, isReady })),
  },
  {
    title: 'use() keeps the type mapping of a view',
    run: (sentinel) => sentinel.withTypeMapping(asBuffers).use((lease) => lease.echo('x')),
  },
  {
    title: 'use() resets a connection for the next user, and passes errors on',
    async run(sentinel) {
      using warn = vi.spyOn(console, 'warn').mockReturnValue();
      const failed = await sentinel
        .use(async (lease) => {
          await lease.watch('key');
          throw new Error('mine');
        })
        .catch(String);
      await master.command('SET', 'key', 'changed');
      const next = await sentinel.use((lease) => lease.multi().get('key').exec());
      expect(warn).toHaveBeenCalledWith('Returning a client with active WATCH');
      return [failed, next];
    },
  },
  {
    title: 'acquire() waits for a release, and a released lease is unusable',
    async run(sentinel) {
      const first = await sentinel.acquire();
      const order: string[] = [];
      const second = sentinel.acquire().finally(() => order.push('acquired'));
      await first.ping();
      order.push('released');
      await first.release();
      return [await (await second).ping(), order, await first.ping().catch(String)];
    },
  },
  {
    title: 'duplicate() keeps the options and takes others',
    options: { ...extensions, keyPrefix: 'a:' },
    needsVersion6: true,
    async run(sentinel) {
      const duplicate = sentinel.duplicate({ nodeClientOptions: { database: 1 } }) as Sentinel;
      await duplicate.connect();
      await duplicate.put('key', 'one');
      const values = [await duplicate.get('key'), await sentinel.get('key')];
      await duplicate.close();
      return [values, duplicate.isOpen, sentinel.isOpen];
    },
  },
  {
    title: 'scanIterator() returns all keys',
    needsVersion6: true,
    async run(sentinel) {
      await sentinel.mSet(Array.from({ length: 50 }, (_, i): [string, string] => [`key:${i}`, '']));
      const keys: string[] = [];
      for await (const page of sentinel.scanIterator({ COUNT: 5 })) keys.push(...page);
      return keys.sort();
    },
  },
  {
    title: 'commands work after subscribe() in RESP2',
    options: { RESP: 2 },
    async run(sentinel) {
      const messages: string[] = [];
      await sentinel.subscribe('news', (message) => messages.push(`channel ${message}`));
      await sentinel.pSubscribe('ne*', (message) => messages.push(`pattern ${message}`));
      const replies = [await sentinel.set('key', '1'), await sentinel.publish('news', 'one')];
      await eventually(() => messages.length === 2);
      await sentinel.unsubscribe('news');
      return [replies, [...messages], await sentinel.publish('news', 'two')];
    },
  },
  {
    title: 'use() reads no stale value with client-side caching',
    options: cached,
    async run(sentinel) {
      const values = [];
      for (const value of ['1', '2', '3']) {
        await sentinel.set('key', value);
        values.push(await sentinel.use((lease) => lease.get('key')), await sentinel.get('key'));
      }
      return values;
    },
  },
  {
    title: 'the client-side cache is used, and is empty after close() and connect()',
    options: cached,
    needsVersion6: true,
    async run(sentinel) {
      await sentinel.set('key', 'old');
      await sentinel.get('key');
      const size = sentinel.clientSideCache?.size();
      await sentinel.close();
      await master.command('SET', 'key', 'new');
      await sentinel.connect();
      return [size, await sentinel.get('key')];
    },
  },
  {
    title: 'modules and scripts work on the object, its leases and its transactions',
    options: extensions,
    async run(sentinel) {
      await master.command('SCRIPT', 'FLUSH');
      await sentinel.put('a', '1');
      await sentinel.mine.put('b', '2');
      await sentinel.use((lease) => (lease as unknown as Sentinel).put('c', '3'));
      await sentinel.use((lease) => (lease as unknown as Sentinel).mine.put('d', '4'));
      return await sentinel.multi().mGet(['a', 'b', 'c', 'd']).exec();
    },
  },
  {
    title: 'sendCommand() and addCommand() take the read-only flag',
    options: { replicaPoolSize: 1 },
    async run(sentinel) {
      const role = async (isReadOnly: boolean): Promise<unknown> =>
        (await sentinel.sendCommand<unknown[]>(isReadOnly, ['ROLE']))[0];
      const replies = await sentinel.multi().addCommand(false, ['INCR', 'key']).exec();
      return [await role(true), await role(false), replies, [...sentinel.getReplicaNodes()]];
    },
  },
  {
    title: 'it reports its nodes, and a second connect() is rejected',
    run: async (sentinel) => [
      sentinel.getMasterNode(),
      sentinel.getSentinelNode(),
      await sentinel.connect().catch(String),
    ],
  },
];

describe.each(libraries)('%s', (version, library) => {
  const { plain, ...ours } = creators(library);
  const supported = programs.filter(({ needsVersion6 }) => !needsVersion6 || version.endsWith('6'));

  test.each(supported)('as in plain node-redis: $title', async ({ options, run }) => {
    const resultOf = async (create: Create): Promise<unknown> => {
      await master.command('FLUSHALL');
      const sentinel = await open(create, options).connect();
      const result = await run(sentinel as Sentinel);
      await sentinel.destroy();
      await eventually(async () => expect(await master.command('PUBSUB', 'NUMPAT')).toBe(0));
      return [result, ((await master.command('KEYS', '*')) as string[]).sort()];
    };
    const expected = await resultOf(plain);
    for (const create of Object.values(ours)) expect(await resultOf(create)).toEqual(expected);
  });

  test.each(Object.entries(ours))('%s: connect() reports a rejected handshake', async (_, create) => {
    const sentinel = open(create, { maxCommandRediscovers: 1, nodeClientOptions: { database: 99 } });
    const outcomes = await Promise.allSettled([sentinel.connect(), sentinel.get('key')]);
    const reason = expect.objectContaining({
      message: expect.stringContaining('DB index') as string,
    }) as Error;
    expect(outcomes).toEqual([0, 1].map(() => ({ status: 'rejected', reason })));
    expect(sentinel.isOpen).toBe(false);
  });

  describe('the import also has the API of an ordinary client', () => {
    const create = (options?: object): SentinelClient<Client> => open(ours.import, options) as never;

    test('with all its members', async () => {
      const sentinel = await create().connect();
      const names: string[] = [];
      for (const name in library.createClient({} as never) as object) names.push(name);
      names.push('options', 'ref', 'createPool', 'legacy', 'hScanIterator', 'isPubSubActive', 'disconnect');
      const missingIn = (object: object): string[] =>
        names.filter((name) => !name.startsWith('_') && !(name in object));
      expect(missingIn(sentinel)).toEqual([]);
      expect(await sentinel.use(async (lease) => missingIn(lease))).toEqual([]);
    });

    test('in the order of the calls, also before it is connected', async () => {
      await master.command('FLUSHALL');
      const sentinel = create();
      const replies = await Promise.all([
        sentinel.connect().then(Boolean),
        sentinel.set('key', 'zero'),
        sentinel.select(1),
        sentinel.multi().addCommand(['SET', 'key', 'one']).select(0).exec(),
        sentinel.sendCommand(['GET', 'key']),
      ]);
      expect(replies).toEqual([true, 'OK', undefined, ['OK', 'OK'], 'zero']);
      expect([await sentinel.quit(), sentinel.isOpen]).toEqual(['OK', false]);
      await expect(sentinel.get('key')).rejects.toBeInstanceOf(library.ClientClosedError);
    });

    test('with views, WATCH, iterators, pools and duplicates in another database', async () => {
      const sentinel = await create().connect();
      await sentinel.hSet('hash', 'field', 'value');
      expect(await sentinel.withTypeMapping(asBuffers).echo('x')).toEqual(Buffer.from('x'));
      expect(await sentinel.echo('x')).toBe('x');
      await expect(sentinel.withAbortSignal(AbortSignal.abort()).ping()).rejects.toThrow(/abort/i);
      expect((await sentinel.hScanIterator('hash').next()).value).toEqual([
        { field: 'field', value: 'value' },
      ]);
      await sentinel.watch('hash');
      await master.command('HSET', 'hash', 'field', 'changed');
      await expect(sentinel.multi().del('hash').exec()).rejects.toBeInstanceOf(
        (library as typeof redis).WatchError,
      );
      const pool = sentinel.createPool();
      await pool.connect();
      const other = await sentinel.duplicate({ database: 5 }).connect();
      expect([await pool.exists('hash'), await other.exists('hash')]).toEqual([1, 0]);
      await Promise.all([pool.close(), other.close()]);
    });
  });
});
