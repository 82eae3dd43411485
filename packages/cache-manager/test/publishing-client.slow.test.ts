import { once } from 'node:events';
import { createResolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { retryOnStall, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { createStore, type SwitchmasterStore } from '../src/index.ts';

test('a read does not time out behind a message that waits for its subscribers', () =>
  retryOnStall(async () => {
    await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
    const master = await cluster.settled();
    const deployment = { name: cluster.name, sentinels: cluster.sentinels };
    await using resolver = createResolver(deployment);
    const client = createRedis(resolver).on('error', () => {});
    onTestFinished(() => client.disconnect());
    const caches = [resolver, deployment, undefined].map((ofStore) =>
      createStore({ client, resolver: ofStore, readTimeoutMs: 100, writeTimeoutMs: 20_000 }),
    );
    for (const cache of caches) {
      onTestFinished(() => cache.disconnect());
      await (cache.store as SwitchmasterStore).ready();
      await cache.set('key', 'value');
    }
    const read = (): Promise<unknown[]> => Promise.all(caches.map((cache) => cache.get('key')));
    await client.wait(1, 0);
    await Promise.all([cluster.failover(), once(client, 'ready')]);
    expect(resolver.topology.master?.port).not.toBe(master.port);
    // The first reply after the move ends the failover's own suspension of the timeouts.
    await read();
    expect(await Promise.all([client.publish('news', 'hello'), read()])).toEqual([
      0,
      ['value', 'value', 'value'],
    ]);
  }));
