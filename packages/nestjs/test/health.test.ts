import type { Resolver } from '@switchmaster/core';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { SwitchmasterHealthIndicator, SwitchmasterHealthModule } from '../src/terminus/index.ts';
import { start, type Application } from './applications.ts';

const oneReplica = { replicas: 1, sentinels: 1, downAfterMs: 60_000 };
const up = { status: 'up' };
const degraded = { status: 'degraded', message: expect.stringContaining('NOREPLICAS') as string };

function startOn({ name, sentinels }: Cluster, client = ioredis()): ReturnType<typeof start> {
  const root = SwitchmasterModule.forRoot({ name, sentinels, client, roleIntervalMs: 100 });
  return start([root, SwitchmasterHealthModule]);
}

async function healthOf({ app }: Application): Promise<unknown> {
  return (await app.get(SwitchmasterHealthIndicator).pingCheck('redis'))['redis'];
}

test('a master that needs a replica is degraded once it has none, before a write has failed', async () => {
  await using cluster = await startCluster(oneReplica);
  const master = await cluster.master();
  await master.command('CONFIG', 'SET', 'min-replicas-to-write', 1);
  await using started = await startOn(cluster);
  await eventually(async () => expect(await healthOf(started)).toMatchObject(up));
  for (const replica of await cluster.replicas()) await cluster.kill(replica);
  await eventually(async () => expect(await healthOf(started)).toMatchObject(degraded));
  await master.command('CONFIG', 'SET', 'min-replicas-to-write', 0);
  await eventually(async () => expect(await healthOf(started)).toMatchObject(up));
});

test('a master with too few replicas is degraded while writes fail', async () => {
  await using cluster = await startCluster(oneReplica);
  await using started = await startOn(cluster);
  const master = await cluster.master();
  await master.command('CONFIG', 'SET', 'min-replicas-to-write', 2);
  await eventually(async () => {
    await expect(started.app.get<Redis>(getRedisToken()).set('key', 1)).rejects.toThrow('NOREPLICAS');
    expect(await healthOf(started)).toMatchObject(degraded);
  });
  await master.command('CONFIG', 'SET', 'min-replicas-to-write', 1);
  await eventually(async () => expect(await healthOf(started)).toMatchObject(up));
});

test('a check that has overlapped a failover is degraded, even if it times out afterwards', async () => {
  await using cluster = await startCluster(oneReplica);
  await using started = await startOn(cluster);
  const { app } = started;
  const resolver = app.get<Resolver>(getResolverToken());
  const check = (timeoutMs: number) => app.get(SwitchmasterHealthIndicator).pingCheck('redis', { timeoutMs });
  // The PINGs of both checks wait behind this command, on the old master and on the new one.
  const blocked = app.get<Redis>(getRedisToken()).blpop('list', 0);
  const overlapping = new Promise((resolve) => resolver.on('hold', () => resolve(check(2500))));
  await cluster.failover();
  expect(await overlapping).toMatchObject({ redis: { status: 'degraded' } });
  await eventually(async () => expect(await check(20)).toMatchObject({ redis: { status: 'down' } }));
  await (await cluster.master()).command('RPUSH', 'list', 'item');
  await blocked;
});

test('durable writes without a replica are degraded while they wait and are refused', async () => {
  await using cluster = await startCluster(oneReplica);
  await using started = await startOn(cluster, ioredis({ durable: { timeoutMs: 3000 } }));
  const redis = started.app.get<Redis>(getRedisToken());
  const [replica] = (await cluster.replicas()) as [ClusterNode];
  const because = (reason: RegExp): object => ({
    status: 'degraded',
    message: expect.stringMatching(reason) as string,
  });
  await cluster.kill(replica);
  const refused = redis.incr('key').catch(String);
  expect(await healthOf(started)).toMatchObject(because(/^no reply to PING .*; durable writes are waiting/));
  expect(await refused).toContain('NOREPLICAS');
  expect(await healthOf(started)).toMatchObject(because(/^durable writes are rejected: 0 of 1 replicas/));
  // An instance that is not ready gets no further writes.
  await cluster.restart(replica);
  await eventually(async () => expect(await healthOf(started)).toMatchObject(up));
});
