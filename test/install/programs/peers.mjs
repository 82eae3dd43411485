// Uses every peer dependency before and after a planned failover, closes it, and must then exit by itself.
import 'reflect-metadata';
import { equal, match } from 'node:assert/strict';
import { createRequire } from 'node:module';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientProxyFactory, MessagePattern } from '@nestjs/microservices';
import { createLegacyStore, createStore } from '@switchmaster/cache-manager';
import { createResolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { getRedisToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import { sentinelTransport } from '@switchmaster/nestjs/microservices';
import { SwitchmasterHealthIndicator, SwitchmasterHealthModule } from '@switchmaster/nestjs/terminus';
import { createClient, createSentinel } from '@switchmaster/node-redis';
import { createClient as createBareClient } from '@switchmaster/node-redis/client';
import { instrument } from '@switchmaster/telemetry/opentelemetry';
import { registerMetrics } from '@switchmaster/telemetry/prometheus';
import { eventually, startCluster } from '@switchmaster/testing';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { firstValueFrom } from 'rxjs';

const require = createRequire(import.meta.url);

const cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }));
const deployment = { name: cluster.name, sentinels };

/** Checks that a write reaches the current master. */
const writing = (set, close) => ({
  async use(key, master) {
    await set(key, 'value');
    equal((await master.command('KEYS', `*${key}`)).length, 1);
  },
  close,
});

const ofClient = (client, close) =>
  writing(
    (key, value) => client.set(key, value),
    () => client[close](),
  );
const ignoreErrors = (client) => client.on('error', () => {});

function nestModule(metadata) {
  // oxlint-disable-next-line typescript/no-extraneous-class -- A Nest module is an empty class.
  const type = class AppModule {};
  Module(metadata)(type);
  return type;
}

const libraries = {
  ioredis: () => ofClient(createRedis(deployment), 'quit'),
  iovalkey: () => ofClient(createRedis(deployment, { client: require('iovalkey') }), 'quit'),
  redis: async () => ofClient(await ignoreErrors(createClient(deployment)).connect(), 'close'),
  '@redis/client': async () => ofClient(await ignoreErrors(createBareClient(deployment)).connect(), 'close'),
  async 'createSentinel() of redis'() {
    const sentinel = createSentinel({ name: cluster.name, sentinelRootNodes: sentinels });
    return ofClient(await ignoreErrors(sentinel).connect(), 'close');
  },
  '@valkey/valkey-glide': () => ofClient(createGlideClient(deployment, { requestTimeout: 10_000 }), 'close'),

  async 'cache-manager'() {
    const { caching, createCache } = await import('cache-manager');
    const options = { resolver: deployment, readTimeoutMs: 10_000, writeTimeoutMs: 10_000 };
    const store = caching ? createLegacyStore(options) : createStore(options);
    const cache = caching ? await caching(store) : createCache({ stores: [store] });
    return writing(
      (key, value) => cache.set(key, value),
      () => store.disconnect(),
    );
  },

  async '@nestjs/core and @nestjs/terminus'() {
    const imports = [
      SwitchmasterModule.forRoot({ ...deployment, client: ioredis() }),
      SwitchmasterHealthModule,
    ];
    const options = { logger: false, abortOnError: false };
    const app = await NestFactory.createApplicationContext(nestModule({ imports }), options);
    const set = async (key, value) => {
      await app.get(getRedisToken()).set(key, value);
      const health = await app.get(SwitchmasterHealthIndicator).pingCheck('redis', { timeoutMs: 10_000 });
      match(health.redis.status, /^(up|degraded)$/);
    };
    return writing(set, () => app.close());
  },

  async '@nestjs/microservices'() {
    class Echo {
      echo(text) {
        return text;
      }
    }
    MessagePattern('echo')(Echo.prototype, 'echo', Object.getOwnPropertyDescriptor(Echo.prototype, 'echo'));
    const transport = sentinelTransport(deployment);
    const options = { ...transport, logger: false, abortOnError: false };
    const app = await NestFactory.createMicroservice(nestModule({ controllers: [Echo] }), options);
    await app.listen();
    const client = ClientProxyFactory.create(transport);
    return {
      use: async (key) => equal(await firstValueFrom(client.send('echo', key)), key),
      close: () => Promise.all([client.close(), app.close()]),
    };
  },

  'the Prometheus clients and @opentelemetry/api'() {
    const resolver = createResolver(deployment);
    const registries = ['@prometheus-io/client', 'prom-client'].map((name) => new (require(name).Registry)());
    for (const registry of registries) registerMetrics(resolver, registry);
    const stop = instrument(resolver);
    return {
      use: (_, { address }) =>
        eventually(async () => {
          for (const registry of registries)
            match(await registry.metrics(), new RegExp(`^switchmaster_master{.*${address}`, 'm'));
        }),
      close: () => Promise.all([stop(), resolver.close()]),
    };
  },
};

const opened = new Map();

/** Runs one step for each library. A failure does not stop the others. */
async function forEachLibrary(step, run) {
  for (const name of step === 'connect' ? Object.keys(libraries) : opened.keys()) {
    try {
      await run(name);
    } catch (error) {
      process.exitCode = 1;
      console.error(`${name} failed to ${step}:`, error);
    }
  }
}

setTimeout(() => {
  console.error('The process is still running:', process.getActiveResourcesInfo());
  process.exit(1);
}, 90_000).unref();

const old = await cluster.master();
await forEachLibrary('connect', async (name) => opened.set(name, await libraries[name]()));
await forEachLibrary('use the first master', (name) => opened.get(name).use(`before: ${name}.`, old));
await cluster.failover();
const master = await cluster.masterAfter(old);
await forEachLibrary('use the second master', (name) => opened.get(name).use(`after: ${name}.`, master));
await forEachLibrary('close', (name) => opened.get(name).close());
await cluster.stop();
console.log('all closed');
