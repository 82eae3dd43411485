import { createResolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { retryOnStall, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { createStore, type SwitchmasterStore } from '../src/index.ts';

test('a read does not time out behind a message that waits for its subscribers', () =>
  retryOnStall(async () => {
    await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
    const master = await cluster.settled();
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    const client = createRedis(resolver).on('error', () => {});
    const cache = createStore({ client, resolver, namespace: 'app', readTimeoutMs: 100 });
    onTestFinished(() => cache.disconnect().then(() => client.disconnect()));
    await (cache.store as SwitchmasterStore).ready();
    await cache.set('key', 'value');
    await client.wait(1, 0);
    const moved = new Promise((resolve) => void resolver.on('switch', resolve));
    await Promise.all([cluster.failover(), moved]);
    expect(resolver.topology.master?.port).not.toBe(master.port);
    // The first reply after the move ends the failover's own suspension of the timeouts.
    await cache.get('key');
    expect(await Promise.all([client.publish('news', 'hello'), cache.get('key')])).toEqual([0, 'value']);
  }));
