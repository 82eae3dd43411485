import { closedPort } from '@switchmaster/test-support/closed-port';
import { eventually, startFakeNode, type Address } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import * as bundle from '../src/bundle.ts';
import { createRedis, sentinelConnection } from '../src/index.ts';
import { patchClass } from '../src/register/patch-class.ts';
import { libraries, type Library } from './harness.ts';
import { startTestCluster, track } from './support.ts';

interface Deployment {
  readonly name: string;
  readonly sentinels: Address[];
}

const options = { maxRetriesPerRequest: null };

const creators: Record<string, (Class: Library, deployment: Deployment) => Redis> = {
  'createRedis()': (client, deployment) => createRedis(deployment, { ...options, client }),
  'createRedis() in a bundle': (client, deployment) => bundle.createRedis(deployment, { ...options, client }),
  'sentinelConnection()': (Class, deployment) => new Class({ ...options, ...sentinelConnection(deployment) }),
  'duplicate()': (client, deployment) => track(createRedis(deployment, { client })).duplicate(options),
  'copied options': (Class, deployment) =>
    new Class(track(createRedis(deployment, { ...options, client: Class })).options as never),
  'the preload hook'(Class, deployment) {
    // A subclass, because other test files share the library's class.
    class Hooked extends Class {}
    patchClass(Hooked as never, 'ioredis', () => {});
    return new Hooked({ ...options, ...deployment });
  },
};

const wrappers: Record<string, (client: Redis) => Redis> = {
  directly: (client) => client,
  'behind a Proxy': (client) => new Proxy(client, {}),
  'behind a Proxy of an empty object': (client) =>
    new Proxy({}, { get: (_, key): unknown => Reflect.get(client, key) }) as Redis,
  'behind Object.create()': (client) => Object.create(client) as Redis,
};

async function expectUsable(name: string, redis: Redis, { host, port }: Address): Promise<void> {
  const connector = Reflect.get(redis, 'connector') as Pick<Redis, 'options' | 'stream'>;
  await eventually(() => expect(connector.options, `${name}: options`).toMatchObject({ host, port }));
  await redis.set(name, port);
  expect(connector.stream === redis.stream, `${name}: stream`).toBe(true);
  expect(await redis.multi().get(name).exec(), `${name}: MULTI`).toEqual([[null, String(port)]]);
  const duplicate = track(redis.duplicate());
  expect(await duplicate.get(name), `${name}: duplicate()`).toBe(String(port));
  await duplicate.quit();
}

test('every client can be wrapped and inspected, before and after a failover and a crash', async () => {
  const cluster = await startTestCluster({ replicas: 2, downAfterMs: 3000 });
  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }));
  const clients = libraries.flatMap(([library, Class]) =>
    Object.entries(creators).flatMap(([creator, create]) =>
      Object.entries(wrappers).map(([wrapper, wrap]) => ({
        name: `${library}, ${creator}, ${wrapper}`,
        redis: wrap(track(create(Class, { name: cluster.name, sentinels }))),
      })),
    ),
  );
  let master = await cluster.master();
  for (const { name, redis } of clients) await expectUsable(name, redis, master);

  for (const fault of [() => cluster.failover(), () => cluster.kill(master)]) {
    await cluster.settled();
    for (const { name, redis } of clients) await redis.watch(name);
    await fault();
    master = await cluster.masterAfter(master);
    for (const { name, redis } of clients) {
      await eventually(async () => expect(await redis.info('server')).toContain(`tcp_port:${master.port}`));
      expect(await redis.multi().set(name, 'stale').exec(), `${name}: the lost WATCH`).toBeNull();
      await expectUsable(name, redis, master);
    }
  }

  for (const { redis } of clients) redis.disconnect();
  await eventually(() => clients.every(({ redis }) => redis.status === 'end'));
}, 120_000);

test('a duplicate keeps the options that a Proxy overrides', () => {
  const client = track(createRedis(`redis://127.0.0.1:${closedPort}`, { lazyConnect: true }));
  const prefixed = new Proxy(client, {
    get: (_, key): unknown =>
      key === 'options' ? { ...client.options, keyPrefix: 'a:' } : Reflect.get(client, key),
  });
  expect(track(prefixed.duplicate()).options.keyPrefix).toBe('a:');
});

test.each(libraries)('%s: a command has the timeout that a Proxy overrides', async (_name, Class) => {
  await using master = await startFakeNode();
  master.hang('get');
  const client = track(createRedis(`redis://${master.host}:${master.port}`, { client: Class }));
  const withTimeout = new Proxy(client, {
    get: (_, key): unknown =>
      key === 'options' ? { ...client.options, commandTimeout: 20 } : Reflect.get(client, key),
  });
  await expect(withTimeout.get('while connecting')).rejects.toThrow('Command timed out');
  await eventually(() => client.status === 'ready');
  await expect(withTimeout.get('when ready')).rejects.toThrow('Command timed out');
  await expect(withTimeout.incr('n')).rejects.toMatchObject({ code: 'IN_DOUBT' });
});
