import diagnostics from 'node:diagnostics_channel';
import { createResolver } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import {
  eventually,
  expectNoLeaks,
  selfSignedCertificate,
  snapshotHandles,
  type Cluster,
} from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { createRedis, sentinelConnection } from '../src/index.ts';
import { libraries } from './harness.ts';
import { startTestCluster, resolverOf, controlFailover, track } from './support.ts';

const singleNode = { replicas: 0, sentinels: 1 };
const unreachable = { name: 'mymaster', sentinels: [{ host: '127.0.0.1', port: closedPort }] };

async function clientConnections(cluster: Cluster): Promise<string[]> {
  const members = [...cluster.nodes, ...cluster.sentinelHandles];
  const lists = await Promise.all(members.map((member) => member.command('CLIENT', 'LIST')));
  return lists
    .flatMap((list) => (typeof list === 'string' ? list.trim().split('\n') : []))
    .filter((line) => !/ name=sentinel-| flags=\S*[SM]| cmd=client/.test(line));
}

describe.each(clientsForLevel(libraries))('%s', (_, client) => {
  test("the user's hooks are called once, also in duplicates of duplicates", async () => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const calls: string[] = [];
    const redis = track(
      createRedis(control.resolver, {
        client,
        retryStrategy: (times) => {
          calls.push(`retry ${times}`);
          return 1;
        },
        reconnectOnError: (error) => {
          calls.push(error.message);
          return false;
        },
      }),
    );
    const grandchild = track(track(redis.duplicate()).duplicate());
    await grandchild.ping();
    await expect(
      grandchild.call('EVAL', "return redis.error_reply('ODD no such luck')", '0'),
    ).rejects.toThrow('ODD');
    const id = await grandchild.client('ID');
    await redis.client('KILL', 'ID', id);
    await eventually(async () => expect(await grandchild.client('ID')).not.toBe(id));
    expect(calls).toEqual(['ODD no such luck', 'retry 1']);
  });

  test('a client and its duplicate keep their prefix, database and name on every connection', async () => {
    const cluster = await startTestCluster(singleNode);
    const master = await cluster.master();
    const options = { keyPrefix: 'app:', db: 3, connectionName: 'mine' };
    const redis = track(createRedis(resolverOf(cluster), { client, ...options }));
    const duplicate = track(redis.duplicate());
    await Promise.all([redis.ping(), duplicate.ping()]);
    await master.command('CLIENT', 'KILL', 'TYPE', 'normal');
    expect(await redis.set('key', 'value')).toBe('OK');
    expect(await duplicate.get('key')).toBe('value');
    expect(await redis.call('KEYS', '*')).toEqual(['app:key']);
    expect(await master.command('INFO', 'keyspace')).toMatch(/db3:keys=1,/);
    expect(await Promise.all([redis, duplicate].map((one) => one.client('GETNAME')))).toEqual([
      'mine',
      'mine',
    ]);
  });

  test("the client uses the database of the resolver's URL unless it sets `db`", async () => {
    const cluster = await startTestCluster(singleNode);
    const at = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join();
    const resolver = resolverOf(cluster, { sentinels: `redis+sentinel://${at}/${cluster.name}/3` });
    await track(createRedis(resolver, { client })).set('key', 'three');
    await track(new client({ ...sentinelConnection(resolver) })).set('other', 'three');
    await track(createRedis(resolver, { client, db: 0 })).set('key', 'none');
    expect(await (await cluster.master()).command('INFO', 'keyspace')).toMatch(/db0:keys=1,.*db3:keys=2,/s);
  });

  test('READONLY from the real master is passed on, and the client keeps working', async () => {
    const control = controlFailover(resolverOf(await startTestCluster(singleNode)));
    const redis = track(createRedis(control.resolver, { client }));
    const refused = redis.call('EVAL', "return redis.error_reply('READONLY by choice')", '0');
    await expect(refused).rejects.toThrow('READONLY by choice');
    expect(control.suspected).not.toEqual([]);
    expect(await redis.set('key', 'value')).toBe('OK');
  });

  test('a replica client gets READONLY for a write, and keeps its connection', async () => {
    const cluster = await startTestCluster({ replicas: 1, sentinels: 1 });
    const resolver = resolverOf(cluster);
    await eventually(() => expect(resolver.replicas()).toHaveLength(1));
    const redis = track(createRedis(resolver, { client, role: 'replica' }));
    const id = await redis.client('ID');
    await expect(redis.set('key', 'value')).rejects.toThrow('READONLY');
    expect(await redis.client('ID')).toBe(id);
    const child = track(redis.duplicate());
    expect(await child.call('ROLE')).toContain('slave');
    expect(await track(redis.duplicate({ role: 'master' })).set('key', 'value')).toBe('OK');
  });

  test('with `lazyConnect` it connects at the first command', async () => {
    const cluster = await startTestCluster(singleNode);
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client, lazyConnect: true }));
    expect(control.followers).toBe(0);
    expect(redis.status).toBe('wait');
    expect(await redis.ping()).toBe('PONG');
    expect(control.followers).toBe(1);
  });

  test('without a sentinel, the client emits the reason and can still quit', async () => {
    const noRetries = { connectTimeout: 1, maxRetriesPerRequest: 0, retryStrategy: () => null };
    const redis = track(createRedis(unreachable, { client, ...noRetries }));
    await eventually(() => expect(redis.errors[0]).toMatchObject({ code: 'SENTINELS_UNREACHABLE' }));
    expect(await redis.quit()).toBe('OK');
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test('without a master, the client emits the reason, fails commands and keeps retrying', async () => {
    const cluster = await startTestCluster(singleNode);
    await cluster.kill(await cluster.master());
    const redis = track(createRedis(resolverOf(cluster), { client, maxRetriesPerRequest: 1 }));
    await expect(redis.get('key')).rejects.toThrow(/max retries per request/);
    expect(redis.errors[0]).toMatchObject({ code: 'MASTER_UNREACHABLE' });
    expect(redis.status).not.toBe('end');
  });

  test('the discovery of the first master cuts a retry delay short', async () => {
    const cluster = await startTestCluster(singleNode);
    await cluster.stopSentinel(0);
    const redis = track(createRedis(resolverOf(cluster), { client, retryStrategy: () => 600_000 }));
    const queued = redis.ping();
    await eventually(() => expect(redis.errors).not.toEqual([]));
    await cluster.startSentinel(0);
    expect(await queued).toBe('PONG');
  });

  test('the return of the same master after a full outage cuts a retry delay short', async () => {
    const cluster = await startTestCluster({ replicas: 0, sentinels: 1 });
    const servers = [...cluster.nodes, ...cluster.sentinels];
    const retryStrategy = (): number => 600_000;
    const redis = track(
      createRedis(resolverOf(cluster), { client, retryStrategy, maxRetriesPerRequest: null }),
    );
    await redis.ping();
    await Promise.all(servers.map((server) => cluster.kill(server)));
    await eventually(() => expect(redis.status).toBe('connecting'));
    for (const server of servers) await cluster.restart(server);
    expect(await redis.ping()).toBe('PONG');
  });

  test('a client that is disconnected while reconnecting ends', async () => {
    const cluster = await startTestCluster(singleNode);
    const redis = track(createRedis(resolverOf(cluster), { client, retryStrategy: () => 60_000 }));
    await redis.ping();
    // That status lasts for a millisecond.
    const queued = new Promise((resolve, reject) => {
      redis.once('reconnecting', () => {
        expect(redis.status).toBe('reconnecting');
        redis.ping().then(resolve, reject);
        redis.disconnect();
      });
    });
    const master = await cluster.master();
    await Promise.all([
      expect(queued).rejects.toThrow('Connection is closed.'),
      master.command('CLIENT', 'KILL', 'TYPE', 'normal'),
    ]);
    await eventually(() => expect(redis.status).toBe('end'));
  });

  test('a client whose resolver was closed ends instead of retrying', async () => {
    const cluster = await startTestCluster(singleNode);
    const resolver = resolverOf(cluster);
    const redis = track(createRedis(resolver, { client, maxRetriesPerRequest: null }));
    await redis.ping();
    await resolver.close();
    await (await cluster.master()).command('CLIENT', 'KILL', 'TYPE', 'normal');
    await eventually(() => expect(redis.errors).toContainEqual(expect.objectContaining({ code: 'CLOSED' })));
    await eventually(() => expect(redis.status).toBe('end'));
    await expect(redis.ping()).rejects.toThrow('Connection is closed.');
  });

  test('the credentials of either the resolver or the client are enough', async () => {
    const cluster = await startTestCluster({
      ...singleNode,
      nodePassword: 'secret',
      nodeUsers: ['user app on >own ~* &* +@all'],
    });
    const resolver = resolverOf(cluster, { node: { username: 'app', password: 'own' } });
    expect(await track(createRedis(resolver, { client })).call('ACL', 'WHOAMI')).toBe('app');
    const own = { username: 'app', password: 'own' };
    const { name, sentinels } = cluster;
    expect(await track(createRedis({ name, sentinels }, { client, ...own })).call('ACL', 'WHOAMI')).toBe(
      'app',
    );
  });

  test("TLS comes from the resolver or the client, and the client's `tls` is never silently ignored", async () => {
    const tls = selfSignedCertificate();
    const cluster = await startTestCluster({ ...singleNode, tls });
    const { name, sentinels } = cluster;
    const sentinel = { tls: { ca: tls.ca } };
    const resolver = resolverOf(cluster, { sentinel, node: { tls: { ca: tls.ca } } });
    expect(await track(createRedis(resolver, { client })).set('key', 'value')).toBe('OK');
    const derived = track(createRedis({ name, sentinels, sentinel }, { client, tls: { ca: tls.ca } }));
    expect(await derived.get('key')).toBe('value');

    const plain = await startTestCluster(singleNode);
    expect(() => createRedis(resolverOf(plain), { client, tls: {} })).toThrow('Set its `node.tls`');
  });
});

