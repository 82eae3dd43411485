import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRedis } from '../src/index.ts';
import { resolverOf, tend } from './support.ts';

let cluster: Cluster;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, downAfterMs: 60_000 });
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

async function waits(): Promise<number> {
  const master = await cluster.master();
  const stats = (await master.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_wait:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe('with `durable`', () => {
  it('one WAIT is for all writes of a turn, and reads need none', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    await redis.ping();
    const before = await waits();
    expect(await Promise.all([redis.set('a', 1), redis.incr('b'), redis.get('a')])).toEqual(['OK', 1, '1']);
    expect(await waits()).toBe(before + 1);
    await redis.get('a');
    expect(await waits()).toBe(before + 1);
  });

  it('writes that are given while a WAIT is under way share the next one', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
    await redis.ping();
    const before = await waits();
    await cluster.freeze(replica);
    const writes = [redis.set('late', 0)];
    try {
      for (let turn = 1; turn <= 5; turn++) {
        await new Promise(setImmediate);
        writes.push(redis.set('late', turn));
      }
    } finally {
      await cluster.thaw(replica);
    }
    const last = redis.get('late');
    expect(await Promise.all(writes)).toEqual(Array.from({ length: 6 }, () => 'OK'));
    expect([await last, (await waits()) - before]).toEqual(['5', 2]);
  });

  it('pipelines, transactions, scripts and duplicates give what they always give', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { durable: { timeoutMs: 10_000 } }));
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
    const before = await waits();
    await tend(redis.duplicate()).set('f', 1);
    expect(await waits()).toBe(before + 1);
  });

  it('ioredis may make pipelines by itself', async () => {
    const durable = { timeoutMs: 10_000 };
    const redis = tend(createRedis(resolverOf(cluster), { durable, enableAutoPipelining: true }));
    expect(await Promise.all([redis.set('j', 1), redis.incr('j')])).toEqual(['OK', 2]);
    const before = await waits();
    expect(await tend(redis.duplicate()).incr('j')).toBe(3);
    expect(await waits()).toBe(before + 1);
  });

  it('what no replica confirms is in doubt, and was run', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { durable: { timeoutMs: 50 } }));
    await redis.ping();
    await cluster.freeze(replica);
    try {
      const message = 'SET ran on the master, but may be lost in a failover: 0 of 1 replicas confirmed it';
      const doubt = { code: 'IN_DOUBT', message: expect.stringContaining(message) as string };
      await expect(redis.set('g', 1)).rejects.toMatchObject(doubt);
      await expect(redis.multi().set('h', 1).exec()).rejects.toMatchObject({ code: 'IN_DOUBT' });
      expect(await redis.get('g')).toBe('1');
    } finally {
      await cluster.thaw(replica);
    }
    await eventually(async () => expect(await redis.set('g', 2)).toBe('OK'));
  });

  it('a connection that is lost before the confirmation leaves a doubt', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { durable: { timeoutMs: 2000 } }));
    const id = await redis.client('ID');
    await cluster.freeze(replica);
    try {
      const refused = redis.set('i', 1).catch((error: unknown) => error);
      const master = await cluster.master();
      await eventually(async () => expect(await master.command('GET', 'i')).toBe('1'));
      await master.command('CLIENT', 'KILL', 'ID', id);
      expect(await refused).toMatchObject({ code: 'IN_DOUBT' });
    } finally {
      await cluster.thaw(replica);
    }
  });
});

it.each([
  [{ replicas: 0 }, 'durable.replicas'],
  [{ timeoutMs: -1 }, 'durable.timeoutMs'],
  [{ replicas: 1, replica: 1 }, 'unknown option `replica`'],
])('refuses %j', (durable, message) => {
  expect(() => createRedis(resolverOf(cluster), { durable })).toThrow(message);
});
