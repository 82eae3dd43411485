import { createResolver } from '@switchmaster/core';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { steer, tend } from './support.ts';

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

describe.each(libraries)('%s: a command that is given while a connection is set up', (_, client) => {
  /** Gives commands each time when `redis` has a connection, and before it is ready. */
  const during = async <Answer>(redis: Redis, give: () => Promise<Answer>): Promise<Answer> =>
    new Promise((resolve) => void redis.once('connect', () => resolve(give())));

  test('is sent when that is done, in its turn', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = tend(createRedis(resolver, { client }));
    master.reply('multi', '+OK\r\n');
    const queued = redis.set('key', 'value');
    await during(redis, () => redis.multi({ pipeline: false }));
    await queued;
    const sent = received();
    expect(sent.indexOf('multi')).toBeGreaterThan(sent.lastIndexOf('info'));
    expect(sent.indexOf('multi')).toBeGreaterThan(sent.indexOf('set key value'));
  });

  test('may choose the database, for this connection and all later ones', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = tend(createRedis(resolver, { client, db: 3 }));
    const databaseOf = async (key: string): Promise<string | undefined> => {
      await redis.set(key, 'value');
      const sent = received();
      return sent.slice(0, sent.indexOf(`set ${key} value`)).findLast((text) => text.startsWith('select'));
    };
    expect(await databaseOf('a')).toBe('select 3');
    for (const [key, db] of Object.entries({ b: 1, c: 3, d: 0 })) {
      master.dropConnections();
      expect(await during(redis, () => redis.select(db))).toBe('OK');
      expect(await databaseOf(key)).toBe(`select ${db}`);
      master.dropConnections();
      expect(await databaseOf(`${key} again`)).toBe(`select ${db}`);
    }
  });

  test('does not change the database of older commands', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = tend(createRedis(resolver, { client, db: 3 }));
    await Promise.all([redis.set('key', 'value'), redis.select(1), during(redis, () => redis.select(3))]);
    const before = received().slice(0, received().indexOf('set key value'));
    expect(before.findLast((text) => text.startsWith('select'))).toBe('select 3');
  });

  test('is not forgotten if that connection is lost', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = tend(createRedis(resolver, { client, maxRetriesPerRequest: null }));
    await redis.ping();
    master.dropConnections();
    const answers = during(redis, () => {
      master.hang('info');
      return Promise.allSettled([redis.select(1), redis.select(1), redis.client('ID'), redis.info()]);
    });
    await eventually(() => expect(redis.status).toBe('connect'));
    master.dropConnections();
    master.resume();
    const settled = (await answers).map(({ status }) => status);
    expect(settled.slice(0, 2)).toEqual(['fulfilled', 'fulfilled']);
  });
});

describe.each(libraries)('%s: a subscriber', (name, client) => {
  const subscriptions = (): number => received().filter((text) => text === 'subscribe news').length;
  const sinceSubscription = (): string[] => received().slice(received().lastIndexOf('subscribe news') + 1);

  test('sends nothing of a handshake that a hold has cut short on the next connection', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const steered = steer(resolver);
    const redis = tend(createRedis(steered.resolver, { client, db: 3 }));
    await redis.subscribe('news');
    const select = redis.select.bind(redis);
    // A hold that is due begins within a write.
    redis.select = (db) => {
      redis.select = select;
      steered.hold();
      redis.once('reconnecting', () => steered.release());
      return select(db);
    };
    master.dropConnections();
    await eventually(() => expect(subscriptions()).toBe(2));
    await redis.ping();
    expect(sinceSubscription()).toEqual(['ping']);
  });

  test('that resends nothing subscribes again, if its connection is lost before the answer', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = tend(createRedis(resolver, { client, autoResendUnfulfilledCommands: false }));
    await redis.subscribe('news');
    master.hang('subscribe');
    master.dropConnections();
    await eventually(() => expect(subscriptions()).toBe(2));
    master.dropConnections();
    master.resume();
    await eventually(() => expect(subscriptions()).toBe(3));
    await redis.ping();
  });

  test('that is disconnected in the handshake fares as with the plain client', async () => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    const redis = tend(createRedis(resolver, { client }));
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
  '%s: `monitor()` survives a line that comes together with its `OK`',
  async (_, client) => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
    master.reply('monitor', '+OK\r\n+1.5 [0 127.0.0.1:1] "ROLE"\r\n');
    const monitor = tend(await tend(createRedis(resolver, { client })).monitor());
    expect(monitor.status).toBe('monitoring');
  },
);
