import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { Redis, type ChainableCommander } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRedis, sentinelConnection } from '../src/index.ts';
import { resolverOf, track } from './support.ts';

let cluster: Cluster;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, downAfterMs: 60_000 });
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

async function waitCount(): Promise<number> {
  const master = await cluster.master();
  const stats = (await master.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_wait:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

/** The first write of a connection has a `WAIT` more, and does not run without a replica. */
async function checked(redis: Redis): Promise<Redis> {
  await eventually(() => redis.set('first', 1));
  return redis;
}

describe('with `durable`', () => {
  it('the writes of one event-loop iteration share a WAIT, and reads need none', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    await checked(redis);
    const before = await waitCount();
    expect(await Promise.all([redis.set('a', 1), redis.incr('b'), redis.get('a')])).toEqual(['OK', 1, '1']);
    expect(await waitCount()).toBe(before + 1);
    await redis.get('a');
    expect(await waitCount()).toBe(before + 1);
  });

  it('writes sent while a WAIT is in flight share the next one', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    await checked(redis);
    const before = await waitCount();
    await cluster.freeze(replica);
    const writes = [redis.set('late', 0)];
    try {
      for (let i = 1; i <= 5; i++) {
        await new Promise(setImmediate);
        writes.push(redis.set('late', i));
      }
    } finally {
      await cluster.thaw(replica);
    }
    const last = redis.get('late');
    expect(await Promise.all(writes)).toEqual(Array.from({ length: 6 }, () => 'OK'));
    expect([await last, (await waitCount()) - before]).toEqual(['5', 2]);
  });

  it('pipelines, transactions, scripts and duplicates return their usual replies', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    expect(await redis.pipeline().set('c', 1).get('c').exec()).toEqual([
      [null, 'OK'],
      [null, '1'],
    ]);
    expect(await redis.multi().set('d', 1).incr('d').exec()).toEqual([
      [null, 'OK'],
      [null, 2],
    ]);
    await redis.set('e', 1);
    await redis.multi({ pipeline: false });
    expect(await redis.incr('e')).toBe('QUEUED');
    expect(await redis.exec()).toEqual([[null, 2]]);
    expect(await redis.eval("return redis.call('incr', KEYS[1])", 1, 'e')).toBe(3);
    const duplicate = await checked(track(redis.duplicate()));
    const before = await waitCount();
    await duplicate.set('f', 1);
    expect(await waitCount()).toBe(before + 1);
  });

  it('a pipeline may contain a transaction', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    const pipeline = redis.pipeline().set('k', 1) as ChainableCommander & { multi(): ChainableCommander };
    // The first exec() ends the transaction, and the second one sends the pipeline.
    void pipeline.multi().incr('k').exec();
    expect(await pipeline.exec()).toEqual(['OK', 'OK', 'QUEUED', [2]].map((reply) => [null, reply]));
    expect(await redis.get('k')).toBe('2');
  });

  it('a blocking write is confirmed only if a replica has it', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 200 } }));
    const master = await cluster.master();
    await checked(redis);
    const moved = redis.blmove('jobs', 'taken', 'LEFT', 'RIGHT', 0).catch((error: unknown) => error);
    await eventually(async () =>
      expect(await master.command('INFO', 'clients')).toMatch(/blocked_clients:1/),
    );
    // The replica acknowledges everything that precedes the push.
    await master.command('SET', 'marker', 1);
    await master.command('WAIT', 1, 0);
    await cluster.freeze(replica);
    try {
      await master.command('RPUSH', 'jobs', 'job');
      expect(await moved).toMatchObject({ code: 'IN_DOUBT' });
    } finally {
      await cluster.thaw(replica);
    }
  });

  it('quit() waits for the confirmation of earlier writes', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    await redis.rpush('items', 'item');
    expect(await Promise.all([redis.blpop('items', 5), redis.quit()])).toEqual([['items', 'item'], 'OK']);
  });

  it('auto-pipelining works', async () => {
    const durable = { timeoutMs: 10_000 };
    const redis = track(createRedis(resolverOf(cluster), { durable, enableAutoPipelining: true }));
    expect(await Promise.all([redis.set('j', 1), redis.incr('j')])).toEqual(['OK', 2]);
    const duplicate = await checked(track(redis.duplicate()));
    const before = await waitCount();
    expect(await duplicate.incr('j')).toBe(3);
    expect(await waitCount()).toBe(before + 1);
  });

  it('a write that no replica confirms has run, but is rejected with IN_DOUBT, and the next does not run', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 50 } }));
    await checked(redis);
    await cluster.freeze(replica);
    try {
      const message = 'SET ran on the master, but may be lost in a failover: 0 of 1 replicas confirmed it';
      const inDoubt = { code: 'IN_DOUBT', message: expect.stringContaining(message) as string };
      await expect(redis.set('g', 1)).rejects.toMatchObject(inDoubt);
      await expect(redis.multi().set('h', 1).exec()).rejects.toThrow(/^NOREPLICAS /);
      expect(await redis.mget('g', 'h')).toEqual(['1', null]);
    } finally {
      await cluster.thaw(replica);
    }
    await eventually(async () => expect(await redis.set('g', 2)).toBe('OK'));
  });

  it('a write whose connection is lost before the confirmation is rejected with IN_DOUBT', async () => {
    const redis = track(createRedis(resolverOf(cluster), { durable: { timeoutMs: 2000 } }));
    await checked(redis);
    const id = await redis.client('ID');
    await cluster.freeze(replica);
    try {
      const outcome = redis.set('i', 1).catch((error: unknown) => error);
      const master = await cluster.master();
      await eventually(async () => expect(await master.command('GET', 'i')).toBe('1'));
      await master.command('CLIENT', 'KILL', 'ID', id);
      expect(await outcome).toMatchObject({ code: 'IN_DOUBT' });
    } finally {
      await cluster.thaw(replica);
    }
  });
});

it.each([
  [{ replicas: 0 }, 'durable.replicas'],
  [{ timeoutMs: -1 }, 'durable.timeoutMs'],
  [{ replicas: 1, replica: 1 }, 'unknown option `replica`'],
])('rejects the option %j', (durable, message) => {
  expect(() => createRedis(resolverOf(cluster), { durable })).toThrow(message);
});

const tooMany = { durable: { replicas: 2, timeoutMs: 50 }, lazyConnect: false };

it.each<[string, () => Redis]>([
  ['in sentinelConnection()', () => new Redis(sentinelConnection(resolverOf(cluster), tooMany))],
  [
    'beside sentinelConnection()',
    () => new Redis({ ...sentinelConnection(resolverOf(cluster)), ...tooMany }),
  ],
  ['in duplicate()', () => track(createRedis(resolverOf(cluster), { durable: {} })).duplicate(tooMany)],
])('applies `durable` %s', async (_, create) => {
  await expect(track(create()).set('key', 'value')).rejects.toThrow(/^NOREPLICAS .* of 2 replicas/);
});