describe.each(clientsForLevel(libraries))('%s: a resolver created from options', (_, client) => {
  test('is closed with the client and its duplicates', async () => {
    const cluster = await startTestCluster(singleNode);
    const { name, sentinels } = cluster;
    const before = snapshotHandles();
    const redis = track(createRedis({ name, sentinels }, { client }));
    const duplicate = track(redis.duplicate());
    await Promise.all([redis.ping(), duplicate.ping()]);
    await redis.quit();
    expect(await duplicate.ping()).toBe('PONG');
    expect(await clientConnections(cluster)).not.toEqual([]);
    await duplicate.quit();
    await eventually(async () => expect(await clientConnections(cluster)).toEqual([]));
    await expectNoLeaks(before);
  });

  test('connects with its first client, not before', async () => {
    const cluster = await startTestCluster(singleNode);
    const { name, sentinels } = cluster;
    const redis = track(createRedis({ name, sentinels }, { client, lazyConnect: true }));
    expect(await clientConnections(cluster)).toEqual([]);
    await redis.ping();
    expect(await clientConnections(cluster)).not.toEqual([]);
    redis.disconnect();
    await eventually(async () => expect(await clientConnections(cluster)).toEqual([]));
  });

  test('is closed with the last client of sentinelConnection(), and created again for the next', async () => {
    const cluster = await startTestCluster(singleNode);
    const { name, sentinels } = cluster;
    const options = sentinelConnection({ name, sentinels });
    const build = (): Redis => track(new client({ ...options, maxRetriesPerRequest: null }));
    const [one, two] = [build(), build()];
    await Promise.all([one.ping(), two.ping()]);
    one.disconnect();
    expect(await two.ping()).toBe('PONG');
    await two.quit();
    await eventually(async () => expect(await clientConnections(cluster)).toEqual([]));
    expect(await build().ping()).toBe('PONG');
  });

  test('throws synchronously for invalid options', () => {
    expect(() => createRedis({ name: '', sentinels: [] }, { client })).toThrow(
      expect.objectContaining({ code: 'INVALID_OPTION' }),
    );
  });
});

