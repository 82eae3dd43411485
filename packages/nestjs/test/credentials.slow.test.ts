import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import type { RedisClientOptions, RedisClientType } from 'redis';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getRedisToken, SwitchmasterModule, type ClientDriver } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { nodeRedis, nodeRedisPool } from '../src/node-redis/index.ts';
import { replaceRedis } from '../src/testing/index.ts';
import { start } from './applications.ts';

const password = 'secret';
const startup = { startup: 'require', startupTimeoutMs: 20_000 } as const;
let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, nodePassword: password });
});
afterAll(() => cluster.stop());

async function setUser(name: string, ...rules: string[]): Promise<void> {
  for (const node of cluster.nodes)
    await node.command('ACL', 'SETUSER', name, 'reset', 'on', '~*', '&*', ...rules);
}

test.each<[string, ClientDriver]>([
  ['ioredis', ioredis({ password })],
  ['node-redis', nodeRedis({ password })],
  ['a node-redis pool', nodeRedisPool({ password })],
])('the password can be set in the options of %s', async (_, client) => {
  const { name, sentinels } = cluster;
  const root = SwitchmasterModule.forRoot({ name, sentinels, client, ...startup });
  await using started = await start([root]);
  expect(await started.app.get<Redis>(getRedisToken()).ping()).toBe('PONG');
  const master = await cluster.master();
  await using replaced = await start([root], { override: (builder) => replaceRedis(builder, { master }) });
  expect(await replaced.app.get<Redis>(getRedisToken()).ping()).toBe('PONG');
});

test('the resolvers use a streaming credentialsProvider, share their connections and unsubscribe', async () => {
  await setUser('streaming', '>token', '+@all');
  let subscriptions = 0;
  const credentialsProvider: RedisClientOptions['credentialsProvider'] = {
    type: 'streaming-credentials-provider',
    subscribe: async () => {
      subscriptions++;
      return [{ username: 'streaming', password: 'token' }, { dispose: () => void subscriptions-- }];
    },
    onReAuthenticationError() {},
  };
  const clients = {
    single: nodeRedis({ credentialsProvider }),
    pool: nodeRedisPool({ credentialsProvider }),
  };
  const { name, sentinels } = cluster;
  await using started = await start(
    Object.entries(clients).map(([connectionName, client]) =>
      SwitchmasterModule.forRoot({ name, sentinels, connectionName, client, ...startup }),
    ),
  );
  for (const connectionName of Object.keys(clients))
    expect(await started.app.get<RedisClientType>(getRedisToken(connectionName)).aclWhoAmI()).toBe(
      'streaming',
    );
  const master = await cluster.master();
  // The two clients, and one monitoring connection.
  await eventually(async () =>
    expect(((await master.command('CLIENT', 'LIST')) as string).match(/user=streaming/g)).toHaveLength(3),
  );
  await started.app.close();
  expect(subscriptions).toBe(0);
});

test('the resolver keeps the credentials of the URL if the client has its own user', async () => {
  await setUser('limited', '>other', '+@connection', '+info', '+acl');
  const { host, port } = await cluster.master();
  await (await cluster.master()).command('ACL', 'LOG', 'RESET');
  const client = ioredis({ username: 'limited', password: 'other' });
  const url = `redis://:${password}@${host}:${port}`;
  await using started = await start([SwitchmasterModule.forRoot({ url, client, ...startup })]);
  expect(await started.app.get<Redis>(getRedisToken()).acl('WHOAMI')).toBe('limited');
  expect(await (await cluster.master()).command('ACL', 'LOG')).toEqual([]);
});

test('rotated passwords are used after a failover', async () => {
  let current = 'first';
  const credentials = async (): Promise<{ username: string; password: string }> => ({
    username: 'app',
    password: current,
  });
  const connections = {
    options: { client: ioredis({ username: 'app', password: current }) },
    provider: {
      client: nodeRedis({ credentialsProvider: { type: 'async-credentials-provider', credentials } }),
    },
    node: { client: ioredis(), node: { credentials } },
  };
  await setUser('app', '>first', '+@all');
  const { name, sentinels } = cluster;
  await using started = await start(
    Object.entries(connections).map(([connectionName, options]) =>
      SwitchmasterModule.forRoot({ name, sentinels, connectionName, ...options, ...startup }),
    ),
  );

  current = 'second';
  started.app.get<Redis>(getRedisToken('options')).options.password = current;
  await setUser('app', '>second', '+@all');
  for (const node of cluster.nodes) await node.command('CLIENT', 'KILL', 'USER', 'app');
  const old = await cluster.master();
  await cluster.failover();
  const master = await cluster.masterAfter(old);

  for (const connectionName of Object.keys(connections)) {
    const redis = started.app.get<Redis>(getRedisToken(connectionName));
    await eventually(async () => {
      await redis.set(connectionName, 'written');
      expect(await master.command('GET', connectionName)).toBe('written');
    });
  }
});
