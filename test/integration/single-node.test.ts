// With `singleNode`, `durable` has no effect on any client.

import { once } from 'node:events';
import { createFailoverStream, createResolver, type Deployment } from '@switchmaster/core';
import { createRedis, sentinelConnection } from '@switchmaster/ioredis';
import { createClient, createClientPool } from '@switchmaster/node-redis';
import { createProxy } from '@switchmaster/proxy';
import { connectRedis, startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { createGlideClient, type GlideOptions } from '@switchmaster/valkey-glide';
import { ConnectionError, Logger, TimeoutError, type GlideClient } from '@valkey/valkey-glide';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';

Logger.init('off');

let cluster: Cluster;
let master: ClusterNode;
let deployment: Exclude<Deployment, string>;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 600_000 });
  master = await cluster.master();
  deployment = { url: `redis://${master.address}`, singleNode: true };
});
afterAll(() => cluster.stop());

type Options = Pick<GlideOptions, 'durable'>;
type Client = { incr(key: string): Promise<unknown> };

function ioredis(client: Redis): Redis {
  onTestFinished(() => client.disconnect());
  return client;
}

async function nodeRedis<Own extends { connect(): Promise<unknown>; destroy(): unknown }>(
  client: Own,
): Promise<Own> {
  onTestFinished(() => void client.destroy());
  await client.connect();
  return client;
}

function glide(options: GlideOptions): GlideClient {
  const client = createGlideClient(deployment, { requestTimeout: 30_000, ...options });
  onTestFinished(() => client.close());
  return client;
}

function stream(options: Options): Client {
  const resolver = createResolver(deployment);
  onTestFinished(() => resolver.close());
  const socket = createFailoverStream(resolver, options);
  onTestFinished(() => void socket.destroy());
  return {
    async incr(key) {
      socket.write(`INCR ${key}\r\n`);
      return Number(String(await once(socket, 'data')).slice(1));
    },
  };
}

async function proxy(options: Options): Promise<Client> {
  const server = await createProxy(deployment, { listen: 0, ...options });
  onTestFinished(() => server.close({ graceMs: 0 }));
  const client = await connectRedis(server.address as { host: string; port: number });
  onTestFinished(() => client[Symbol.dispose]());
  return { incr: (key) => client.command('INCR', key) };
}

describe.each<[string, (options: Options) => Client | Promise<Client>]>([
  ['createFailoverStream()', stream],
  ['createRedis()', (options) => ioredis(createRedis(deployment, options))],
  [
    "ioredis' duplicate()",
    (options) => ioredis(ioredis(createRedis(deployment)).duplicate({ ...options, db: 0 })),
  ],
  ['sentinelConnection()', (options) => ioredis(new Redis(sentinelConnection(deployment, options)))],
  ['createClient()', (options) => nodeRedis(createClient(deployment, options))],
  ["node-redis' duplicate()", (options) => nodeRedis(createClient(deployment).duplicate(options as object))],
  ['createClientPool()', (options) => nodeRedis(createClientPool(deployment, options))],
  ['createGlideClient()', glide],
  ['createProxy()', proxy],
])('%s', (_, connect) => {
  test('acknowledges a durable write without waiting for a replica', async () => {
    const client = await connect({ durable: { replicas: 2, timeoutMs: 50 } });
    expect(await client.incr(crypto.randomUUID())).toBe(1);
    expect(await master.command('INFO', 'commandstats')).not.toContain('cmdstat_wait');
  });

  test('still refuses an invalid `durable`', async () => {
    await expect(async () => await connect({ durable: { replicas: 0 } })).rejects.toThrow(
      '`durable.replicas`: expected',
    );
  });
});

test('a resolver without the option keeps `durable`, although it shares its connections', async () => {
  await using own = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 600_000 });
  const nodes = [(await own.master()).address];
  await using single = createResolver({ nodes, singleNode: true });
  await using ordinary = createResolver({ nodes });
  const options = { durable: { timeoutMs: 50 }, commandTimeout: 30_000 };
  expect(await ioredis(createRedis(single, options)).incr('counter')).toBe(1);
  await expect(ioredis(createRedis(ordinary, options)).incr('counter')).rejects.toThrow(/replica/i);
});

describe('GLIDE', () => {
  test("does not add the timeout of `durable` to a request's", async () => {
    const client = glide({ requestTimeout: 100, durable: { timeoutMs: 600_000 } });
    await until(() => client.ping().catch(() => false));
    await master.command('CLIENT', 'PAUSE', 600_000, 'WRITE');
    onTestFinished(async () => void (await master.command('CLIENT', 'UNPAUSE')));
    await expect(client.incr('counter')).rejects.toBeInstanceOf(TimeoutError);
  });

  test.each([true, false])(
    'with `durable: %s` reports a lost connection in its own class',
    async (durable) => {
      const result = glide({ durable })
        .blpop(['list'], 0)
        .catch((error: unknown) => error);
      const id = await until(
        async () => /^id=(\d+) .* cmd=blpop/m.exec((await master.command('CLIENT', 'LIST')) as string)?.[1],
      );
      await master.command('CLIENT', 'KILL', 'ID', id);
      expect(await result).toBeInstanceOf(ConnectionError);
    },
  );
});