describe.each(libraries.slice(0, 2))('%s: tracing', (_, client) => {
  test('reports the resolved address', async () => {
    const cluster = await startTestCluster({ replicas: 1 });
    const seen: unknown[] = [];
    const record = (message: unknown): void => {
      const { command, serverPort } = message as { command?: string; serverPort: number };
      seen.push([command ?? 'connect', serverPort]);
    };
    const channels = ['tracing:ioredis:connect:start', 'tracing:ioredis:command:start'];
    for (const channel of channels) diagnostics.subscribe(channel, record);
    try {
      const resolver = resolverOf(cluster);
      const first = await resolver.master();
      const redis = track(createRedis(resolver, { client, disableClientInfo: true }));
      await redis.get('key');
      const old = await cluster.master();
      await cluster.failover();
      const second = await cluster.masterAfter(old);
      // A command is traced when it is queued, which can be before the client has moved.
      await eventually(async () => {
        await redis.get('key');
        expect(seen).toContainEqual(['get', second.port]);
      });
      expect(seen).toEqual(
        expect.arrayContaining([
          ['connect', first.port],
          ['get', first.port],
        ]),
      );
    } finally {
      for (const channel of channels) diagnostics.unsubscribe(channel, record);
    }
  });
});

test('ioredis is loaded if the option `client` is not set', async () => {
  const cluster = await startTestCluster(singleNode);
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  expect(await track(createRedis(resolver)).ping()).toBe('PONG');
});
