import { once } from 'node:events';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRedis } from '../src/index.ts';
import { resolverOf, track } from './support.ts';

let cluster: Cluster;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1 });
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

/** The number of `GET` commands that a node has run. */
async function reads(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

it('a duplicate with `readReplicas: false` reads from the master', async () => {
  const parent = track(createRedis(resolverOf(cluster), { readReplicas: true }));
  const override: object = { readReplicas: false };
  const redis = track(parent.duplicate(override));
  const master = await cluster.master();
  await redis.get('a');
  expect([await reads(master), await reads(replica)]).toEqual([1, 0]);
  await master.command('CONFIG', 'RESETSTAT');
});

describe('with `readReplicas`', () => {
  it('reads go to a replica, and to the master after a write', async () => {
    const redis = track(createRedis(resolverOf(cluster), { readReplicas: { afterWriteMs: 60_000 } }));
    const master = await cluster.master();
    await redis.get('a');
    expect([await reads(master), await reads(replica)]).toEqual([0, 1]);
    const writing = redis.set('a', 1);
    expect(await redis.get('a')).toBe('1');
    await writing;
    expect(await redis.get('a')).toBe('1');
    expect([await reads(master), await reads(replica)]).toEqual([2, 1]);
  });

  it('reads return to the replica, in the selected database', async () => {
    const redis = track(
      createRedis(resolverOf(cluster), { readReplicas: { afterWriteMs: 1 }, keyPrefix: 'app:' }),
    );
    await redis.select(3);
    await redis.set('b', 1);
    const before = await reads(replica);
    await eventually(async () => {
      expect(await redis.get('b')).toBe('1');
      expect(await reads(replica)).toBeGreaterThan(before);
    });
  });

  it('pipelines, transactions and duplicates return their usual replies', async () => {
    const redis = track(createRedis(resolverOf(cluster), { readReplicas: true }));
    expect(await redis.pipeline().get('none').set('c', 1).get('c').exec()).toEqual([
      [null, null],
      [null, 'OK'],
      [null, '1'],
    ]);
    await redis.watch('c');
    expect(await redis.get('c')).toBe('1');
    expect(await redis.multi().get('c').exec()).toEqual([[null, '1']]);
    const duplicate = track(redis.duplicate());
    await duplicate.set('d', 1);
    expect(await duplicate.get('d')).toBe('1');
  });

  it('a duplicate reads from its own database', async () => {
    const master = await cluster.master();
    const writer = track(createRedis(resolverOf(cluster), { db: 2, durable: { timeoutMs: 10_000 } }));
    await master.command('SET', 'owner', 'database 0');
    await writer.set('owner', 'database 2');
    const redis = track(createRedis(resolverOf(cluster), { readReplicas: true }));
    const before = await reads(replica);
    expect(await track(redis.duplicate({ db: 2 })).get('owner')).toBe('database 2');
    expect(await reads(replica)).toBe(before + 1);
  });

  it('a write does not overtake an earlier read', async () => {
    const master = await cluster.master();
    const redis = track(createRedis(resolverOf(cluster), { readReplicas: true }));
    await redis.ping();
    await master.command('SET', 'token', 'valid');
    await master.command('WAIT', 1, 0);
    expect(await Promise.all([redis.get('token'), redis.del('token')])).toEqual(['valid', 1]);
  });

  it('a client uses the replica again after disconnect() and connect()', async () => {
    const redis = track(createRedis(resolverOf(cluster), { readReplicas: { afterWriteMs: 1 } }));
    await redis.get('a');
    const ended = once(redis, 'end');
    redis.disconnect();
    await ended;
    await expect(redis.get('a')).rejects.toThrow('Connection is closed');
    await redis.connect();
    await redis.select(4);
    await redis.set('e', 1);
    const before = await reads(replica);
    await eventually(async () => {
      expect(await redis.get('e')).toBe('1');
      expect(await reads(replica)).toBeGreaterThan(before);
    });
  });

  it('without an offline queue, reads go to the master until a replica is connected', async () => {
    const readReplicas = { afterWriteMs: 1 };
    const redis = track(createRedis(resolverOf(cluster), { readReplicas, enableOfflineQueue: false }));
    await once(redis, 'ready');
    expect(await redis.get('f')).toBe(null);
    await redis.select(5);
    await redis.set('f', 1);
    const before = await reads(replica);
    await eventually(async () => {
      expect(await redis.get('f')).toBe('1');
      expect(await reads(replica)).toBeGreaterThan(before);
    });
  });

  it('the client emits the reason why it cannot read', async () => {
    const resolver = resolverOf(cluster);
    const redis = track(createRedis(resolver, { readReplicas: true, lazyConnect: true }));
    const outcome = redis.get('a').catch((error: unknown) => error);
    await resolver.close();
    await eventually(() => expect(redis.errors).toMatchObject([{ code: 'CLOSED' }]));
    redis.disconnect();
    await outcome;
  });
});

it('rejects invalid options', () => {
  const resolver = resolverOf(cluster);
  expect(() => createRedis(resolver, { readReplicas: true, role: 'replica' })).toThrow(
    'cannot be combined with `role',
  );
  expect(() => createRedis(resolver, { readReplicas: { afterWriteMs: -1 } })).toThrow(
    'readReplicas.afterWriteMs',
  );
});
