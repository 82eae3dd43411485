import { createResolver, retryInDoubt, type DurableWriteOptions, type Resolver } from '@switchmaster/core';
import { describeReplicaShortage, replicaWaitMs } from '@switchmaster/core/internal';
import { createRedis, sentinelConnection } from '@switchmaster/ioredis';
import { createClient, createClientPool, createSentinel } from '@switchmaster/node-redis';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';

let cluster: Cluster;
let master: ClusterNode;
let resolver: Resolver;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});

afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

type Durable = true | DurableWriteOptions;
type Client = { incr(key: string): Promise<unknown> };

const noRetryLimit = { maxRetriesPerRequest: null };
const noTimeout = { commandOptions: { timeout: 0 } };

function ioredis(client: Redis): Redis {
  onTestFinished(() => void client.stream?.destroy());
  onTestFinished(() => client.disconnect());
  return client;
}

async function nodeRedis<Own extends { connect(): Promise<unknown>; destroy(): unknown }>(
  client: Own,
): Promise<Own> {
  onTestFinished(async () => void (await client.destroy()));
  await client.connect();
  return client;
}

async function waitCount(): Promise<number> {
  const stats = (await master.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_wait:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe.each<[string, (durable: Durable) => Client | Promise<Client>]>([
  ['createRedis()', (durable) => ioredis(createRedis(resolver, { durable, ...noRetryLimit }))],
  [
    "ioredis' duplicate()",
    (durable) =>
      ioredis(ioredis(createRedis(resolver, { durable, lazyConnect: true })).duplicate(noRetryLimit)),
  ],
  [
    'sentinelConnection()',
    (durable) => ioredis(new Redis({ ...sentinelConnection(resolver, { durable }), ...noRetryLimit })),
  ],
  ['createClient()', (durable) => nodeRedis(createClient(resolver, { durable, ...noTimeout }))],
  ['createClientPool()', (durable) => nodeRedis(createClientPool(resolver, { durable, ...noTimeout }))],
  [
    'createSentinel()',
    (durable) =>
      nodeRedis(
        createSentinel({
          name: cluster.name,
          sentinelRootNodes: [...cluster.sentinels],
          durable,
          ...noTimeout,
        }),
      ),
  ],
])('a client of %s without timeouts', (_, connect) => {
  test('keeps waiting for a replica, and does not run its write', async () => {
    const client = await connect(true);
    const before = await waitCount();
    void client.incr('a').catch(() => {});
    await eventually(async () => expect(await waitCount()).toBeGreaterThan(before + 1));
    expect(await master.command('GET', 'a')).toBeNull();
  });

  test('gives up after its own `timeoutMs`', async () => {
    const client = await connect({ timeoutMs: 10 });
    await expect(client.incr('a')).rejects.toThrow(/^NOREPLICAS /);
    expect(await master.command('GET', 'a')).toBeNull();
  });
});

test('a waiting write counts for its resolver until its stream closes', async () => {
  const redis = ioredis(createRedis(resolver, { durable: true, ...noRetryLimit }));
  await redis.get('a');
  await eventually(() => expect(replicaWaitMs(resolver)).toBe(0));
  void redis.incr('a').catch(() => {});
  await eventually(() => expect(replicaWaitMs(resolver)).toBeGreaterThan(100));
  redis.disconnect();
  redis.stream.destroy();
  expect(replicaWaitMs(resolver)).toBe(0);
});

test.each([
  [10_000, false],
  [86_400_000, true],
])('the write of a client with a timeout of %i ms counts: %s', async (timeoutMs, counts) => {
  const own = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => own.close());
  const redis = ioredis(createRedis(own, { durable: { timeoutMs } }));
  void redis.incr('a').catch(() => {});
  await eventually(() => expect(describeReplicaShortage(own)).toMatch(/waiting: 0 of 1 replicas/));
  expect(replicaWaitMs(own) > 0).toBe(counts);
});

test('neither does a write behind a blocking read', async () => {
  const own = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => own.close());
  const redis = ioredis(createRedis(own, { durable: true, ...noRetryLimit }));
  void redis.xread('BLOCK', 0, 'STREAMS', 'empty', 0).catch(() => {});
  const clientList = (): Promise<unknown> => master.command('CLIENT', 'LIST');
  await eventually(async () => expect(await clientList()).toMatch(/flags=b .*cmd=xread/));
  void redis.incr('a').catch(() => {});
  await eventually(async () => expect(await clientList()).toMatch(/qbuf=[1-9]\d* .*cmd=xread/));
  expect(replicaWaitMs(own)).toBe(0);
});

test('a pipeline that times out during the check is rejected by retryInDoubt(), and withdrawn whole', async () => {
  const redis = ioredis(createRedis(resolver, { durable: true, commandTimeout: 1000 })).on('error', () => {});
  await eventually(() => redis.ping());
  const error = await retryInDoubt(() => redis.pipeline().get('b').set('b', 1).exec()).catch(
    (thrown: unknown) => thrown,
  );
  expect(String(error)).toBe('Error: Command timed out');
});

test('a socket timeout that ends each connection during its check does not keep a write waiting', async () => {
  const options = { durable: { timeoutMs: 1000 }, socketTimeout: 1200 };
  const redis = ioredis(createRedis(resolver, options)).on('error', () => {});
  await expect(redis.incr('a')).rejects.toThrow(/^NOREPLICAS /);
});

test.each<[string, (redis: Redis) => Promise<unknown>]>([
  ['command', (redis) => redis.incr('a')],
  ['transaction', (redis) => redis.multi().incr('a').exec()],
  ['script', (redis) => redis.eval("return redis.call('INCR', 'a')", 0)],
  ['script in a transaction', (redis) => redis.multi().eval("return redis.call('INCR', 'a')", 0).exec()],
])('a client without timeouts keeps reading after a refused %s', async (_, write) => {
  await master.command('CONFIG', 'SET', 'min-replicas-to-write', 1);
  onTestFinished(async () => void (await master.command('CONFIG', 'SET', 'min-replicas-to-write', 0)));
  const redis = ioredis(createRedis(resolver, { durable: true, ...noRetryLimit }));
  await expect(write(redis)).rejects.toThrow(/NOREPLICAS|EXECABORT/);
  expect(await redis.get('missing')).toBeNull();
});
