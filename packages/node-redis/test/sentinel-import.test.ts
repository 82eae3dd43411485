import { expectWarnings } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { SentinelClient } from '../src/index.ts';
import type { Library } from '../src/library.ts';
import { libraries, type Client } from './harness.ts';
import { creators, extensions, type Sentinel } from './sentinels.ts';

let cluster: Cluster;
let master: ClusterNode;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
afterAll(() => cluster.stop());

async function connect(library: Library, options: object = {}): Promise<SentinelClient<Client>> {
  const { name, sentinels: sentinelRootNodes } = cluster;
  const sentinel = creators(library).import({ name, sentinelRootNodes, ...options });
  onTestFinished(() => sentinel.destroy());
  return (await sentinel.connect()) as never;
}

describe.each(libraries)('%s: our createSentinel() behaves like an ordinary client', (_, library) => {
  test.each(['pubsub', 'main'])('it reports the loss of its %s connection', async (which) => {
    const client = await connect(library);
    await client.subscribe('news', () => {});
    const events: string[] = [];
    for (const event of ['error', 'reconnecting', 'ready']) client.on(event, () => events.push(event));
    const filter = which === 'main' ? ['ID', await client.clientId()] : ['TYPE', which];
    await master.command('CLIENT', 'KILL', ...filter);
    await eventually(() => expect(events).toEqual(['error', 'reconnecting', 'ready']));
  });

  test('invalidations can be redirected to its clientId()', async () => {
    const [listener, reader] = [await connect(library, { RESP: 2 }), await connect(library, { RESP: 2 })];
    const invalidated: string[] = [];
    const id = await listener.clientId();
    await listener.subscribe('__redis__:invalidate', (key) => invalidated.push(String(key as unknown)));
    await reader.clientTracking(true, { REDIRECT: id });
    await reader.get('price');
    await master.command('SET', 'price', '2');
    await eventually(() => expect(invalidated).toEqual(['price']));
  });

  test.each([
    [2, 'sub=0'],
    [3, 'sub=1'],
  ])('commands work after CLIENT ID and subscribe() in RESP%i', async (RESP, subscriptions) => {
    const client = await connect(library, { RESP });
    const id = await client.sendCommand<number>(['CLIENT', 'ID']);
    await client.subscribe('news', () => {});
    expect(await client.set('key', 'value')).toBe('OK');
    expect(await master.command('CLIENT', 'LIST', 'ID', id)).toContain(` ${subscriptions} `);
  });

  test('close() lets running and waiting use() calls finish, and then closes their connection', async () => {
    const client = await connect(library, { masterPoolSize: 2, nodeClientOptions: { name: 'closing' } });
    await client.acquire();
    const work = (): Promise<unknown> =>
      client.use(async (lease) => [await lease.blPop('jobs', 0), await lease.ping()]);
    const results = Promise.all([work(), work(), work()]);
    await client.close();
    await master.command('RPUSH', 'jobs', 'job', 'job', 'job');
    expect(await results).toEqual([1, 2, 3].map(() => [{ key: 'jobs', element: 'job' }, 'PONG']));
    await eventually(async () =>
      expect(await master.command('CLIENT', 'LIST')).not.toContain('name=closing'),
    );
  });

  test('destroy() after close() ends a running use()', async () => {
    const client = await connect(library);
    const result = client.use((lease) => lease.blPop('nothing', 0)).catch(() => 'rejected');
    await client.close();
    client.destroy();
    expect(await result).toBe('rejected');
  });
});

test('our createSentinel() applies the command options in nodeClientOptions', async () => {
  const client = await connect(redis, { nodeClientOptions: { keyPrefix: 'shop:', RESP: 2, ...extensions } });
  await master.command('HSET', 'shop:hash', 'field', 'value');
  expect({ ...(await client.hGetAll('hash')) }).toEqual({ field: 'value' });
  await (client as unknown as Sentinel).put('key', 'value');
  expect(await master.command('GET', 'shop:key')).toBe('value');
});

test('our createSentinel() connects despite an invalid failover option', async () => {
  expectWarnings(/`switchOn` is ignored.*'never'/);
  const client = await connect(redis, { switchOn: 'never' });
  expect(await client.ping()).toBe('PONG');
});

test('duplicate() with a failover option returns a sentinel object, or warns if it returns a client', async () => {
  expectWarnings(
    /^`hold` is ignored.*top level of createSentinel/,
    /^`roleIntervalMs` is ignored.*Use createClient/,
  );
  const client = await connect(redis);
  expect('acquire' in client.duplicate({ switchOn: 'announcement' } as object)).toBe(true);
  expect('acquire' in client.duplicate({ hold: false, name: 'worker' } as object)).toBe(false);
  expect('acquire' in client.duplicate({ roleIntervalMs: 5 } as object)).toBe(false);
});
