import { AsyncLocalStorage } from 'node:async_hooks';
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
