import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import {
  Batch,
  CircuitBreakerError,
  ClosingError,
  ConnectionError,
  Decoder,
  Script,
  TimeoutError,
  type GlideClient,
} from '@valkey/valkey-glide';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { PrivateListener } from '../src/listener.ts';
import { connect, resolverOf } from './support.ts';

let cluster: Cluster;
let master: ClusterNode;
let replica: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({
    ...{ replicas: 1, sentinels: 1, downAfterMs: 60_000 },
    nodeUsers: ['user app on >secret ~* +@read +@write +role +ping +info'],
  });
  master = await cluster.settled();
  [replica] = (await cluster.replicas()) as [ClusterNode];
});
afterAll(() => cluster.stop());

async function getCount(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_get:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

async function untilBlocked(): Promise<void> {
  await eventually(async () => expect(await master.command('INFO', 'clients')).toMatch(/blocked_clients:1/));
}

test('a user without the CLIENT permission works, and close() leaves no connection', async () => {
  const { name, sentinels } = cluster;
  const client = connect({ name, sentinels }, { credentials: { username: 'app', password: 'secret' } });
  for (let i = 0; i < 3; i++) expect(await client.set('key', 'value')).toBe('OK');
  client.close();
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).not.toContain('user=app'));
});

test('a binary Pub/Sub message is delivered as bytes', async () => {
  const client = connect(resolverOf(cluster));
  const message = Buffer.from('08fffe80', 'hex');
  await client.subscribe(['events'], 10_000);
  await client.publish(message, 'events');
  await eventually(() => expect(client.tryGetPubSubMessage(Decoder.Bytes)?.message).toEqual(message));
});

test('close() right after a blocking command leaves no connection', async () => {
  const client = connect(resolverOf(cluster), { clientName: 'worker' });
  await master.command('RPUSH', 'queue', 'a', 'b');
  await client.blpop(['queue'], 5);
  const popped = Promise.allSettled([client.blpop(['queue'], 5)]);
  process.nextTick(() => client.close());
  await popped;
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).not.toContain('name=worker'));
});

test('close() rejects the calls that wait and later ones, and ends a blocked one at once', async () => {
  const client = connect(resolverOf(cluster), { inflightRequestsLimit: 1, clientName: 'closing' });
  const calls = [client.blpop(['closing'], 0), client.rpush('closing', ['waiting'])];
  await untilBlocked();
  using close = vi.spyOn(PrivateListener.prototype, 'close');
  client.close();
  const outcomes = await Promise.allSettled([...calls, client.rpush('closing', ['later'])]);
  expect(outcomes).toMatchObject(
    Array.from({ length: 3 }, () => ({ reason: expect.any(ClosingError) as Error })),
  );
  // During a grace period, the server could still pop an item.
  expect(close).toHaveBeenCalledWith(0);
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).not.toContain('name=closing'));
  expect(await master.command('EXISTS', 'closing')).toBe(0);
});

test('close() gives a write in flight time to reach the server', async () => {
  const client = connect(resolverOf(cluster));
  await client.ping();
  using close = vi.spyOn(PrivateListener.prototype, 'close');
  const written = Promise.allSettled([client.set('last', 'value')]);
  client.close();
  await written;
  await eventually(() => expect(close).toHaveBeenCalled());
  expect(close.mock.lastCall?.[0]).toBeGreaterThan(0);
});

describe('with `repeat`, after a lost connection', () => {
  async function interrupt(send: (client: GlideClient) => Promise<unknown>): Promise<unknown> {
    const client = connect(resolverOf(cluster), { repeat: true });
    // A batch that has had its reply does not affect later calls.
    await client.exec(new Batch(false).del(['repeated']), true);
    const id = await client.clientId();
    await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    const outcome = send(client).catch((error: unknown) => error);
    try {
      await eventually(async () =>
        expect(await master.command('CLIENT', 'LIST', 'ID', id)).toMatch(/flags=x?b/),
      );
      await master.command('CLIENT', 'KILL', 'ID', id);
    } finally {
      await master.command('CLIENT', 'UNPAUSE');
    }
    return await outcome;
  }

  test('a command is resent', async () => {
    expect(await interrupt((client) => client.incr('repeated'))).toBe(1);
  });

  test.each([true, false])('a batch is in doubt, and is not resent (atomic: %s)', async (isAtomic) => {
    const error = await interrupt((client) => client.exec(new Batch(isAtomic).incr('repeated'), true));
    expect(error).toBeInstanceOf(ConnectionError);
    expect([error, await master.command('GET', 'repeated')]).toMatchObject([{ code: 'IN_DOUBT' }, null]);
  });
});

describe('after `requestTimeout`', () => {
  test('a delayed script is not run again, even with `repeat`', async () => {
    const script = new Script(`return redis.call('INCR', KEYS[1])`);
    // Loads the script, so that the first command of the next call runs it.
    await connect(resolverOf(cluster)).invokeScript(script, { keys: ['loaded'] });
    const client = connect(resolverOf(cluster), { repeat: true, requestTimeout: 100 });
    await eventually(() => client.ping());
    await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    const [outcome] = await Promise.allSettled([client.invokeScript(script, { keys: ['runs'] })]);
    await master.command('CLIENT', 'UNPAUSE');
    expect(outcome).toEqual({ status: 'rejected', reason: expect.any(TimeoutError) as Error });
    await eventually(async () => expect(await client.get('runs')).toBe('1'));
  });

  test('later writes do not overtake the one that timed out', async () => {
    const client = connect(resolverOf(cluster), { requestTimeout: 100 });
    const blocked = client.blpop(['gate'], 0);
    await untilBlocked();
    for (const value of ['old', 'new'])
      await expect(client.rpush('order', [value])).rejects.toThrow(TimeoutError);
    await master.command('RPUSH', 'gate', 'open');
    await blocked;
    await eventually(async () =>
      expect(await master.command('LRANGE', 'order', 0, -1)).toEqual(['old', 'new']),
    );
  });
});

