import { createResolver, type Credentials, type Resolver } from '@switchmaster/core';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, startCluster, Writer, type Cluster, type Reply } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { track } from './support.ts';

describe.each(clientsForLevel(libraries))('%s: rotating credentials', (_, client) => {
  let cluster: Cluster;
  let resolver: Resolver;
  let current: Credentials = { username: 'app', password: 'first' };
  let providerCalls = 0;

  beforeAll(async () => {
    cluster = await startCluster({
      replicas: 1,
      nodeUsers: ['user default off', 'user app on >first ~* &* +@all'],
    });
    resolver = createResolver({
      ...{ name: cluster.name, sentinels: cluster.sentinels },
      node: {
        credentials: () => {
          providerCalls += 1;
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

  test('are used for each new connection, and no write is lost', async () => {
    await cluster.settled();
    const redis = track(createRedis(resolver, { client }));
    const { password: old = '' } = current;
    const next = `${old}-and-later`;
    const writer = new Writer({
      set: (key, value) => redis.set(key, value),
      perSecond: 200,
      prefix: `${next}:`,
    });
    writer.start();
    await writer.more(20);
    await onNodes('ACL', 'SETUSER', 'app', `>${next}`);
    current = { username: 'app', password: next };
    await onNodes('ACL', 'SETUSER', 'app', `<${old}`);
    // The existing connection stays authenticated. The next one needs the new password.
    await writer.more(20);
    const callsBefore = providerCalls;
    await onNodes('CLIENT', 'KILL', 'USER', 'app');
    await writer.more(20);
    expect(providerCalls).toBeGreaterThan(callsBefore);
    const before = await cluster.master();
    await cluster.failover();
    const master = await cluster.masterAfter(before);
    await eventually(() => expect(resolver.topology.master?.port).toBe(master.port));
    await writer.more(20);
    await writer.stop();
    const read = async (keys: readonly string[]): Promise<(string | null)[]> =>
      (await master.command('MGET', ...keys)) as (string | null)[];
    expect(await writer.check(read)).toMatchObject({ lost: 0, failed: 0, hung: 0 });
    expect(redis.errors.map(({ message }) => message).join()).not.toMatch(
      /WRONGPASS|NOAUTH|rejected the connection/,
    );
    expect(await redis.call('ACL', 'WHOAMI')).toBe('app');
  });
});
