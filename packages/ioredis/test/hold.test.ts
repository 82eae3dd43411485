import { ResolverLease } from '@switchmaster/core/adapter';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, expectNoLeaks, snapshotHandles, Writer } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { FailoverConnector } from '../src/connector/connector.ts';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { startTestCluster, resolverOf, controlFailover, track } from './support.ts';

const singleNode = { replicas: 0, sentinels: 1 };

/** Blocks the event loop for so long that sentinel events may be unread. */
function stall(redis: Redis): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 110);
  // The first command may still be sent if earlier iterations were slow too. The following ones wait.
  redis.ping().catch(() => {});
}

describe.each(clientsForLevel(libraries))('%s: while traffic is held', (_, client) => {
  const policies = [
    { autoResendUnfulfilledCommands: true },
    { autoResendUnfulfilledCommands: false },
    { enableOfflineQueue: false },
    { maxRetriesPerRequest: 0 },
  ];
  test.each(policies)('commands wait, and run when it is released: %o', async (policy) => {
    const cluster = await startTestCluster(singleNode);
    const master = await cluster.master();
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client, ...policy }));
    await eventually(() => expect(redis.status).toBe('ready'));

    control.hold();
    const held = Promise.all([
      redis.incr('counter'),
      redis.incr('counter'),
      redis.multi().incr('counter').exec(),
    ]);
    await eventually(async () => expect(await master.command('PING')).toBe('PONG'));
    expect(await master.command('GET', 'counter')).toBeNull();

    control.release();
    expect(await held).toEqual([1, 2, [[null, 3]]]);
    expect(await master.command('GET', 'counter')).toBe('3');
    expect(redis.errors).toEqual([]);
  });

  test('the reply to a command in flight is delivered', async () => {
    const cluster = await startTestCluster(singleNode);
    const master = await cluster.master();
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    const popped = redis.blpop('list', 0);
    await eventually(async () => expect(await master.command('CLIENT', 'LIST')).toMatch(/cmd=blpop/));
    control.hold();
    await master.command('RPUSH', 'list', 'item');
    expect(await popped).toEqual(['list', 'item']);
  });

  test('`commandTimeout` applies', async () => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const redis = track(createRedis(control.resolver, { client, commandTimeout: 1000 }));
    await redis.ping();
    control.hold();
    await expect(redis.set('key', 'value')).rejects.toThrow('Command timed out');
    expect(redis.status).toBe('ready');
  });

  test('a handshake is restarted, and queued commands are kept', async () => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const redis = track(
      createRedis(control.resolver, { client, commandTimeout: 20_000, maxRetriesPerRequest: 0 }),
    );
    const queued = redis.set('key', 'value');
    await new Promise<void>((resolve) => redis.once('connect', () => resolve()));
    control.hold();
    await new Promise<void>((resolve) => redis.once('reconnecting', () => resolve()));
    await eventually(() => expect(redis.status).toBe('connecting'));
    control.release();
    expect(await queued).toBe('OK');
    expect(redis.errors).toEqual([]);
  });

  test('an idle client quits at once', async () => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    control.hold();
    expect(await redis.quit()).toBe('OK');
    await eventually(() => expect(redis.status).toBe('end'));
    expect(redis.errors).toEqual([]);
  });

  test.each(['released', 'moved'])('commands issued before `quit()` run when traffic is %s', async (how) => {
    const cluster = await startTestCluster(singleNode);
    const master = await cluster.master();
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    control.hold();
    const replies = Promise.all([redis.incr('counter'), redis.quit()]);
    if (how === 'released') control.release();
    else control.move({ host: 'next', port: 6379 });
    expect(await replies).toEqual([1, 'OK']);
    await eventually(() => expect(redis.status).toBe('end'));
    expect(await master.command('GET', 'counter')).toBe('1');
  });

  test('`quit()` during a move runs after the earlier commands', async () => {
    const cluster = await startTestCluster(singleNode);
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    control.hold();
    const counted = redis.incr('counter');
    control.move({ host: 'next', port: 6379 });
    const quits = new Promise(setImmediate).then(() => redis.quit());
    expect(await Promise.all([counted, quits])).toEqual([1, 'OK']);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test.each([true, false])(
    'commands and `quit()` after an event-loop stall run on the next master; resending: %s',
    async (autoResendUnfulfilledCommands) => {
      const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
      const redis = track(createRedis(control.resolver, { client, autoResendUnfulfilledCommands }));
      await redis.ping();
      stall(redis);
      const replies = Promise.all([redis.set('key', 'value'), redis.quit()]);
      control.hold();
      control.move({ host: 'next', port: 6379 });
      expect(await replies).toEqual(['OK', 'OK']);
      await eventually(() => expect(redis.status).toBe('end'));
    },
  );

  test.each([
    ['no failover', 'fulfilled'],
    ['a failover', 'rejected'],
  ])('a write before `disconnect()`, after an event-loop stall with %s, is %s', async (_event, status) => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const redis = track(createRedis(control.resolver, { client, disconnectTimeout: 60_000 }));
    await redis.ping();
    stall(redis);
    const outcomes = Promise.allSettled([redis.set('key', 'value')]);
    redis.disconnect();
    if (status === 'rejected') control.hold();
    expect(await outcomes).toMatchObject([{ status }]);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test.each(['held', 'issued after the move'])(
    '`quit()` in the same tick as a move waits for a command that was %s',
    async (when) => {
      const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
      const redis = track(createRedis(control.resolver, { client }));
      await redis.ping();
      control.hold();
      const held = when === 'held' ? redis.incr('counter') : undefined;
      control.move({ host: 'next', port: 6379 });
      expect(await Promise.all([held ?? redis.incr('counter'), redis.quit()])).toEqual([1, 'OK']);
      await eventually(() => expect(redis.status).toBe('end'));
    },
  );

  test('an unpatched client without autoResendUnfulfilledCommands keeps its held commands', async () => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const Connector = FailoverConnector.bind(undefined, {
      lease: new ResolverLease(control.resolver),
      credentials: {},
    });
    const redis = track(new client({ Connector, autoResendUnfulfilledCommands: false } as never));
    await redis.ping();
    control.hold();
    const held = redis.incr('counter');
    control.move({ host: 'next', port: 6379 });
    expect(await held).toBe(1);
  });

  test('a quitting client ends if its connection is lost', async () => {
    const cluster = await startTestCluster(singleNode);
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client, maxRetriesPerRequest: null }));
    await redis.ping();
    control.hold();
    const outcomes = Promise.allSettled([redis.incr('counter'), redis.quit()]);
    await cluster.kill(await cluster.master());
    expect((await outcomes).map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test('a disconnected client gets no reply from the old master after a move', async () => {
    const cluster = await startTestCluster(singleNode);
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client, disconnectTimeout: 600_000 }));
    await redis.ping();
    await cluster.freeze(await cluster.master());
    const written = redis.set('key', 'value');
    redis.disconnect();
    control.move({ host: 'next', port: 6379 });
    await expect(written).rejects.toThrow('Connection is closed.');
  });

  test('a disconnected client leaks nothing and sends no held command', async () => {
    const cluster = await startTestCluster(singleNode);
    const master = await cluster.master();
    const before = snapshotHandles();
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    control.hold();
    const held = redis.set('key', 'value');
    redis.disconnect();
    await expect(held).rejects.toThrow('Connection is closed.');
    await eventually(() => expect(redis.status).toBe('end'));
    await expectNoLeaks(before);
    expect(control.followers).toBe(0);
    expect(await master.command('GET', 'key')).toBeNull();
  });
});

