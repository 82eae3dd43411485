import { createResolver, type Resolver } from '@switchmaster/core';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { createCache } from 'cache-manager';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createStore, type SwitchmasterStore } from '../src/index.ts';
import { clientKinds, longTimeouts } from './clients.ts';

let cluster: Cluster;
let resolver: Resolver;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1 });
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});

afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

describe.each(clientKinds)('with a $name client', ({ connect }) => {
  // Uses the default timeouts on purpose: a large batch must not exceed them.
  it('writes, reads and deletes 20,000 entries per call without touching other keys', async () => {
    const { client, end } = await connect(resolver);
    onTestFinished(end);
    const store = createStore({ client, resolver, namespace: 'bulk' });
    onTestFinished(async () => void (await store.disconnect()));
    const cache = createCache({ stores: [store] });
    await cache.set('other', 'kept');
    const rows = Array.from({ length: 20_000 }, (_, id) => ({ key: `row:${id}`, value: { id } }));
    const keys = rows.map(({ key }) => key);
    await cache.mset(rows);
    expect(await cache.mget(keys)).toEqual(rows.map(({ value }) => value));
    let calls = 0;
    await Promise.all(keys.slice(0, 5000).map((key) => cache.wrap(key, () => calls++)));
    await cache.mdel(keys);
    expect([calls, await cache.get('row:0'), await cache.get('other')]).toEqual([0, undefined, 'kept']);
  });

  it('reads 300 large values in replies of at most 4 MiB, even after many small ones', async () => {
    const { client, end } = await connect(resolver);
    onTestFinished(end);
    const writer = createStore({ client, resolver, namespace: 'long', ...longTimeouts });
    const reader = createStore({ client, resolver, namespace: 'long', ...longTimeouts });
    onTestFinished(async () => void (await Promise.all([writer.disconnect(), reader.disconnect()])));
    const value = 'x'.repeat(512 * 1024);
    const keys = Array.from({ length: 300 }, (_, id) => `page:${id}`);
    await (writer.store as SwitchmasterStore).setMany(keys.map((key) => ({ key, value })));
    await reader.getMany(Array.from({ length: 5000 }, (_, id) => `none:${id}`));
    const sent = 'call' in client ? vi.spyOn(client, 'call') : vi.spyOn(client, 'sendCommand');
    const found = await (reader.store as SwitchmasterStore).getMany(keys);
    const lengths = sent.mock.settledResults.map((reply) => [reply.value].flat().join('').length);
    sent.mockRestore();
    await writer.clear();
    expect(found.filter((one) => one === value)).toHaveLength(300);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(4 * 1024 * 1024);
  });
});
