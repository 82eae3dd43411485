import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createFollowingPool } from '../src/following.ts';
import { follow, libraries } from './harness.ts';

type Client = ReturnType<typeof follow>;
type Pool = ReturnType<typeof redis.createClientPool>;

let cluster: Cluster;
let master: ClusterNode;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1 });
  master = await cluster.master();
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

/** How many `GET` a node has answered. */
async function reads(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe.each(libraries)('%s with `readReplicas`', (_, library) => {
  const create = (options: object): Client => {
    const { name, sentinels } = cluster;
    const client = follow(library, { name, sentinels }, options);
    client.on('error', () => {});
    onTestFinished(() => {
      if (client.isOpen) client.destroy();
    });
    return client;
  };
  /** Reads until a replica answers. */
  const untilRead = async (get: () => Promise<unknown>, expected: unknown): Promise<void> => {
    const before = await reads(replica);
    await eventually(async () => {
      expect(await get()).toBe(expected);
      expect(await reads(replica)).toBeGreaterThan(before);
    });
  };

  it('a client reads from a replica, and what it has just written from the master', async () => {
    const client = create({ readReplicas: { afterWriteMs: 60_000 } });
    await client.connect();
    await untilRead(() => client.get('none'), null);
    const before = [await reads(master), await reads(replica)] as const;
    const writing = client.set('a', 1);
    expect(await client.get('a')).toBe('1');
    await writing;
    expect(await client.get('a')).toBe('1');
    expect([await reads(master), await reads(replica)]).toEqual([before[0] + 2, before[1]]);
    await client.del('a');
  });

  it('it returns to the replica, in the database that it has chosen', async () => {
    const client = create({ readReplicas: { afterWriteMs: 1 } });
    await client.connect();
    await client.select(3);
    await client.set('b', 1);
    await untilRead(() => client.get('b'), '1');
    const buffers = client.withTypeMapping({ [redis.RESP_TYPES.BLOB_STRING]: Buffer });
    expect(await buffers.get('b')).toEqual(Buffer.from('1'));
    await client.multi().select(0).set('b', 2).exec();
    await untilRead(() => client.get('b'), '2');
  });

  it('pipelines, transactions, scripts and duplicates give what they always give', async () => {
    const client = create({ readReplicas: { afterWriteMs: 1 } });
    await client.connect();
    const all = client.multi().get('none').set('c', 1).get('c');
    expect(await all.execAsPipeline()).toEqual([null, 'OK', '1']);
    await untilRead(() => client.get('c'), '1');
    await client.watch('c');
    const before = await reads(replica);
    expect(await client.get('c')).toBe('1');
    expect(await reads(replica)).toBe(before);
    expect(await client.multi().get('c').exec()).toEqual(['1']);
    await untilRead(() => client.get('c'), '1');
    const sha = await client.scriptLoad("return redis.call('get', KEYS[1])");
    expect(await client.evalShaRo(sha, { keys: ['c'] })).toBe('1');
    const twin = client.duplicate();
    await twin.connect();
    await untilRead(() => twin.get('c'), '1');
    await twin.close();
  });

  it('a pool reads what any of its clients has written', async () => {
    const { name, sentinels } = cluster;
    const readReplicas = { afterWriteMs: 60_000 };
    const pool = createFollowingPool(library, { name, sentinels }, { readReplicas }, { minimum: 2 }) as Pool;
    await pool.connect();
    await untilRead(() => pool.get('none'), null);
    const before = await reads(replica);
    await pool.set('d', 1);
    expect(await Promise.all(Array.from({ length: 10 }, () => pool.get('d')))).toEqual(Array(10).fill('1'));
    expect(await reads(replica)).toBe(before);
    await pool.close();
  });

  it('close() waits for reads, and the client reads again once it is connected again', async () => {
    const client = create({ readReplicas: { afterWriteMs: 1 } });
    await client.connect();
    await client.set('e', 1);
    await untilRead(() => client.get('e'), '1');
    const reading = client.get('e');
    await client.close();
    expect(await reading).toBe('1');
    await expect(client.get('e')).rejects.toThrow('The client is closed');
    await client.connect();
    await untilRead(() => client.get('e'), '1');
  });

  it('refuses what makes no sense', () => {
    expect(() => create({ readReplicas: true, role: 'replica' })).toThrow('cannot be combined with `role');
    expect(() => create({ readReplicas: { afterWriteMs: -1 } })).toThrow('readReplicas.afterWriteMs');
    expect(() => create({ readReplicas: true, RESP: 3, emitInvalidate: true })).toThrow('cannot be cached');
  });
});