describe.each(clientsForLevel(libraries))('%s: a planned failover', (_, client) => {
  const policies = [
    { autoResendUnfulfilledCommands: false },
    { maxRetriesPerRequest: 0 },
    { retryStrategy: () => 5000 },
    { retryStrategy: null },
    { enableReadyCheck: false },
    { db: 3 },
  ];
  test('loses and fails nothing, whatever the options', () =>
    retryIfRejected(async () => {
      const cluster = await startTestCluster();
      const resolver = resolverOf(cluster);
      const users = policies.map((policy, i) => {
        const redis = track(createRedis(resolver, { client, keyPrefix: `${i}:`, ...policy }));
        return {
          policy,
          redis,
          writer: new Writer({ set: (key, value) => redis.set(key, value), perSecond: 300 }),
        };
      });
      for (const { writer } of users) writer.start();
      await Promise.all(users.map(({ writer }) => writer.more(30)));
      const old = await cluster.master();
      await cluster.failover();
      await cluster.masterAfter(old);
      await Promise.all(users.map(({ writer }) => writer.more(30).then(() => writer.stop())));
      for (const { policy, redis, writer } of users) {
        expectLossless(await writer.check((keys) => redis.mget(...keys)), JSON.stringify(policy));
        expect(redis.status).toBe('ready');
      }
    }));
});

test('without `autoResendUnfulfilledCommands`, commands in flight on a frozen master are rejected and not resent', async () => {
  const cluster = await startTestCluster();
  const resolver = resolverOf(cluster);
  const clients = libraries.flatMap(([, client]) => {
    const redis = track(createRedis(resolver, { client, autoResendUnfulfilledCommands: false }));
    return [redis, track(redis.duplicate())];
  });
  await Promise.all(clients.map((redis) => redis.ping()));
  const old = await cluster.master();
  await cluster.freeze(old);
  const outcomes = Promise.all(clients.map((redis) => redis.incr('counter').then(String, String)));
  await cluster.masterAfter(old);
  for (const outcome of await outcomes) expect(outcome).toMatch(/whether .* is unknown/);
  for (const redis of clients) expect(await redis.get('counter')).toBeNull();
});
