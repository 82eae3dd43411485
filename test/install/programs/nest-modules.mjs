// Nest 10 merges dynamic modules whose options serialize alike. Later versions do so with 'deep-hash'.
import 'reflect-metadata';
import { deepEqual, equal, rejects } from 'node:assert/strict';
import { test } from 'node:test';
import { CACHE_MANAGER, CacheModule } from '@nestjs/cache-manager';
import { NestFactory } from '@nestjs/core';
import { createLegacyStore, createStore } from '@switchmaster/cache-manager';
import { createResolver } from '@switchmaster/core';
import { sentinelConnection } from '@switchmaster/ioredis';
import { SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import { sentinelTransport } from '@switchmaster/nestjs/microservices';
import { nodeRedis } from '@switchmaster/nestjs/node-redis';
import { startCluster } from '@switchmaster/testing';

const { caching } = await import('cache-manager');
const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
const resolver = {
  name: cluster.name,
  sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })),
};

// oxlint-disable-next-line typescript/no-extraneous-class -- A Nest module is an empty class.
const moduleOf = (metadata) => ({ module: class Feature {}, ...metadata });

/** Imports each module into a feature module of its own, and returns what these get for `token`. */
async function injected(t, modules, token, ...lateImports) {
  const features = modules.map((one, at) =>
    moduleOf({ imports: [one], providers: token ? [{ provide: `${at}`, useExisting: token }] : [] }),
  );
  const options = { logger: false, abortOnError: false, moduleIdGeneratorAlgorithm: 'deep-hash' };
  const app = await NestFactory.createApplicationContext(
    moduleOf({ imports: [...features, ...lateImports] }),
    options,
  );
  t.after(() => app.close());
  return modules.map((_, at) => app.get(`${at}`));
}

await test('two caches stay apart, and can connect during startup', async (t) => {
  const options = { resolver, readTimeoutMs: 20_000, writeTimeoutMs: 20_000 };
  const stores = ['a', 'b'].map((namespace) =>
    (caching ? createLegacyStore : createStore)({ ...options, namespace }),
  );
  t.after(() => Promise.all(stores.map((store) => store.disconnect())));
  const modules = stores.map((store) => CacheModule.register({ store, stores: [store], ttl: 60_000 }));
  const connected = stores[0].get('1').then(() => moduleOf({}));
  const [a, b] = await injected(t, modules, CACHE_MANAGER, connected);
  await Promise.all([a.set('1', 'user'), b.set('1', 'order')]);
  deepEqual([await a.get('1'), await b.get('1')], ['user', 'order']);
  equal(await (await cluster.master()).command('EXISTS', 'a::1', 'b::1'), 2);
});

for (const create of [createResolver, sentinelConnection, sentinelTransport]) {
  await test(`two results of ${create.name}() stay apart`, async (t) => {
    const values = [create(resolver), create(resolver)];
    t.after(() => Promise.all(values.map((value) => value.close?.())));
    const shared = moduleOf({ exports: ['value'] });
    const modules = values.map((useValue) => ({ ...shared, providers: [{ provide: 'value', useValue }] }));
    equal(new Set(await injected(t, modules, 'value')).size, 2);
  });
}

await test('two connections that differ only in their client options are not merged', async (t) => {
  for (const driver of [(db) => ioredis({ db }), (database) => nodeRedis({ database })]) {
    const modules = [1, 2].map((db) => SwitchmasterModule.forRoot({ ...resolver, client: driver(db) }));
    await rejects(injected(t, modules), /expected a unique name/);
  }
});
await cluster.stop();
