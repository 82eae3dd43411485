import { ResolverLease } from '@switchmaster/core/adapter';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, expectNoLeaks, snapshotHandles, Writer } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { FailoverConnector } from '../src/connector.ts';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { cluster, resolverOf, steer, tend } from './support.ts';

const lone = { replicas: 0, sentinels: 1 };

/** Makes this turn of the event loop so long that news of a failover may be unread. */
function standStill(redis: Redis): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 110);
  // The first command of a turn may leave all the same, if earlier turns were long too. The next commands wait.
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
    const nodes = await cluster(lone);
    const master = await nodes.master();
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client, ...policy }));
    await eventually(() => expect(redis.status).toBe('ready'));

    steered.hold();
    const held = Promise.all([
      redis.incr('counter'),
      redis.incr('counter'),
      redis.multi().incr('counter').exec(),
    ]);
    await eventually(async () => expect(await master.command('PING')).toBe('PONG'));
    expect(await master.command('GET', 'counter')).toBeNull();

    steered.release();
    expect(await held).toEqual([1, 2, [[null, 3]]]);
    expect(await master.command('GET', 'counter')).toBe('3');
    expect(redis.errors).toEqual([]);
  });

  test('a reply that is under way arrives', async () => {
    const nodes = await cluster(lone);
    const master = await nodes.master();
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client }));
    const popped = redis.blpop('list', 0);
    await eventually(async () => expect(await master.command('CLIENT', 'LIST')).toMatch(/cmd=blpop/));
    steered.hold();
    await master.command('RPUSH', 'list', 'item');
    expect(await popped).toEqual(['list', 'item']);
  });

  test('`commandTimeout` counts', async () => {
    const steered = steer(resolverOf(await cluster(lone)));
    const redis = tend(createRedis(steered.resolver, { client, commandTimeout: 1000 }));
    await redis.ping();
    steered.hold();
    await expect(redis.set('key', 'value')).rejects.toThrow('Command timed out');
    expect(redis.status).toBe('ready');
  });

  test('a handshake is given up and done again, and the queue survives it', async () => {
    const steered = steer(resolverOf(await cluster(lone)));
    const redis = tend(
      createRedis(steered.resolver, { client, commandTimeout: 20_000, maxRetriesPerRequest: 0 }),
    );
    const queued = redis.set('key', 'value');
    await new Promise<void>((resolve) => redis.once('connect', () => resolve()));
    steered.hold();
    await new Promise<void>((resolve) => redis.once('reconnecting', () => resolve()));
    await eventually(() => expect(redis.status).toBe('connecting'));
    steered.release();
    expect(await queued).toBe('OK');
    expect(redis.errors).toEqual([]);
  });

  test('a client that has nothing under way quits at once', async () => {
    const steered = steer(resolverOf(await cluster(lone)));
    const redis = tend(createRedis(steered.resolver, { client }));
    await redis.ping();
    steered.hold();
    expect(await redis.quit()).toBe('OK');
    await eventually(() => expect(redis.status).toBe('end'));
    expect(redis.errors).toEqual([]);
  });

  test.each(['released', 'moved'])('what was given before `quit()` is run when it is %s', async (how) => {
    const nodes = await cluster(lone);
    const master = await nodes.master();
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client }));
    await redis.ping();
    steered.hold();
    const answers = Promise.all([redis.incr('counter'), redis.quit()]);
    if (how === 'released') steered.release();
    else steered.move({ host: 'next', port: 6379 });
    expect(await answers).toEqual([1, 'OK']);
    await eventually(() => expect(redis.status).toBe('end'));
    expect(await master.command('GET', 'counter')).toBe('1');
  });

  test('`quit()` during a move comes after what was under way', async () => {
    const nodes = await cluster(lone);
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client }));
    await redis.ping();
    steered.hold();
    const counted = redis.incr('counter');
    steered.move({ host: 'next', port: 6379 });
    const quits = new Promise(setImmediate).then(() => redis.quit());
    expect(await Promise.all([counted, quits])).toEqual([1, 'OK']);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test.each([true, false])(
    'commands and `quit()` after a long turn run on the next master; resending: %s',
    async (autoResendUnfulfilledCommands) => {
      const steered = steer(resolverOf(await cluster(lone)));
      const redis = tend(createRedis(steered.resolver, { client, autoResendUnfulfilledCommands }));
      await redis.ping();
      standStill(redis);
      const answers = Promise.all([redis.set('key', 'value'), redis.quit()]);
      steered.hold();
      steered.move({ host: 'next', port: 6379 });
      expect(await answers).toEqual(['OK', 'OK']);
      await eventually(() => expect(redis.status).toBe('end'));
    },
  );

  test.each([
    ['no failover', 'fulfilled'],
    ['a failover', 'rejected'],
  ])('a write before `disconnect()`, after a long turn with %s, is %s', async (_news, status) => {
    const steered = steer(resolverOf(await cluster(lone)));
    const redis = tend(createRedis(steered.resolver, { client, disconnectTimeout: 60_000 }));
    await redis.ping();
    standStill(redis);
    const outcomes = Promise.allSettled([redis.set('key', 'value')]);
    redis.disconnect();
    if (status === 'rejected') steered.hold();
    expect(await outcomes).toMatchObject([{ status }]);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test.each(['held', 'given after the move'])(
    '`quit()` in the turn of a move waits for a command that was %s',
    async (when) => {
      const steered = steer(resolverOf(await cluster(lone)));
      const redis = tend(createRedis(steered.resolver, { client }));
      await redis.ping();
      steered.hold();
      const held = when === 'held' ? redis.incr('counter') : undefined;
      steered.move({ host: 'next', port: 6379 });
      expect(await Promise.all([held ?? redis.incr('counter'), redis.quit()])).toEqual([1, 'OK']);
      await eventually(() => expect(redis.status).toBe('end'));
    },
  );

  test('a client that cannot be mended, and resends nothing, keeps its held commands', async () => {
    const steered = steer(resolverOf(await cluster(lone)));
    const Connector = FailoverConnector.bind(undefined, {
      lease: new ResolverLease(steered.resolver),
      credentials: [],
    });
    const redis = tend(new client({ Connector, autoResendUnfulfilledCommands: false } as never));
    await redis.ping();
    steered.hold();
    const held = redis.incr('counter');
    steered.move({ host: 'next', port: 6379 });
    expect(await held).toBe(1);
  });

  test('a client that quits ends with its connection, if that is lost', async () => {
    const nodes = await cluster(lone);
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client, maxRetriesPerRequest: null }));
    await redis.ping();
    steered.hold();
    const outcomes = Promise.allSettled([redis.incr('counter'), redis.quit()]);
    await nodes.kill(await nodes.master());
    expect((await outcomes).map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test('a client that is disconnected gets no answer of the old master after a move', async () => {
    const nodes = await cluster(lone);
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client, disconnectTimeout: 600_000 }));
    await redis.ping();
    await nodes.freeze(await nodes.master());
    const written = redis.set('key', 'value');
    redis.disconnect();
    steered.move({ host: 'next', port: 6379 });
    await expect(written).rejects.toThrow('Connection is closed.');
  });

  test('a client that is disconnected leaves nothing behind, and runs nothing more', async () => {
    const nodes = await cluster(lone);
    const master = await nodes.master();
    const before = snapshotHandles();
    const steered = steer(resolverOf(nodes));
    const redis = tend(createRedis(steered.resolver, { client }));
    await redis.ping();
    steered.hold();
    const held = redis.set('key', 'value');
    redis.disconnect();
    await expect(held).rejects.toThrow('Connection is closed.');
    await eventually(() => expect(redis.status).toBe('end'));
    await expectNoLeaks(before);
    expect(steered.followers).toBe(0);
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
      const nodes = await cluster();
      const resolver = resolverOf(nodes);
      const users = policies.map((policy, i) => {
        const redis = tend(createRedis(resolver, { client, keyPrefix: `${i}:`, ...policy }));
        return {
          policy,
          redis,
          writer: new Writer({ set: (key, value) => redis.set(key, value), perSecond: 300 }),
        };
      });
      for (const { writer } of users) writer.start();
      await Promise.all(users.map(({ writer }) => writer.more(30)));
      const old = await nodes.master();
      await nodes.failover();
      await nodes.masterAfter(old);
      await Promise.all(users.map(({ writer }) => writer.more(30).then(() => writer.stop())));
      for (const { policy, redis, writer } of users) {
        expectLossless(await writer.check((keys) => redis.mget(...keys)), JSON.stringify(policy));
        expect(redis.status).toBe('ready');
      }
    }));
});

test('a master hangs: without `autoResendUnfulfilledCommands`, commands in flight are rejected for good', async () => {
  const nodes = await cluster();
  const resolver = resolverOf(nodes);
  const clients = libraries.flatMap(([, client]) => {
    const redis = tend(createRedis(resolver, { client, autoResendUnfulfilledCommands: false }));
    return [redis, tend(redis.duplicate())];
  });
  await Promise.all(clients.map((redis) => redis.ping()));
  const old = await nodes.master();
  await nodes.freeze(old);
  const outcomes = Promise.all(clients.map((redis) => redis.incr('counter').then(String, String)));
  await nodes.masterAfter(old);
  for (const outcome of await outcomes) expect(outcome).toMatch(/whether .* is unknown/);
  for (const redis of clients) expect(await redis.get('counter')).toBeNull();
});
