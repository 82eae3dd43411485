import { once } from 'node:events';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRedis } from '../src/index.ts';
import { resolverOf, tend } from './support.ts';

let cluster: Cluster;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1 });
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

/** How many `GET` a node has answered. */
async function reads(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe('with `readReplicas`', () => {
  it('a client reads from a replica, and what it has just written from the master', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { readReplicas: { afterWriteMs: 60_000 } }));
    const master = await cluster.master();
    await redis.get('a');
    expect([await reads(master), await reads(replica)]).toEqual([0, 1]);
    const writing = redis.set('a', 1);
    expect(await redis.get('a')).toBe('1');
    await writing;
    expect(await redis.get('a')).toBe('1');
    expect([await reads(master), await reads(replica)]).toEqual([2, 1]);
  });

  it('it returns to the replica, in the database that it has chosen', async () => {
    const redis = tend(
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

  it('pipelines, transactions and duplicates give what they always give', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { readReplicas: true }));
    expect(await redis.pipeline().get('none').set('c', 1).get('c').exec()).toEqual([
      [null, null],
      [null, 'OK'],
      [null, '1'],
    ]);
    await redis.watch('c');
    expect(await redis.get('c')).toBe('1');
    expect(await redis.multi().get('c').exec()).toEqual([[null, '1']]);
    const twin = tend(redis.duplicate());
    await twin.set('d', 1);
    expect(await twin.get('d')).toBe('1');
  });

  it('a client that was ended reads again once it is connected again', async () => {
    const redis = tend(createRedis(resolverOf(cluster), { readReplicas: { afterWriteMs: 1 } }));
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

  it('without an offline queue, the master answers until a replica can', async () => {
    const readReplicas = { afterWriteMs: 1 };
    const redis = tend(createRedis(resolverOf(cluster), { readReplicas, enableOfflineQueue: false }));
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

  it('it says what keeps it from reading', async () => {
    const resolver = resolverOf(cluster);
    const redis = tend(createRedis(resolver, { readReplicas: true, lazyConnect: true }));
    const refused = redis.get('a').catch((error: unknown) => error);
    await resolver.close();
    await eventually(() => expect(redis.errors).toMatchObject([{ code: 'CLOSED' }]));
    redis.disconnect();
    await refused;
  });
});

it('refuses what makes no sense', () => {
  const resolver = resolverOf(cluster);
  expect(() => createRedis(resolver, { readReplicas: true, role: 'replica' })).toThrow(
    'cannot be combined with `role',
  );
  expect(() => createRedis(resolver, { readReplicas: { afterWriteMs: -1 } })).toThrow(
    'readReplicas.afterWriteMs',
  );
});
