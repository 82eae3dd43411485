import { createResolver, type Resolver } from '@switchmaster/core';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createTestClient, libraries } from './harness.ts';

let cluster: Cluster;
let master: ClusterNode;
let resolver: Resolver;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});
afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

describe.each(libraries)('%s: without a failover', (_, library) => {
  test('commands are sent without waiting for earlier replies', async () => {
    const client = await createTestClient(library, resolver, { commandOptions: { timeout: 0 } }).connect();
    onTestFinished(() => client.destroy());
    const id = await client.clientId();
    await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    onTestFinished(async () => void (await master.command('CLIENT', 'UNPAUSE')));
    const value = 'x'.repeat(1000);
    const replies = Promise.all(Array.from({ length: 2000 }, () => client.set('key', value)));
    await eventually(async () => {
      const info = (await master.command('CLIENT', 'LIST', 'ID', id)) as string;
      expect(Number(/ qbuf=(\d+)/.exec(info)?.[1])).toBeGreaterThan(2_000_000);
    });
    await master.command('CLIENT', 'UNPAUSE');
    expect(new Set(await replies)).toEqual(new Set(['OK']));
  });
});
