import assert from 'node:assert/strict';
import type { EventEmitter } from 'node:events';
import { createResolver, type Resolver } from '@switchmaster/core';
import { sentinelConnection } from '@switchmaster/ioredis';
import { eventually, startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { createAdapter } from '@socket.io/redis-adapter';
import { Queue, QueueEvents, Worker, type ConnectionOptions } from 'bullmq';
import { RedisStore } from 'connect-redis';
import session from 'express-session';
import { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, it } from 'vitest';
import { createClient } from '../src/index.ts';

let cluster: Cluster;
let resolver: Resolver;

beforeEach(async () => {
  cluster = await startCluster({ replicas: 1, nodeConfig: { 'repl-diskless-sync': 'no' } });
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});
afterEach(async () => {
  await resolver.close();
  await cluster.stop();
});

async function failOver(): Promise<ClusterNode> {
  const old = await cluster.settled();
  await cluster.failover();
  return cluster.masterAfter(old);
}

async function hangMaster(): Promise<ClusterNode> {
  // If the test is retried, the previous master is still frozen.
  await Promise.all(cluster.nodes.map((node) => cluster.thaw(node)));
  const old = await cluster.settled();
  await cluster.freeze(old);
  return cluster.masterAfter(old);
}

describe('BullMQ', () => {
  const drivers: [
    name: string,
    connect: () => Promise<{ connection: ConnectionOptions; end: () => void }>,
  ][] = [
    [
      'a node-redis client',
      async () => {
        const client = await createClient(resolver).connect();
        return { connection: client as unknown as ConnectionOptions, end: () => client.destroy() };
      },
    ],
    [
      'an ioredis client that uses sentinelConnection()',
      async () => {
        const client = new Redis({ ...sentinelConnection(resolver), maxRetriesPerRequest: null });
        return { connection: client as ConnectionOptions, end: () => client.disconnect() };
      },
    ],
  ];
  const faults: [name: string, fault: () => Promise<ClusterNode>][] = [
    ['a planned failover', failOver],
    ['a hang of the master', hangMaster],
  ];

  describe.each(drivers)('with %s', (_, connect) => {
    it.each(faults)(
      'no job is lost or stuck in %s',
      async (__, fault) => {
        const { connection, end } = await connect();
        const received = await processJobs('letters', connection, fault);
        assert.ok(received > 50);
        end();
      },
      240_000,
    );
  });

  /** Waits until every added job is done. Returns the number of `completed` events. */
  async function processJobs(
    name: string,
    connection: ConnectionOptions,
    fault: () => Promise<ClusterNode>,
  ): Promise<number> {
    const done = new Set<string>();
    const added = new Set<string>();
    const received = new Set<string>();
    const queue = new Queue(name, { connection });
    // If the reply that hands out a job is lost, the job is retried when its lock expires: by default after 30 s.
    const locks = { lockDuration: 2000, stalledInterval: 500, maxStalledCount: 5 };
    const processJob = async (job: { data: unknown }): Promise<void> => void done.add(String(job.data));
    const worker = new Worker(name, processJob, { connection, concurrency: 5, ...locks });
    const events = new QueueEvents(name, { connection });
    for (const one of [queue, worker, events] as EventEmitter[]) one.on('error', () => {});
    events.on('completed', ({ jobId }) => void received.add(jobId));
    await Promise.all([queue.waitUntilReady(), worker.waitUntilReady(), events.waitUntilReady()]);
    const load = { on: true };
    const add = async (): Promise<void> => {
      for (let i = 0; load.on; i++) {
        const job = await queue
          .add('letter', String(i), { jobId: `job-${i}`, attempts: 3 })
          .catch(() => undefined);
        if (job) added.add(String(i));
      }
    };
    const adder = add();
    try {
      await eventually(() => done.size > 50);
      await fault();
      const before = added.size;
      await eventually(() => added.size > before + 50);
      load.on = false;
      await adder;
      await eventually(() =>
        assert.deepEqual(
          [...added].filter((data) => !done.has(data)),
          [],
        ),
      );
      await eventually(async () => {
        const { active, waiting, failed } = await queue.getJobCounts('active', 'waiting', 'failed');
        assert.deepEqual({ active, waiting, failed }, { active: 0, waiting: 0, failed: 0 });
      });
      await until(() => received.size > 50);
      return received.size;
    } finally {
      load.on = false;
      await adder;
      await Promise.all([queue.close(), worker.close(), events.close()]);
    }
  }
});

it('@socket.io/redis-adapter: two servers exchange messages after a failover', async () => {
  const clients = await Promise.all([0, 1].map(() => createClient(resolver).connect()));
  const subscribers = await Promise.all(clients.map((client) => client.duplicate().connect()));
  const servers = clients.map((client, i) => {
    const received: unknown[] = [];
    const namespace = {
      server: {},
      name: '/',
      sockets: new Map(),
      _onServerSideEmit: ([, what]: unknown[]) => received.push(what),
    };
    return { received, adapter: createAdapter(client, subscribers[i])(namespace) };
  });
  const cross = async (what: string): Promise<void> => {
    const exchange = (): void => {
      for (const { adapter } of servers) adapter.serverSideEmit(['hello', what]);
      assert.ok(servers.every(({ received }) => received.includes(what)));
    };
    await eventually(exchange, { intervalMs: 50 });
  };
  await cross('before');
  await failOver();
  await cross('after');
  await Promise.all([...clients, ...subscribers].map((client) => client.close()));
});

it('connect-redis: sessions survive a failover', async () => {
  const client = await createClient(resolver).connect();
  const store = new RedisStore({ client });
  const data = (user: string): session.SessionData => ({ cookie: new session.Cookie(), user }) as never;
  await store.set('one', data('Ada'));
  let failed = 0;
  const load = { on: true };
  const writing = (async () => {
    while (load.on) await store.set('two', data('Grace')).catch(() => failed++);
  })();
  await failOver();
  load.on = false;
  await writing;
  assert.equal(failed, 0);
  assert.equal(((await store.get('one')) as { user?: string }).user, 'Ada');
  client.destroy();
});
