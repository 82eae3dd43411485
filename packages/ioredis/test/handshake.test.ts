import { createResolver } from '@switchmaster/core';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { controlFailover, track } from './support.ts';

let master: FakeNode;
let sentinel: Awaited<ReturnType<typeof startFakeSentinel>>;

beforeEach(async () => {
  master = await startFakeNode();
  sentinel = await startFakeSentinel({ master });
});

afterEach(async () => {
  await Promise.all([master.close(), sentinel.close()]);
});

const received = (): string[] => master.received.map(({ text }) => text.toLowerCase());

describe.each(libraries)('%s: a command issued during the handshake', (_, client) => {
  /** Calls `send` when `redis` has connected, before it is ready. */
  const duringHandshake = async <Result>(redis: Redis, send: () => Promise<Result>): Promise<Result> =>
    new Promise((resolve) => void redis.once('connect', () => resolve(send())));

  test('is sent after it, in order', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = track(createRedis(resolver, { client }));
    master.reply('multi', '+OK\r\n');
    const queued = redis.set('key', 'value');
    await duringHandshake(redis, () => redis.multi({ pipeline: false }));
    await queued;
    const sent = received();
    expect(sent.indexOf('multi')).toBeGreaterThan(sent.lastIndexOf('info'));
    expect(sent.indexOf('multi')).toBeGreaterThan(sent.indexOf('set key value'));
  });

  test('can select the database for this connection and all later ones', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = track(createRedis(resolver, { client, db: 3 }));
    const databaseOf = async (key: string): Promise<string | undefined> => {
      await redis.set(key, 'value');
      const sent = received();
      return sent.slice(0, sent.indexOf(`set ${key} value`)).findLast((text) => text.startsWith('select'));
    };
    expect(await databaseOf('a')).toBe('select 3');
    for (const [key, db] of Object.entries({ b: 1, c: 3, d: 0 })) {
      master.dropConnections();
      expect(await duringHandshake(redis, () => redis.select(db))).toBe('OK');
      expect(await databaseOf(key)).toBe(`select ${db}`);
      master.dropConnections();
      expect(await databaseOf(`${key} again`)).toBe(`select ${db}`);
    }
  });

  test('does not change the database of older commands', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = track(createRedis(resolver, { client, db: 3 }));
    await Promise.all([
      redis.set('key', 'value'),
      redis.select(1),
      duringHandshake(redis, () => redis.select(3)),
    ]);
    const before = received().slice(0, received().indexOf('set key value'));
    expect(before.findLast((text) => text.startsWith('select'))).toBe('select 3');
  });

  test('is not dropped if that connection is lost', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = track(createRedis(resolver, { client, maxRetriesPerRequest: null }));
    await redis.ping();
    master.dropConnections();
    const results = duringHandshake(redis, () => {
      master.hang('info');
      return Promise.allSettled([redis.select(1), redis.select(1), redis.client('ID'), redis.info()]);
    });
    await eventually(() => expect(redis.status).toBe('connect'));
    master.dropConnections();
    master.resume();
    const settled = (await results).map(({ status }) => status);
    expect(settled.slice(0, 2)).toEqual(['fulfilled', 'fulfilled']);
  });
});

describe.each(libraries)('%s: a subscriber', (name, client) => {
  const subscriptions = (): number => received().filter((text) => text === 'subscribe news').length;
  const sinceSubscription = (): string[] => received().slice(received().lastIndexOf('subscribe news') + 1);

  test('does not continue a handshake that a hold interrupted on the next connection', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const control = controlFailover(resolver);
    const redis = track(createRedis(control.resolver, { client, db: 3 }));
    await redis.subscribe('news');
    const select = redis.select.bind(redis);
    // A hold that is due starts inside a write.
    redis.select = (db) => {
      redis.select = select;
      control.hold();
      redis.once('reconnecting', () => control.release());
      return select(db);
    };
    master.dropConnections();
    await eventually(() => expect(subscriptions()).toBe(2));
    await redis.ping();
    expect(sinceSubscription()).toEqual(['ping']);
  });

  test('resubscribes without autoResendUnfulfilledCommands if its connection is lost before the reply', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = track(createRedis(resolver, { client, autoResendUnfulfilledCommands: false }));
    await redis.subscribe('news');
    master.hang('subscribe');
    master.dropConnections();
    await eventually(() => expect(subscriptions()).toBe(2));
    master.dropConnections();
    master.resume();
    await eventually(() => expect(subscriptions()).toBe(3));
    await redis.ping();
  });

  test('behaves like a plain client when disconnected during the handshake', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = track(createRedis(resolver, { client }));
    const outcomes = await new Promise((resolve) => {
      redis.once('connect', () => {
        resolve(Promise.allSettled([redis.subscribe('news')]));
        redis.disconnect();
      });
    });
    expect(outcomes).toMatchObject([{ status: name === 'ioredis 6' ? 'rejected' : 'fulfilled' }]);
  });
});

test.each(libraries)(
  '%s: `monitor()` handles a line that arrives in the same chunk as its `OK`',
  async (_, client) => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    master.reply('monitor', '+OK\r\n+1.5 [0 127.0.0.1:1] "ROLE"\r\n');
    const monitor = track(await track(createRedis(resolver, { client })).monitor());
    expect(monitor.status).toBe('monitoring');
  },
);

test.each(libraries)('%s: `MONITOR` does not change the status of an ordinary client', async (_, client) => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  master.reply('monitor', '+OK\r\n');
  const redis = track(createRedis(resolver, { client }));
  await redis.call('monitor');
  expect(redis.status).toBe('ready');
});
