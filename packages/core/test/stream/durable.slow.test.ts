import { eventually, startCluster, until, type ClusterOptions } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { createResolver, type ResolverOptions } from '../../src/index.ts';
import { assertNoLeaks, at } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

assertNoLeaks();

async function setUp(options: ClusterOptions, node?: ResolverOptions['node']) {
  const cluster = await startCluster({ failoverTimeoutMs: 120_000, ...options });
  onTestFinished(() => cluster.stop());
  const master = await cluster.settled();
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels, node });
  onTestFinished(() => resolver.close());
  resolver.on('error', () => {});
  const connect = async (replicas: number | 'all') => {
    const { send } = rawClient(resolver, { durable: { replicas, timeoutMs: 1000 } });
    await eventually(async () => expect(await send('SET before 1')).toBe('+OK'));
    return send;
  };
  return { cluster, master, replicas: await cluster.replicas(), resolver, connect };
}

test('a number that equals all replicas loses nothing if a leader and its candidate are cut off, and return', async () => {
  const { cluster, master, replicas, resolver, connect } = await setUp({ proxied: true, downAfterMs: 3000 });
  const send = await connect(2);
  const candidate = at(replicas, 0);
  await cluster.isolate([at(cluster.sentinels, 0), candidate]);
  // The leader can then select only the candidate.
  await until(async () =>
    JSON.stringify(await cluster.sentinelCommand(0, 'SENTINEL', 'REPLICAS', cluster.name)).includes('s_down'),
  );
  await cluster.failover(cluster.name, { via: 0 });
  await until(async () => JSON.stringify(await candidate.command('ROLE')).includes('master'));
  await eventually(() =>
    expect(resolver.topology).toMatchObject({ phase: 'following', promotableReplicas: 1 }),
  );
  expect(await send('SET during 1')).toMatch(/^-IN_DOUBT .* 1 of 2 replicas/);
  await cluster.heal();
  const promoted = await cluster.masterAfter(master);
  expect(await promoted.command('MGET', 'before', 'during')).toEqual(['1', null]);
});

test("'all' confirms nothing on the minority side, also once its only sentinel has been reset", async () => {
  // Only two sentinels can vote. After a split vote, they retry after twice the failover timeout.
  const { cluster, master, replicas, resolver, connect } = await setUp({
    proxied: true,
    failoverTimeoutMs: 2000,
  });
  const send = await connect('all');
  await eventually(() => expect(resolver.topology.promotableReplicas).toBe(2));
  const [near, far] = [at(replicas, 0), at(replicas, 1)];
  await cluster.isolate([master, near, at(cluster.sentinels, 0)], { clients: 'inside', mode: 'refuse' });
  await until(async () => JSON.stringify(await far.command('ROLE')).includes('master'));
  await cluster.sentinelCommand(0, 'SENTINEL', 'RESET', cluster.name);
  await eventually(() => expect(resolver.topology.replicas).toHaveLength(1));
  expect(await send('SET during 1')).toMatch(/^-IN_DOUBT .* 1 of 2 replicas/);
});

test.each<[string, ClusterOptions, ResolverOptions['node']]>([
  ['IP addresses', {}, undefined],
  ['host names', { hostname: 'localhost' }, undefined],
  [
    'a user without INFO',
    { nodeUsers: ['user app on >secret ~* &* +@all -info'] },
    { username: 'app', password: 'secret' },
  ],
])("with %s, 'all' resumes once a hung replica is marked as down", async (_, options, node) => {
  const { cluster, replicas, resolver, connect } = await setUp({ downAfterMs: 2000, ...options }, node);
  const send = await connect('all');
  await eventually(() => expect(resolver.topology.promotableReplicas).toBe(2));
  await cluster.freeze(at(replicas, 0));
  await eventually(async () => expect(await send('SET during 1')).toBe('+OK'));
  expect(resolver.topology.promotableReplicas).toBe(1);
});
