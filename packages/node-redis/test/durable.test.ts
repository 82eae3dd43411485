import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import type * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createFollowingPool } from '../src/following.ts';
import { createFailoverSentinel } from '../src/sentinel/create-sentinel.ts';
import { follow, libraries } from './harness.ts';

type Client = ReturnType<typeof follow>;
type Pool = ReturnType<typeof redis.createClientPool>;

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

describe.each(libraries)('%s with `durable`', (_, library) => {
  const source = (): { name: string; sentinels: Cluster['sentinels'] } => ({
    name: cluster.name,
    sentinels: cluster.sentinels,
  });
  const connected = async (client: Client): Promise<Client> => {
    client.on('error', () => {});
    onTestFinished(() => {
      if (client.isOpen) client.destroy();
    });
    await client.connect();
    return client;
  };
  const connect = (timeoutMs = 10_000, options: object = {}): Promise<Client> =>
    connected(follow(library, source(), { durable: { timeoutMs }, ...options }));

  it('one WAIT is for all writes of a turn, and reads need none', async () => {
    const client = await connect();
    const before = await waits();
    const results = [client.set('a', 1), client.incr('b'), client.get('a'), client.del('b')];
    expect(await Promise.all(results)).toEqual(['OK', 1, '1', 1]);
    expect(await waits()).toBe(before + 1);
    await client.get('a');
    expect(await waits()).toBe(before + 1);
  });

  it("the client's own abort signal does not end the WAIT of a write that has another one", async () => {
    const own = new AbortController();
    const client = await connect(10_000, { commandOptions: { abortSignal: own.signal } });
    own.abort();
    const before = await waits();
    expect(await client.withAbortSignal(new AbortController().signal).set('a', 1)).toBe('OK');
    expect(await waits()).toBe(before + 1);
  });

  it('writes that are given while a WAIT is under way share the next one', async () => {
    const client = await connect();
    const before = await waits();
    await cluster.freeze(replica);
    const writes = [client.set('late', 0)];
    try {
      const master = await cluster.master();
      await eventually(async () => expect(await master.command('GET', 'late')).toBe('0'));
      for (let turn = 1; turn <= 5; turn++) {
        await new Promise(setImmediate);
        writes.push(client.set('late', turn));
      }
    } finally {
      await cluster.thaw(replica);
    }
    const last = client.get('late');
    expect(await Promise.all(writes)).toEqual(Array.from({ length: 6 }, () => 'OK'));
    expect([await last, (await waits()) - before]).toEqual(['5', 2]);
    await client.del('late');
  });

  it('pipelines, transactions, scripts and duplicates give what they always give', async () => {
    const client = await connect();
    expect(await client.multi().set('c', 1).get('c').execAsPipeline()).toEqual(['OK', '1']);
    expect(await client.multi().set('d', 1).incr('d').exec()).toEqual(['OK', 2]);
    await client.set('e', 1);
    expect(await client.eval("return redis.call('incr', KEYS[1])", { keys: ['e'] })).toBe(2);
    expect(await Promise.all([client.set('e', 4), client.sendCommand(['MULTI'])])).toEqual(['OK', 'OK']);
    expect(await client.incr('e')).toBe('QUEUED');
    expect(await client.sendCommand(['EXEC'])).toEqual([5]);
    const before = await waits();
    await (await connected(client.duplicate())).set('f', 1);
    expect(await waits()).toBe(before + 1);
  });

  it('pools and createSentinel() have it as well', async () => {
    const durable = { timeoutMs: 10_000 };
    const pool = createFollowingPool(library, source(), { durable }) as Pool;
    await pool.connect();
    const before = await waits();
    expect(await pool.set('g', 1)).toBe('OK');
    expect(await waits()).toBe(before + 1);
    await pool.close();
    const { name, sentinels } = source();
    const options = { name, sentinelRootNodes: [...sentinels], durable };
    const client = await connected(createFailoverSentinel(library, options) as unknown as Client);
    expect(await client.set('g', 2)).toBe('OK');
    expect(await waits()).toBe(before + 2);
  });

  it('a full queue takes the WAIT as soon as there is room', async () => {
    const client = await connect(10_000, { commandsQueueMaxLength: 3 });
    const writes = [client.set('full', 1), client.incr('full'), client.del('full')];
    expect(await Promise.all(writes)).toEqual(['OK', 2, 1]);
  });

  it('commands behind a blocking one are sent at once', async () => {
    const client = await connect();
    const master = await cluster.master();
    const popped = client.blPop('list', 0);
    const read = client.get('none');
    const list = async (): Promise<unknown> => await master.command('CLIENT', 'LIST');
    await eventually(async () => expect(await list()).toMatch(/qbuf=[1-9]\d* .*cmd=blpop/));
    const before = await waits();
    await master.command('RPUSH', 'list', 'element');
    expect([await popped, await read]).toEqual([{ key: 'list', element: 'element' }, null]);
    expect(await waits()).toBe(before + 1);
  });

  it('close() waits until a write is confirmed', async () => {
    const client = await connect();
    const before = await waits();
    const writing = client.set('h', 1);
    await client.close();
    expect([await writing, (await waits()) - before]).toEqual(['OK', 1]);
  });

  it('what no replica confirms is in doubt, and was run', async () => {
    const client = await connect(50);
    await cluster.freeze(replica);
    try {
      const message =
        'SET was run, and whether it outlives the master is in doubt: 0 of 1 replicas confirmed it';
      const doubt = { code: 'IN_DOUBT', message: expect.stringContaining(message) as string };
      await expect(client.set('i', 1)).rejects.toMatchObject(doubt);
      await expect(client.multi().set('j', 1).exec()).rejects.toMatchObject({ code: 'IN_DOUBT' });
      expect(await client.get('i')).toBe('1');
    } finally {
      await cluster.thaw(replica);
    }
    await eventually(async () => expect(await client.set('i', 2)).toBe('OK'));
  });

  it('a connection that is lost before the confirmation leaves a doubt', async () => {
    const client = await connect(2000);
    const id = await client.clientId();
    await cluster.freeze(replica);
    try {
      const refused = client.set('k', 1).catch((error: unknown) => error);
      const master = await cluster.master();
      await eventually(async () => expect(await master.command('GET', 'k')).toBe('1'));
      await master.command('CLIENT', 'KILL', 'ID', id);
      const message = expect.stringContaining(
        'the connection was lost before a replica confirmed it',
      ) as string;
      expect(await refused).toMatchObject({ code: 'IN_DOUBT', message });
    } finally {
      await cluster.thaw(replica);
    }
    await (await cluster.master()).command('DEL', 'k');
  });

  it.each([
    [{ replicas: 0 }, 'durable.replicas'],
    [{ timeoutMs: -1 }, 'durable.timeoutMs'],
    [{ replicas: 1, replica: 1 }, 'unknown option `replica`'],
  ])('refuses %j', (durable, message) => {
    expect(() => follow(library, source(), { durable })).toThrow(message);
  });
});
