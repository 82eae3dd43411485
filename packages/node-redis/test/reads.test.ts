import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createTestClient, createTestPool, libraries, type Client } from './harness.ts';

let cluster: Cluster;
let master: ClusterNode;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1 });
  master = await cluster.master();
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

/** The number of `GET` commands that a node has run. */
async function countGets(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe.each(libraries)('%s with `readReplicas`', (_, library) => {
  const create = (options: object): Client => {
    const { name, sentinels } = cluster;
    const client = createTestClient(library, { name, sentinels }, options);
    client.on('error', () => {});
    onTestFinished(() => {
      if (client.isOpen) client.destroy();
    });
    return client;
  };
  /** Reads until a replica answers. */
  const untilRead = async (get: () => Promise<unknown>, expected: unknown): Promise<void> => {
    const before = await countGets(replica);
    await eventually(async () => {
      expect(await get()).toBe(expected);
      expect(await countGets(replica)).toBeGreaterThan(before);
    });
  };

  it('reads from a replica, and from the master after its own write', async () => {
    const client = create({ readReplicas: { afterWriteMs: 60_000 } });
    await client.connect();
    await untilRead(() => client.get('none'), null);
    const before = [await countGets(master), await countGets(replica)] as const;
    const writing = client.set('a', 1);
    expect(await client.get('a')).toBe('1');
    await writing;
    expect(await client.get('a')).toBe('1');
    expect([await countGets(master), await countGets(replica)]).toEqual([before[0] + 2, before[1]]);
    await client.del('a');
  });

  it('returns to the replica, in the selected database', async () => {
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

  it('pipelines, transactions, scripts and duplicates return the usual replies', async () => {
    const client = create({ readReplicas: { afterWriteMs: 1 } });
    await client.connect();
    const all = client.multi().get('none').set('c', 1).get('c');
    expect(await all.execAsPipeline()).toEqual([null, 'OK', '1']);
    await untilRead(() => client.get('c'), '1');
    await client.watch('c');
    const before = await countGets(replica);
    expect(await client.get('c')).toBe('1');
    expect(await countGets(replica)).toBe(before);
    expect(await client.multi().get('c').exec()).toEqual(['1']);
    await untilRead(() => client.get('c'), '1');
    const sha = await client.scriptLoad("return redis.call('get', KEYS[1])");
    expect(await client.evalShaRo(sha, { keys: ['c'] })).toBe('1');
    const duplicate = client.duplicate();
    await duplicate.connect();
    await untilRead(() => duplicate.get('c'), '1');
    await duplicate.close();
  });

  it("the clients of a pool read each other's writes", async () => {
    const { name, sentinels } = cluster;
    const readReplicas = { afterWriteMs: 60_000 };
    const pool = createTestPool(library, { name, sentinels }, { readReplicas }, { minimum: 2 });
    await pool.connect();
    await untilRead(() => pool.get('none'), null);
    const before = await countGets(replica);
    await pool.set('d', 1);
    expect(await Promise.all(Array.from({ length: 10 }, () => pool.get('d')))).toEqual(Array(10).fill('1'));
    expect(await countGets(replica)).toBe(before);
    await pool.close();
  });

  it('close() waits for reads, and after connect() reads go to the replica again', async () => {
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

  it('a duplicate reads from its own database, and a read is not overtaken by a later write', async () => {
    const duplicate = create({ readReplicas: { afterWriteMs: 1 } }).duplicate({ database: 4 });
    await duplicate.connect();
    await duplicate.set('f', 'four');
    await untilRead(() => duplicate.get('f'), 'four');
    expect(await Promise.all([duplicate.get('f'), duplicate.del('f')])).toEqual(['four', 1]);
    await duplicate.close();
  });

  it('rejects invalid combinations of options', () => {
    expect(() => create({ readReplicas: true, role: 'replica' })).toThrow('cannot be combined with `role');
    expect(() => create({ readReplicas: { afterWriteMs: -1 } })).toThrow('readReplicas.afterWriteMs');
    expect(() => create({ readReplicas: true, RESP: 3, emitInvalidate: true })).toThrow('cannot be cached');
  });
});