test('calls beyond `inflightRequestsLimit` wait in order, and no timeout counts that time', async () => {
  const client = connect(resolverOf(cluster), { inflightRequestsLimit: 1, requestTimeout: 1000 });
  const blocked = client.blpop(['no-items'], 1.5);
  const pushes = Promise.all(['a', 'b', 'c'].map((value) => client.rpush('limited', [value])));
  expect([await blocked, await pushes]).toEqual([null, [1, 2, 3]]);
});

test('`clientCircuitBreaker` counts timeouts, and a refused call is not sent', async () => {
  const clientCircuitBreaker = { minErrors: 2, countTimeouts: true, openTimeoutMs: 60_000 };
  const client = connect(resolverOf(cluster), { requestTimeout: 100, clientCircuitBreaker });
  const blocked = client.blpop(['breaker-gate'], 0);
  await untilBlocked();
  for (const error of [TimeoutError, TimeoutError, CircuitBreakerError])
    await expect(client.incr('breaker')).rejects.toThrow(error);
  await master.command('RPUSH', 'breaker-gate', 'open');
  await blocked;
  await eventually(async () => expect(await master.command('GET', 'breaker')).toBe('2'));
});

test("updateConnectionPassword() keeps the resolver's user", async () => {
  const { name, sentinels } = cluster;
  const client = connect({ name, sentinels, node: { username: 'app', password: 'secret' } });
  expect(await client.updateConnectionPassword('secret', true)).toBe('OK');
  await expect(client.customCommand(['ACL', 'WHOAMI'])).rejects.toThrow(/NOPERM|permission/i);
});

describe('with `readFrom`', () => {
  test('a read does not wait for a blocked command, and follows SELECT', async () => {
    const client = connect(resolverOf(cluster), { readFrom: 'preferReplica', requestTimeout: 300 });
    await eventually(() => client.select(3));
    await eventually(() => client.set('selected', 'three'));
    const blocked = client.blpop(['read-gate'], 0).catch(() => {});
    await untilBlocked();
    await eventually(async () => expect(await client.get('selected')).toBe('three'));
    client.close();
    await blocked;
  });

  test.each([
    ['select()', new Batch(false).select(4)],
    ['a custom command', new Batch(false).customCommand(['select', '4'])],
  ])('reads follow %s in a batch', async (_, batch) => {
    const client = connect(resolverOf(cluster), { readFrom: 'preferReplica' });
    await client.exec(batch, true);
    await client.set('selected', 'four');
    await eventually(async () => expect(await client.get('selected')).toBe('four'));
    for (let times = 0; times < 50; times++) expect(await client.get('selected')).toBe('four');
  });

  test('a watched transaction runs if its keys are unchanged', async () => {
    const client = connect(resolverOf(cluster), { readFrom: 'preferReplica' });
    for (let count = 1; count <= 5; count++) {
      await client.watch(['stock']);
      expect(await client.exec(new Batch(true).incr('stock'), true)).toEqual([count]);
    }
  });

  test('a scan does not end a WATCH', async () => {
    const client = connect(resolverOf(cluster), { readFrom: 'preferReplica' });
    await client.watch(['account']);
    await client.hscan('account', '0');
    await master.command('HSET', 'account', 'balance', 'theirs');
    expect(await client.exec(new Batch(true).hset('account', { balance: 'stale' }), true)).toBeNull();
  });
});

test("with `readReplicas`, reads go to a replica, and to the master after the client's own write", async () => {
  const client = connect(resolverOf(cluster), { readReplicas: { afterWriteMs: 60_000 } });
  await eventually(async () => {
    const before = await getCount(replica);
    await client.get('key');
    expect(await getCount(replica)).toBe(before + 1);
  });
  const before = await getCount(master);
  await client.set('key', 'mine');
  expect(await client.get('key')).toBe('mine');
  expect(await getCount(master)).toBe(before + 1);
});

describe('with `durable`', () => {
  test('a write is acknowledged once the replica has it', async () => {
    const client = connect(resolverOf(cluster), { durable: { timeoutMs: 10_000 } });
    expect(await client.set('confirmed', '1')).toBe('OK');
    expect(await replica.command('GET', 'confirmed')).toBe('1');
  });

  test('a write that no replica confirms is rejected with IN_DOUBT', async () => {
    const client = connect(resolverOf(cluster), { durable: { timeoutMs: 50 } });
    await eventually(() => client.set('unconfirmed', '0'));
    await cluster.freeze(replica);
    onTestFinished(() => cluster.thaw(replica));
    await expect(client.set('unconfirmed', '1')).rejects.toMatchObject({ code: 'IN_DOUBT' });
    expect(await client.get('unconfirmed')).toBe('1');
  });

  test('the request timeout outlasts the check that precedes a refusal', async () => {
    const client = connect(resolverOf(cluster), {
      durable: { replicas: 2, timeoutMs: 1500 },
      requestTimeout: 1000,
    });
    await expect(client.set('refused', '1')).rejects.toThrow(/^NOREPLICAS/);
    expect(await client.get('refused')).toBeNull();
  });
});
