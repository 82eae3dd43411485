// Each adapter passes its client's `retrying` signal to the resolver. Core's test/wire/slow/ tests what the signal does.

import { createResolver, type Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { startCluster, until } from '@switchmaster/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

interface Client {
  connect(): Promise<unknown>;
  close(): void;
}

const libraries: Record<string, (resolver: Resolver, retries: boolean) => Client> = {
  ioredis: (resolver, retries) => {
    const redis = createRedis(resolver, { lazyConnect: true, retryStrategy: () => (retries ? 10 : null) });
    redis.on('error', () => {});
    return { connect: () => redis.connect(), close: () => redis.disconnect() };
  },
  'node-redis': (resolver, retries) => {
    const redis = createClient(resolver, { socket: { reconnectStrategy: () => retries && 10 } });
    redis.on('error', () => {});
    return { connect: () => redis.connect(), close: () => void (redis.isOpen && redis.destroy()) };
  },
};

interface Setup {
  readonly client: Client;
  /** What each call of `resolver.connect()` has passed as `retrying`. */
  readonly signals: () => (AbortSignal | undefined)[];
  readonly connect: () => Promise<Client>;
  readonly reset: () => Promise<unknown>;
}

describe.each(Object.entries(libraries))('with %s', (_, create) => {
  async function start(retries: boolean): Promise<Setup> {
    const cluster = await startCluster({ replicas: 0, sentinels: 1 });
    onTestFinished(() => cluster.stop());
    const master = await cluster.master();
    const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    onTestFinished(() => resolver.close());
    const { calls } = vi.spyOn(resolver, 'connect').mock;
    const connect = async (): Promise<Client> => {
      const client = create(resolver, retries);
      onTestFinished(() => client.close());
      await client.connect();
      return client;
    };
    return {
      client: await connect(),
      signals: () => calls.map(([options]) => options?.retrying),
      connect,
      reset: () => master.command('CLIENT', 'KILL', 'TYPE', 'normal'),
    };
  }

  test('a client keeps its own signal until it is closed', async () => {
    const { client, signals, connect, reset } = await start(true);
    const { length } = signals();
    await reset();
    await until(() => signals().length > length);
    expect(new Set(signals()).size).toBe(1);

    await connect();
    client.close();
    expect([...new Set(signals())].map((signal) => signal?.aborted)).toEqual([true, false]);
  });

  test('a client that has stopped retrying connects with a new signal', async () => {
    const { client, signals, reset } = await start(false);
    await reset();
    await until(() => signals()[0]?.aborted);
    await client.connect();
    expect(signals().at(-1)?.aborted).toBe(false);
  });
});
