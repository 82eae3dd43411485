import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createFailoverSentinel } from '../src/sentinel/create-sentinel.ts';
import { createTestClient, createTestPool, libraries, type Client } from './harness.ts';

let cluster: Cluster;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, downAfterMs: 60_000 });
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

async function countWaits(): Promise<number> {
  const master = await cluster.master();
  const stats = (await master.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_wait:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

async function untilBlocked(node: ClusterNode): Promise<void> {
  await eventually(async () => expect(await node.command('INFO', 'clients')).toContain('blocked_clients:1'));
}

/** The first write of a connection has a `WAIT` more, and does not run without a replica. */
async function checked<Own extends Pick<Client, 'set'>>(client: Own): Promise<Own> {
  await eventually(() => client.set('first', 1));
  return client;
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
    connected(createTestClient(library, source(), { durable: { timeoutMs }, ...options })).then(checked);

  it('the writes of one tick share a WAIT, and reads need none', async () => {
    const client = await connect();
    const before = await countWaits();
    const results = [client.set('a', 1), client.incr('b'), client.get('a'), client.del('b')];
    expect(await Promise.all(results)).toEqual(['OK', 1, '1', 1]);
    expect(await countWaits()).toBe(before + 1);
    await client.get('a');
    expect(await countWaits()).toBe(before + 1);
  });

  it("the client's default abort signal does not cancel the WAIT of a write with its own signal", async () => {
    const own = new AbortController();
    const client = await connect(10_000, { commandOptions: { abortSignal: own.signal } });
    own.abort();
    const before = await countWaits();
    expect(await client.withAbortSignal(new AbortController().signal).set('a', 1)).toBe('OK');
    expect(await countWaits()).toBe(before + 1);
  });

  it('writes that arrive while a WAIT is in flight share the next one', async () => {
    const client = await connect();
    const before = await countWaits();
    await cluster.freeze(replica);
    const writes = [client.set('late', 0)];
    try {
      const master = await cluster.master();
      await eventually(async () => expect(await master.command('GET', 'late')).toBe('0'));
      for (let i = 1; i <= 5; i++) {
        writes.push(client.set('late', i));
        await new Promise(setImmediate);
      }
    } finally {
      await cluster.thaw(replica);
    }
    const last = client.get('late');
    expect(await Promise.all(writes)).toEqual(Array.from({ length: 6 }, () => 'OK'));
    expect([await last, (await countWaits()) - before]).toEqual(['5', 2]);
    await client.del('late');
  });

  it('pipelines, transactions, scripts and duplicates return the usual replies', async () => {
    const client = await connect();
    expect(await client.multi().set('c', 1).get('c').execAsPipeline()).toEqual(['OK', '1']);
    expect(await client.multi().set('d', 1).incr('d').exec()).toEqual(['OK', 2]);
    await client.set('e', 1);
    expect(await client.eval("return redis.call('incr', KEYS[1])", { keys: ['e'] })).toBe(2);
    expect(await Promise.all([client.set('e', 4), client.sendCommand(['MULTI'])])).toEqual(['OK', 'OK']);
    expect(await client.incr('e')).toBe('QUEUED');
    expect(await client.sendCommand(['EXEC'])).toEqual([5]);
    const duplicate = await checked(await connected(client.duplicate()));
    const before = await countWaits();
    await duplicate.set('f', 1);
    expect(await countWaits()).toBe(before + 1);
  });

  it('applies to pools and createSentinel()', async () => {
    const durable = { timeoutMs: 10_000 };
    const pool = createTestPool(library, source(), { durable });
    await pool.connect();
    await checked(pool);
    const before = await countWaits();
    expect(await pool.set('g', 1)).toBe('OK');
    expect(await countWaits()).toBe(before + 1);
    await pool.close();
    const { name, sentinels } = source();
    const options = { name, sentinelRootNodes: [...sentinels], durable };
    const client = await connected(createFailoverSentinel(library, options) as unknown as Client);
    await checked(client);
    const beforeSentinel = await countWaits();
    expect(await client.set('g', 2)).toBe('OK');
    expect(await countWaits()).toBe(beforeSentinel + 1);
  });

  it('works when the command queue is full', async () => {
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
    const before = await countWaits();
    await master.command('RPUSH', 'list', 'element');
    expect([await popped, await read]).toEqual([{ key: 'list', element: 'element' }, null]);
    expect(await countWaits()).toBe(before + 1);
  });

  it('close() waits until a write is confirmed', async () => {
    const client = await connect();
    const before = await countWaits();
    const writing = client.set('h', 1);
    await client.close();
    expect([await writing, (await countWaits()) - before]).toEqual(['OK', 1]);
  });

  it('close() returns the item that a blocked pop receives meanwhile', async () => {
    const client = await connect();
    const master = await cluster.master();
    const popped = client.blPop('jobs', 0);
    await untilBlocked(master);
    const closed = client.close();
    await master.command('RPUSH', 'jobs', 'job');
    expect(await Promise.all([popped, closed])).toEqual([{ key: 'jobs', element: 'job' }, undefined]);
  });

  it('a write that had blocked is not confirmed while no replica has it', async () => {
    const client = await connect(100);
    const master = await cluster.master();
    const moved = client.blMove('from', 'to', 'LEFT', 'RIGHT', 0).catch((error: unknown) => error);
    await untilBlocked(master);
    await master.command('WAIT', 1, 0);
    await cluster.freeze(replica);
    try {
      await master.command('RPUSH', 'from', 'job');
      expect(await moved).toMatchObject({ code: 'IN_DOUBT' });
    } finally {
      await cluster.thaw(replica);
    }
  });

  it('a write that no replica confirms is rejected with IN_DOUBT, although it ran, and the next does not run', async () => {
    const client = await connect(50);
    await cluster.freeze(replica);
    try {
      const message = 'SET ran on the master, but may be lost in a failover: 0 of 1 replicas confirmed it';
      const inDoubt = { code: 'IN_DOUBT', message: expect.stringContaining(message) as string };
      await expect(client.set('i', 1)).rejects.toMatchObject(inDoubt);
      await expect(client.multi().set('j', 1).exec()).rejects.toThrow(/^NOREPLICAS /);
      expect(await client.mGet(['i', 'j'])).toEqual(['1', null]);
    } finally {
      await cluster.thaw(replica);
    }
    await eventually(async () => expect(await client.set('i', 2)).toBe('OK'));
  });

  it('a write is rejected with IN_DOUBT if the connection is lost before its confirmation', async () => {
    const client = await connect(2000);
    const id = await client.clientId();
    await cluster.freeze(replica);
    try {
      const outcome = client.set('k', 1).catch((error: unknown) => error);
      const master = await cluster.master();
      await eventually(async () => expect(await master.command('GET', 'k')).toBe('1'));
      await master.command('CLIENT', 'KILL', 'ID', id);
      const message = expect.stringContaining('the connection ended before replicas confirmed it') as string;
      expect(await outcome).toMatchObject({ code: 'IN_DOUBT', message });
    } finally {
      await cluster.thaw(replica);
    }
    await (await cluster.master()).command('DEL', 'k');
  });

  it.each([
    [{ replicas: 0 }, 'durable.replicas'],
    [{ timeoutMs: -1 }, 'durable.timeoutMs'],
    [{ replicas: 1, replica: 1 }, 'unknown option `replica`'],
  ])('rejects %j', (durable, message) => {
    expect(() => createTestClient(library, source(), { durable })).toThrow(message);
  });
});
