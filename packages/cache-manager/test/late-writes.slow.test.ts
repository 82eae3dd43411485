import { createResolver } from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { clientKinds, type ClientKind } from './clients.ts';
import { withoutNodeRedis } from './without-node-redis.ts';

/** These tests cause no failover: every outage is shorter than `down-after-milliseconds`. */
let cluster: Cluster;
let master: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
afterAll(() => cluster.stop());
beforeEach(async () => {
  allowWarning(/^The cache is unavailable/, waitingWarning);
  await master.command('FLUSHALL');
  await master.command('CONFIG', 'RESETSTAT');
});

async function openWith(
  kind: ClientKind | undefined,
  options: Partial<StoreOptions> = {},
): Promise<SwitchmasterStore> {
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const userClient = await kind?.connect(resolver);
  const store = new SwitchmasterStore({
    client: userClient?.client,
    resolver,
    writeTimeoutMs: 500,
    readTimeoutMs: 500,
    ...options,
  });
  await store.ready();
  onTestFinished(async () => {
    await store.disconnect();
    userClient?.end();
    await resolver.close();
  });
  return store;
}

/** How often a node has executed a command. */
async function calls(node: ClusterNode, command: string): Promise<number> {
  const text = (await node.command('INFO', 'commandstats')) as string;
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(text)?.[1] ?? 0);
}

type Open = (options?: Partial<StoreOptions>) => Promise<SwitchmasterStore>;

const openDefault: Open = (options) => openWith(undefined, options);

const clientSetups: [string, Open][] = [
  ...clientKinds.map((kind): [string, Open] => [
    `a user-supplied ${kind.name} client`,
    (options) => openWith(kind, options),
  ]),
  ['the default client', openDefault],
  [
    'the default client without node-redis installed',
    (options) => withoutNodeRedis(() => openDefault(options)),
  ],
];

// One setup per client library. `--all` runs the other two as well.
describe.each(clientSetups.filter((_, i) => isFullRun || i % 2 === 0))('with %s', (...[, open]) => {
  it('deletes a timed-out write that a frozen master runs after it resumes', async () => {
    const store = await open();
    await store.set('a', 'old');
    await cluster.freeze(master);
    expect([await store.set('a', 'new'), await store.set('b', 'new')]).toEqual([false, false]);
    await cluster.thaw(master);
    await until(() => store.stats.journal === 0 && store.state === 'closed');
    expect(await store.getMany(['a', 'b'])).toEqual([undefined, undefined]);
    expect(await master.command('EXISTS', 'cache::a', 'cache::b')).toBe(0);
  });

  it('deletes the previous value after a write that was never sent', async () => {
    const store = await open();
    await store.set('a', 'old');
    await cluster.freeze(master);
    await Promise.all(['x', 'y', 'z'].map((key) => store.get(key)));
    expect(await store.set('a', 'new')).toBe(false);
    await cluster.thaw(master);
    await until(() => store.stats.journal === 0 && store.state === 'closed');
    expect([await calls(master, 'set'), await master.command('DBSIZE')]).toEqual([1, 0]);
  });

  it('treats a key as a miss until its timed-out delete has been replayed', async () => {
    const store = await open();
    await store.set('a', 'old');
    await cluster.freeze(master);
    expect(await store.delete('a')).toBe(false);
    await cluster.thaw(master);
    expect(await store.get('a')).toBe(undefined);
    await eventually(async () => expect(await master.command('EXISTS', 'cache::a')).toBe(0));
    expect(await store.get('a')).toBe(undefined);
    await until(() => store.stats.journal === 0);
  });

  it('deletes only the stale keys if the journal overflows', async () => {
    const store = await open({ journal: { maxKeys: 5 }, breaker: { retryMs: 20, maxRetryMs: 50 } });
    const keys = Array.from({ length: 20 }, (_, i) => `k${i}`);
    await store.setMany(keys.map((key) => ({ key, value: 'old' })));
    await store.set('untouched', 'kept');
    await master.command('SET', 'other::k', 'foreign');
    await cluster.freeze(master);
    await Promise.all(keys.slice(0, 10).map((key) => store.delete(key)));
    for (const key of keys.slice(10)) await store.set(key, 'never sent');
    await cluster.thaw(master);
    await until(() => store.stats.journal === 0 && store.state === 'closed');
    expect([await master.command('DBSIZE'), await store.get('untouched')]).toEqual([2, 'kept']);
    expect(await store.set('k0', 'new')).toBe(true);
    expect(await store.get('k0')).toBe('new');
  });

  it('retries a failed clear()', async () => {
    const store = await open({ clearTimeoutMs: 500, breaker: { retryMs: 20, maxRetryMs: 50 } });
    await store.set('a', 'old');
    await cluster.freeze(master);
    await store.clear();
    await cluster.thaw(master);
    expect(await store.get('a')).toBe(undefined);
    await eventually(async () => expect(await master.command('DBSIZE')).toBe(0));
    await until(() => store.stats.journal === 0);
  });

  it('does not send writes from an outage after it reconnects', async () => {
    const store = await open();
    expect(await store.set('a', 'old')).toBe(true);
    await cluster.kill(master);
    await until(() => store.state !== 'closed');
    const written = Array.from({ length: 50 }, (_, i) => ({ key: `k${i}`, value: 'late' }));
    expect(new Set(await store.setMany(written))).toEqual(new Set([false]));
    await cluster.restart(master);
    await until(() => store.state === 'closed');
    expect(await calls(master, 'set')).toBe(0);
    expect(await master.command('DBSIZE')).toBe(0);
  });
});

it('node-redis never sends a command that timed out in the queue', async () => {
  const store = await openWith(clientKinds.find(({ name }) => name === 'node-redis'));
  await cluster.freeze(master);
  // Larger than the socket buffers, so the write blocks.
  expect(await store.set('a', 'x'.repeat(64 * 1024 * 1024))).toBe(false);
  expect(await store.set('b', 'late')).toBe(false);
  await cluster.thaw(master);
  await until(() => store.stats.journal === 0 && store.state === 'closed');
  expect(await calls(master, 'set')).toBe(1);
  expect(await calls(master, 'unlink')).toBeGreaterThan(0);
});
