import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { createKeyv } from '@keyv/redis';
import { createCache, type Cache } from 'cache-manager';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createStore, type StoreOptions } from '../src/index.ts';
import { longTimeouts } from './clients.ts';

assertNoLeaksOf('cache-manager');

let cluster: Cluster;
let redis: Redis;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1 });
  redis = new Redis((await cluster.master()).port);
});

afterAll(async () => {
  redis.disconnect();
  await cluster.stop();
});

beforeEach(async () => {
  await redis.flushall();
});

function open(layout: StoreOptions['layout'], options: Partial<StoreOptions> = {}): Cache {
  const cache = createCache({
    stores: [createStore({ client: redis, layout, ...longTimeouts, ...options })],
  });
  onTestFinished(async () => void (await cache.disconnect()));
  return cache;
}

describe("'no-namespace'", () => {
  it('shares entries with createKeyv(url)', async () => {
    const keyv = createKeyv(`redis://127.0.0.1:${redis.options.port}`);
    const theirs = createCache({ stores: [keyv] });
    const values = { a: { deep: [1] }, b: ':text', c: Buffer.from('hi') };
    for (const [key, value] of Object.entries(values)) await theirs.set(key, value, 60_000);
    const ours = open('no-namespace');
    expect(await ours.mget(Object.keys(values))).toEqual(Object.values(values));
    expect(await ours.wrap('a', () => 'recomputed')).toEqual({ deep: [1] });
    await ours.set('d', 2, 60_000);
    expect([await theirs.get('d'), await theirs.ttl('d')]).toEqual([2, await ours.ttl('d')]);
    await theirs.disconnect();
  });

  it('clears string keys without a namespace, like @keyv/redis', async () => {
    await redis.mset('a', '1', 'app::a', '1');
    await redis.lpush('queue', 'job');
    await open('no-namespace').clear();
    expect((await redis.keys('*')).toSorted()).toEqual(['app::a', 'queue']);
  });
});

describe("'json'", () => {
  // Values as written by cache-manager-redis-yet 5.1 and cache-manager-ioredis-yet 2.1.
  it.each<[string, string, unknown]>([
    ['an object', '{"a":[1]}', { a: [1] }],
    ['a string', '":x"', ':x'],
    ['a date from redis-yet', '"1970-01-01T00:00:00.000Z"', '1970-01-01T00:00:00.000Z'],
    ['a date from ioredis-yet', '"_date_1970-01-01T00:00:00.000Z"', '1970-01-01T00:00:00.000Z'],
    [
      'a shared reference from ioredis-yet',
      String.raw`{"a":{"x":1},"b":"_duplicate_[\"v\",\"a\"]"}`,
      { a: { x: 1 }, b: { x: 1 } },
    ],
    ['invalid JSON as a miss', 'plain', undefined],
  ])('reads %s', async (_, stored, expected) => {
    await redis.set('key', stored, 'PX', 60_000);
    const cache = open('json');
    expect([await cache.get('key'), ...(await cache.mget(['key', 'none']))]).toEqual([
      expected,
      expected,
      undefined,
    ]);
  });

  it('writes plain JSON', async () => {
    const cache = open('json');
    await cache.set('a', { text: ':x', date: new Date(0) }, 60_000);
    await cache.mset([{ key: 'b', value: 1 }]);
    expect(await redis.mget('a', 'b')).toEqual(['{"text":":x","date":"1970-01-01T00:00:00.000Z"}', '1']);
    expect(await redis.pttl('a')).toBeGreaterThan(25_000);
  });

  it('reports the TTL, from Redis and from memory', async () => {
    await redis.mset('long', '1', 'forever', '2');
    await redis.pexpire('long', 60_000);
    const cache = open('json', { memory: { ttlMs: 60_000 } });
    for (const _ of ['from Redis', 'from memory']) {
      expect(((await cache.ttl('long')) ?? 0) - Date.now()).toBeGreaterThan(25_000);
      expect(await cache.ttl('forever')).toBe(undefined);
    }
  });
});
