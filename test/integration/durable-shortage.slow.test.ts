// Durable clients, alone and inside libraries, while the only replica is away or takes over.

import { createResolver, retryInDoubt, type Resolver } from '@switchmaster/core';
import { describeReplicaShortage } from '@switchmaster/core/internal';
import { createRedis, sentinelConnection } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { FlowProducer, Queue, Worker, type ConnectionOptions } from 'bullmq';
import type { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';

vi.setConfig({ testTimeout: 120_000 });

const ignore = (): void => {};
const longWait = { timeoutMs: 60_000 };

interface Deployment {
  readonly cluster: Cluster;
  readonly master: ClusterNode;
  readonly replica: ClusterNode;
  readonly resolver: Resolver;
}

async function deploy(): Promise<Deployment> {
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => resolver.close());
  const [replica] = (await cluster.replicas()) as [ClusterNode];
  return { cluster, master: await cluster.master(), replica, resolver };
}

function ioredis(resolver: Resolver, options: Parameters<typeof createRedis>[1]): Redis {
  const redis = createRedis(resolver, options).on('error', ignore);
  onTestFinished(() => redis.disconnect());
  return redis;
}

test.each<[string, (resolver: Resolver) => object]>([
  [
    'a client without a timeout',
    (resolver) => ioredis(resolver, { durable: true, maxRetriesPerRequest: null }),
  ],
  ['connection options', (resolver) => sentinelConnection(resolver, { durable: { timeoutMs: 200 } })],
])('a worker with %s that starts without a replica takes no job until it is back', async (_, connect) => {
  allowWarning(waitingWarning);
  const { cluster, replica, resolver } = await deploy();
  const queue = new Queue('letters', { connection: ioredis(resolver, {}) });
  await queue.add('letter', {});
  await cluster.kill(replica);
  const connection = connect(resolver) as ConnectionOptions;
  const worker = new Worker('letters', async () => {}, { connection, runRetryDelay: 100 }).on(
    'error',
    ignore,
  );
  onTestFinished(() => worker.close(true));
  await until(() => describeReplicaShortage(resolver));
  expect(await queue.getJobCounts('wait', 'active')).toMatchObject({ wait: 1, active: 0 });
  await cluster.restart(replica);
  await eventually(async () => expect(await queue.getCompletedCount()).toBe(1), longWait);
});

test('with a socket timeout above the default timeout, a write runs once', async () => {
  allowWarning(waitingWarning);
  const { cluster, master, replica, resolver } = await deploy();
  const socketTimeout = 14_000;
  const redis = ioredis(resolver, { durable: true, maxRetriesPerRequest: null, socketTimeout });
  const options = { durable: true, repeat: true, commandOptions: { timeout: 0 }, socket: { socketTimeout } };
  const client = await createClient(resolver, options).on('error', ignore).connect();
  onTestFinished(() => client.destroy());
  await Promise.all([redis.set('first', 1), client.set('first', 1)]);
  await cluster.freeze(replica);
  // The replies to the repeated WAIT keep node-redis' socket timeout from expiring.
  const waiting = client.incr('node-redis');
  await expect(redis.incr('ioredis')).rejects.toMatchObject({ code: 'IN_DOUBT' });
  await expect(redis.incr('ioredis')).rejects.toThrow(/^NOREPLICAS /);
  await cluster.thaw(replica);
  expect([await waiting, await master.command('GET', 'ioredis')]).toEqual([1, '1']);
});

/** BullMQ sends a flow as a transaction of scripts, and `addBulk()` ignores the errors inside its reply. */
async function flowAdder(resolver: Resolver, durable: boolean): Promise<(jobId: string) => Promise<unknown>> {
  const connection = ioredis(resolver, { durable: durable && { timeoutMs: 2000 } }) as ConnectionOptions;
  const flows = new FlowProducer({ connection }).on('error', ignore);
  const add = (jobId: string): Promise<unknown> =>
    retryInDoubt(() => flows.addBulk([{ name: 'job', queueName: 'flows', opts: { jobId } }]));
  await add('first');
  return add;
}

test('a flow that the master refuses is not acknowledged', async () => {
  const { master, resolver } = await deploy();
  const add = await flowAdder(resolver, true);
  await master.command('CONFIG', 'SET', 'min-replicas-to-write', 2);
  await expect(add('refused')).rejects.toThrow(/NOREPLICAS/);
});

test('a flow that meets a handover is added on the new master', async () => {
  const { cluster, master, replica, resolver } = await deploy();
  const add = await flowAdder(resolver, false);
  // The master pauses its writes until the replica has caught up.
  await cluster.freeze(replica);
  await master.command('SET', 'lag', 1);
  await master.command('FAILOVER', 'TO', replica.host, replica.port);
  const adding = add('order');
  await eventually(async () =>
    expect(await master.command('CLIENT', 'LIST')).toMatch(/flags=x?b .*cmd=(?:exec|eval)/),
  );
  await cluster.thaw(replica);
  await adding;
  expect(await replica.command('EXISTS', 'bull:flows:order')).toBe(1);
});
