import { once } from 'node:events';
import type { Resolver } from '@switchmaster/core';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { eventually, type Cluster, type ClusterNode } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { describe, expect, test, vi } from 'vitest';
import { createRedis, type FollowingOptions } from '../src/index.ts';
import { controlFailover, resolverOf, startTestCluster, track } from './support.ts';

interface Watched {
  readonly redis: Redis;
  /** The events since the first `ready`. A repeated `error` is listed once. */
  readonly events: readonly string[];
}

async function connect(resolver: Resolver, options: FollowingOptions = {}): Promise<Watched> {
  const redis = track(createRedis(resolver, options));
  await once(redis, 'ready');
  const events: string[] = [];
  redis.on('error', () => events.at(-1) === 'error' || events.push('error'));
  for (const event of ['ready', 'close']) redis.on(event, () => events.push(event));
  return { redis, events };
}

interface Setup extends Watched {
  readonly cluster: Cluster;
  readonly resolver: Resolver;
  readonly master: ClusterNode;
  readonly replica: ClusterNode;
}

const timers = { downAfterMs: 60_000, failoverTimeoutMs: 60_000 };

async function setUp(options?: FollowingOptions): Promise<Setup> {
  const cluster = await startTestCluster({ replicas: 1, sentinels: 1, ...timers });
  const resolver = resolverOf(cluster);
  const [replica] = (await cluster.replicas()) as [ClusterNode];
  const watched = await connect(resolver, options);
  return { cluster, resolver, master: await cluster.master(), replica, ...watched };
}

/** Starts a failover while both nodes hang, and waits for the client's `error`. */
async function stallFailover({ cluster, master, replica, events }: Setup): Promise<void> {
  await Promise.all([cluster.freeze(master), cluster.freeze(replica)]);
  await cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', cluster.name);
  await eventually(() => expect(events).toEqual(['error']));
}

async function abortFailover({ cluster, replica, resolver }: Setup): Promise<void> {
  await cluster.kill(replica);
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'failover-timeout', 1);
  await eventually(() => expect(resolver.topology.phase).toBe('following'));
}

test('`ready` follows `error` once if the master returns and the failover aborts', async () => {
  allowWarning(waitingWarning);
  const setup = await setUp();
  const { cluster, resolver, master, redis, events } = setup;
  const inTransaction = await connect(resolver);
  await inTransaction.redis.multi({ pipeline: false });
  const subscriber = await connect(resolver, { protocol: 2, autoResubscribe: false });
  await subscriber.redis.subscribe('news');

  await stallFailover(setup);
  await eventually(() => expect(inTransaction.events).toEqual(['error']));
  await eventually(() => vi.mocked(process).emitWarning.mock.calls.length > 0);
  const held = Promise.all([redis.incr('counter'), redis.publish('news', 'held')]);
  await cluster.thaw(master);
  await eventually(() => expect(resolver.topology.verified).toBe(true));
  await abortFailover(setup);

  expect(await held).toEqual([1, 1]);
  await eventually(() => expect(events).toEqual(['error', 'ready']));
  expect(inTransaction.events).toEqual(['error']);
  await inTransaction.redis.exec();
  await eventually(() => expect(inTransaction.events).toEqual(['error', 'ready']));
  // Its `ready` listener expects a new connection, so it causes the warning instead of both events.
  expect(subscriber.events).toEqual([]);
  expect(events).toEqual(['error', 'ready']);
});

test('`ready` waits for the master if the failover aborts first', async () => {
  const setup = await setUp();
  const { cluster, master, redis, events } = setup;
  await stallFailover(setup);
  await abortFailover(setup);
  await eventually(() => expect(redis.stream).toHaveProperty('isHeld', false));
  expect(events).toEqual(['error']);
  await cluster.thaw(master);
  await eventually(() => expect(events).toEqual(['error', 'ready']));
});

test.each([{}, { readReplicas: true }])(
  '`ready` follows a reply if the master refuses new connections, with %o',
  async (options) => {
    allowWarning(waitingWarning);
    const setup = await setUp(options);
    const { cluster, resolver, master, redis, events } = setup;
    await redis.config('SET', 'maxclients', 1);
    await stallFailover(setup);
    await abortFailover(setup);
    await cluster.thaw(master);
    expect(await redis.incr('counter')).toBe(1);
    await eventually(() => expect(events).toEqual(['error', 'ready']));
    expect(resolver.topology.verified).toBe(false);
    expect(await redis.incr('counter')).toBe(2);
    expect(events).toEqual(['error', 'ready']);
  },
);

test('`ready` follows `error` once if the failover completes', async () => {
  const setup = await setUp();
  const { cluster, master, replica, redis, events } = setup;
  await stallFailover(setup);
  await cluster.thaw(replica);
  await cluster.masterAfter(master);
  expect(await redis.incr('counter')).toBe(1);
  expect(events).toEqual(['error', 'ready']);
});

describe('with `readReplicas`, a reply from a replica causes no `ready`', () => {
  /** The master and the candidate hang, and the client reads from the other replica. */
  async function stallWithReader(): Promise<Setup> {
    allowWarning(waitingWarning);
    const cluster = await startTestCluster({ replicas: 2, sentinels: 1, ...timers });
    const resolver = resolverOf(cluster);
    const watched = await connect(resolver, { readReplicas: true });
    const master = await cluster.master();
    const replicas = await cluster.replicas();
    await Promise.all(cluster.nodes.map((node) => cluster.freeze(node)));
    await cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', cluster.name);
    await eventually(() => expect(watched.events).toEqual(['error']));
    const isCandidate = ({ port }: ClusterNode): boolean => port === resolver.topology.candidate?.port;
    await cluster.thaw(replicas.find((node) => !isCandidate(node)) as ClusterNode);
    return { cluster, resolver, master, replica: replicas.find(isCandidate) as ClusterNode, ...watched };
  }

  test('while the master hangs', async () => {
    const setup = await stallWithReader();
    const { cluster, master, redis, events } = setup;
    await abortFailover(setup);
    expect(await redis.get('key')).toBeNull();
    expect(events).toEqual(['error']);
    await cluster.thaw(master);
    await eventually(() => expect(events).toEqual(['error', 'ready']));
  });

  test('after the master has crashed', async () => {
    const { cluster, master, replica, redis, events } = await stallWithReader();
    await cluster.kill(master);
    await eventually(() => expect(redis.stream).toHaveProperty('isHeld', false));
    expect(await redis.get('key')).toBeNull();
    expect(events).toEqual(['error']);
    await cluster.thaw(replica);
    await eventually(() => expect(redis.options.port).toBe(replica.port));
    expect(await redis.incr('counter')).toBe(1);
    expect(events).toEqual(['error', 'ready']);
  });
});

test('a hold without an `error` emits no `ready`', async () => {
  const control = controlFailover(resolverOf(await startTestCluster({ replicas: 0, sentinels: 1 })));
  const { redis, events } = await connect(control.resolver);
  control.hold();
  const held = redis.incr('counter');
  await eventually(() => expect(redis.stream).toHaveProperty('isHeld', true));
  control.release();
  expect(await held).toBe(1);
  expect(events).toEqual([]);
});
