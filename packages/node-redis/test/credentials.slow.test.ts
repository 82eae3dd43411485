import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver, type Credentials, type Resolver } from '@switchmaster/core';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, startCluster, Writer, type Cluster, type Reply } from '@switchmaster/testing';
import * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createTestClient, libraries } from './harness.ts';
import { creators, type Sentinel } from './sentinels.ts';

describe.each(clientsForLevel(libraries))('%s: credential rotation', (_, library) => {
  let cluster: Cluster;
  let resolver: Resolver;
  let current: Credentials = { username: 'app', password: 'first' };
  let calls = 0;

  beforeAll(async () => {
    cluster = await startCluster({
      replicas: 1,
      nodeUsers: ['user default off', 'user app on >first ~* &* +@all'],
    });
    resolver = createResolver({
      ...{ name: cluster.name, sentinels: cluster.sentinels },
      node: {
        credentials: () => {
          calls += 1;
          return current;
        },
      },
    });
  });
  afterAll(async () => {
    await resolver.close();
    await cluster.stop();
  });

  const onNodes = (...command: string[]): Promise<Reply[]> =>
    Promise.all(cluster.nodes.map((node) => node.command(...command)));

  test("each new connection uses the resolver's current credentials, and no write is lost", async () => {
    await cluster.settled();
    const client = createTestClient(library, resolver);
    const errors: Error[] = [];
    client.on('error', (error: Error) => errors.push(error));
    await client.connect();
    const { password: old = '' } = current;
    const fresh = `${old}-rotated`;
    const writer = new Writer({
      set: (key, value) => client.set(key, value),
      perSecond: 200,
      prefix: `${fresh}:`,
    });
    writer.start();
    await writer.more(20);
    await onNodes('ACL', 'SETUSER', 'app', `>${fresh}`);
    current = { username: 'app', password: fresh };
    await onNodes('ACL', 'SETUSER', 'app', `<${old}`);
    // The open connection stays authenticated.
    await writer.more(20);
    const callsBefore = calls;
    await onNodes('CLIENT', 'KILL', 'USER', 'app');
    await writer.more(20);
    expect(calls).toBeGreaterThan(callsBefore);
    // Commands that were in flight when the connection was killed are rejected.
    const { failed } = writer;
    const before = await cluster.master();
    await cluster.failover();
    const master = await cluster.masterAfter(before);
    await eventually(() => expect(resolver.topology.master?.port).toBe(master.port));
    await writer.more(20);
    await writer.stop();
    const read = async (keys: readonly string[]): Promise<(string | null)[]> =>
      (await master.command('MGET', ...keys)) as (string | null)[];
    expect(await writer.check(read)).toMatchObject({ lost: 0, failed, hung: 0 });
    expect(errors.map(({ message }) => message).join()).not.toMatch(
      /WRONGPASS|NOAUTH|rejected the connection/,
    );
    expect(await client.sendCommand(['ACL', 'WHOAMI'])).toBe('app');
    client.destroy();
  });

  test("the client's own provider is asked again when its old password is rejected", async () => {
    let clientCalls = 0;
    const credentialsProvider = {
      type: 'async-credentials-provider',
      credentials: async () => {
        clientCalls += 1;
        return await Promise.resolve(current);
      },
    };
    const client = createTestClient(library, resolver, { credentialsProvider });
    client.on('error', () => {});
    await client.connect();
    expect(clientCalls).toBe(1);
    current = { username: 'app', password: 'newest' };
    await onNodes('ACL', 'SETUSER', 'app', 'resetpass', '>newest');
    await onNodes('CLIENT', 'KILL', 'USER', 'app');
    await eventually(() => expect(clientCalls).toBe(2));
    await eventually(async () => expect(await client.sendCommand(['ACL', 'WHOAMI'])).toBe('app'));
    client.destroy();
  });
});

describe('the shapes of credentialsProvider', () => {
  const type = 'async-credentials-provider';
  const app = { username: 'app', password: 'secret' };
  const withThis = {
    type,
    token: 'secret',
    async credentials(): Promise<Credentials> {
      return { username: 'app', password: this.token };
    },
  };
  const providers: [shape: string, provider: object, user: string][] = [
    ['a method that uses `this`', withThis, 'app'],
    ['no password', { type, credentials: async () => ({}) }, 'default'],
    ['slower than connectTimeout', { type, credentials: () => sleep(300, app) }, 'app'],
    [
      'streaming',
      { type: 'streaming-credentials-provider', subscribe: async () => [app, { dispose() {} }] },
      'app',
    ],
  ];
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ replicas: 0, sentinels: 1 });
    await (await cluster.master()).command('ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '&*', '+@all');
  });
  afterAll(() => cluster.stop());

  const createSentinel = (nodeClientOptions: object): Sentinel => {
    const options = { name: cluster.name, sentinelRootNodes: cluster.sentinels, nodeClientOptions };
    const sentinel = creators(redis)['preload hook'](options);
    onTestFinished(() => sentinel.destroy());
    return sentinel;
  };

  test.each(providers)('%s', async (_, credentialsProvider, user) => {
    const options = { credentialsProvider, socket: { connectTimeout: 200 } };
    const client = createTestClient(redis, { name: cluster.name, sentinels: cluster.sentinels }, options);
    const sentinel = createSentinel(options);
    onTestFinished(() => client.destroy());
    await Promise.all([client.on('error', () => {}).connect(), sentinel.connect()]);
    const users = [client.aclWhoAmI(), sentinel.aclWhoAmI(), sentinel.use((lease) => lease.aclWhoAmI())];
    expect(await Promise.all(users)).toEqual([user, user, user]);
  });

  test("an error names the user's option, and no password", async () => {
    const credentialsProvider = {
      type,
      credentials: async () => ({ username: 'app', password: 'outdated' }),
    };
    const error = await createSentinel({ credentialsProvider }).connect().catch(String);
    expect(error).toMatch(/WRONGPASS.*`nodeClientOptions.credentialsProvider/);
    expect(error).not.toContain('outdated');
  });

  test('a leased connection keeps its user when it is reset', async () => {
    vi.spyOn(console, 'warn').mockReturnValue();
    const sentinel = await createSentinel(app).connect();
    await sentinel.use((lease) => lease.watch('key'));
    expect(await sentinel.use((lease) => lease.aclWhoAmI())).toBe('app');
  });
});
