import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries, type Library } from './harness.ts';
import { controlFailover, resolverOf, track } from './support.ts';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({
    replicas: 2,
    nodeUsers: ['user app on >first ~* &* +@all', 'user reports on >second ~* &* +@all'],
  });
});
afterAll(() => cluster.stop());

/** Connects as `app`, and then switches to `reports` with `AUTH`. */
async function connectAndSwitchUser(client: Library) {
  const resolver = resolverOf(cluster, { node: { username: 'app', password: 'first' } });
  const redis = track(createRedis(resolver, { client, maxRetriesPerRequest: null }));
  await redis.auth('reports', 'second');
  const events: string[] = [];
  for (const event of ['close', 'ready']) redis.on(event, () => events.push(event));
  return { redis, events };
}

/** Like Jest's fake timers, swallows the `process.nextTick()` calls of packages, but not those of Node.js itself. */
function fakeNextTick(): () => void {
  const original: unknown = Reflect.get(process, 'nextTick');
  const real = process.nextTick.bind(process);
  const restore = (): void => void Reflect.set(process, 'nextTick', original);
  onTestFinished(restore);
  process.nextTick = (callback, ...args: unknown[]) => {
    const caller = new Error('caller').stack?.split('\n')[2] ?? '';
    if (caller.includes('node:')) real(callback, ...args);
  };
  return restore;
}

describe.each(clientsForLevel(libraries))('%s', (_, client) => {
  test('a held command keeps its AsyncLocalStorage context', async () => {
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    const storage = new AsyncLocalStorage<string>();
    const storeInCallback = (): Promise<unknown> =>
      new Promise((resolve) => void redis.incr('counter', () => resolve(storage.getStore())));
    control.hold();
    const stores = Promise.all(['a', 'b'].map((store) => storage.run(store, storeInCallback)));
    control.move({ host: 'next', port: 6379 });
    expect(await stores).toEqual(['a', 'b']);
  });

  test('`ready` is not emitted inside a transaction', async () => {
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    const setup = new Promise((resolve) => redis.once('ready', () => resolve(redis.ping())));
    await redis.multi({ pipeline: false });
    control.move({ host: 'next', port: 6379 });
    await once(redis.stream, 'move');
    expect(await redis.echo('inside')).toBe('QUEUED');
    expect(await redis.exec()).toEqual([[null, 'inside']]);
    expect(await setup).toBe('PONG');
  });

  test('without `autoResubscribe`, a subscriber can repeat its setup on `ready`', async () => {
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client, protocol: 2, autoResubscribe: false }));
    const setups: Promise<unknown>[] = [];
    redis.on('ready', () => void setups.push(redis.echo('setup').then(() => redis.subscribe('news'))));
    await once(redis, 'ready');
    await setups[0];
    control.move({ host: 'next', port: 6379 });
    await once(redis, 'ready');
    expect(await Promise.all(setups)).toEqual([1, 1]);
  });

  test('after disconnect() and connect(), the client has the user and the name of its options', async () => {
    const { redis } = await connectAndSwitchUser(client);
    await redis.client('SETNAME', 'maintenance');
    redis.disconnect();
    await once(redis, 'end');
    await redis.connect();
    expect(await redis.call('ACL', 'WHOAMI')).toBe('app');
    expect(await redis.client('GETNAME')).not.toBe('maintenance');
  });

  test('a user that RESET has dropped does not return after a lost connection', async () => {
    const { redis } = await connectAndSwitchUser(client);
    await redis.call('RESET');
    redis.stream.destroy();
    await once(redis, 'ready');
    expect(await redis.call('ACL', 'WHOAMI')).toBe('app');
  });

  test('commands do not hang under fake timers that replace process.nextTick', async () => {
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.del('a', 'b');
    const restore = fakeNextTick();
    for (let count = 1; count <= 3; count++)
      expect(await Promise.all([redis.incr('a'), redis.incr('b')])).toEqual([count, count]);
    restore();
    expect(await redis.ping()).toBe('PONG');
  });
});

test('after a planned failover, clients emit `ready` without `close`, and keep the user of their AUTH', async () => {
  const clients = await Promise.all(libraries.map(([, client]) => connectAndSwitchUser(client)));
  const old = await cluster.settled();
  await cluster.failover();
  const master = await cluster.masterAfter(old);
  for (const { redis, events } of clients) {
    await eventually(() => expect(events).toEqual(['ready']));
    expect(await redis.info('server')).toContain(`tcp_port:${master.port}`);
    expect(await redis.call('ACL', 'WHOAMI')).toBe('reports');
  }
});

test('after a crash, clients emit `close` and `ready`, and keep the user of their AUTH', async () => {
  const old = await cluster.settled();
  const clients = await Promise.all(libraries.map(([, client]) => connectAndSwitchUser(client)));
  await cluster.kill(old);
  const master = await cluster.masterAfter(old);
  for (const { redis, events } of clients) {
    await eventually(() => expect([events[0], events.at(-1)]).toEqual(['close', 'ready']));
    expect(await redis.info('server')).toContain(`tcp_port:${master.port}`);
    expect(await redis.call('ACL', 'WHOAMI')).toBe('reports');
  }
});
