// Behind a load balancer, only the client that has opened a slow TLS connection may continue on it.

import { createResolver, type Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { startCluster, until } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

const libraries = {
  ioredis: async (resolver: Resolver): Promise<void> => {
    const redis = createRedis(resolver).on('error', () => {});
    onTestFinished(() => redis.disconnect());
    await redis.ping();
  },
  'node-redis': async (resolver: Resolver): Promise<void> => {
    const redis = createClient(resolver).on('error', () => {});
    onTestFinished(() => redis.destroy());
    await redis.connect();
  },
};

test.each(Object.entries(libraries))(
  'each client of %s keeps its own identity when it reconnects',
  async (_, start) => {
    const cluster = await startCluster({ replicas: 0, sentinels: 1 });
    onTestFinished(() => cluster.stop());
    const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    onTestFinished(() => resolver.close());
    const { calls } = vi.spyOn(resolver, 'connect').mock;
    const clients = (): Set<unknown> => new Set(calls.map(([options]) => options?.client));
    await Promise.all([start(resolver), start(resolver)]);
    const first = clients();

    calls.length = 0;
    await (await cluster.master()).command('CLIENT', 'KILL', 'TYPE', 'normal');
    await until(() => clients().size >= 2);
    expect([first.size, clients().difference(first).size]).toEqual([2, 0]);
  },
);
