import { createResolver } from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { eventually, startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { clientKinds, type ClientKind } from './clients.ts';
import { withoutNodeRedis } from './without-node-redis.ts';

/** There is no failover: the master is away for less time than the sentinels wait. */
let cluster: Cluster;
let master: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
afterAll(() => cluster.stop());
beforeEach(async () => {
  await master.command('FLUSHALL');
  await master.command('CONFIG', 'RESETSTAT');
});

async function openWith(
  kind: ClientKind | undefined,
  options: Partial<StoreOptions> = {},
): Promise<SwitchmasterStore> {
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const given = await kind?.connect(resolver);
  const store = new SwitchmasterStore({
    client: given?.client,
    resolver,
    writeTimeoutMs: 500,
    readTimeoutMs: 500,
    ...options,
  });
  await store.ready();
  onTestFinished(async () => {
    await store.disconnect();
    given?.end();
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

const openOwn: Open = (options) => openWith(undefined, options);

const opens: [string, Open][] = [
  ...clientKinds.map((kind): [string, Open] => [
    `the ${kind.name} client of a user`,
    (options) => openWith(kind, options),
  ]),
  ['a client of its own', openOwn],
  ['a client of its own where there is no node-redis', (options) => withoutNodeRedis(() => openOwn(options))],
];

// A client of each library, one of them the store's own; the other two with `--all`.
describe.each(opens.filter((_, i) => isFullRun || i % 2 === 0))('with %s', (...[, open]) => {
  it('a write that a frozen master executes when it thaws does not last', async () => {
    const store = await open();
    await store.set('a', 'old');
    await cluster.freeze(master);
    expect([await store.set('a', 'new'), await store.set('b', 'new')]).toEqual([false, false]);
    await cluster.thaw(master);
    await until(() => store.stats.journal === 0 && store.state === 'closed');
    expect(await store.getMany(['a', 'b'])).toEqual([undefined, undefined]);
    expect(await master.command('EXISTS', 'cache::a', 'cache::b')).toBe(0);
  });

  it('a delete that was not answered is done before its key is read again', async () => {
    const store = await open();
    await store.set('a', 'old');
    await cluster.freeze(master);
    expect(await store.delete('a')).toBe(false);
    await cluster.thaw(master);
    expect(await store.get('a')).toBe(undefined);
    await eventually(async () => expect(await master.command('EXISTS', 'cache::a')).toBe(0));
    expect(await store.get('a')).toBe(undefined);
  });

  it('more deletes than it can remember become one of the namespace, and of nothing else', async () => {
    const store = await open({ journal: { maxKeys: 5 }, breaker: { retryMs: 20, maxRetryMs: 50 } });
    const keys = Array.from({ length: 20 }, (_, i) => `k${i}`);
    await store.setMany(keys.map((key) => ({ key, value: 'old' })));
    await master.command('SET', 'other::k', 'foreign');
    await cluster.freeze(master);
    await Promise.all(keys.map((key) => store.delete(key)));
    await cluster.thaw(master);
    await until(() => store.stats.journal === 0 && store.state === 'closed');
    expect(await master.command('DBSIZE')).toBe(1);
    expect(await store.set('k0', 'new')).toBe(true);
    expect(await store.get('k0')).toBe('new');
  });

  it('a clear() that failed is made up for', async () => {
    const store = await open({ clearTimeoutMs: 500, breaker: { retryMs: 20, maxRetryMs: 50 } });
    await store.set('a', 'old');
    await cluster.freeze(master);
    await store.clear();
    await cluster.thaw(master);
    expect(await store.get('a')).toBe(undefined);
    await eventually(async () => expect(await master.command('DBSIZE')).toBe(0));
    await until(() => store.stats.journal === 0);
  });

  it('what is written while the connection is down is not executed when it is up again', async () => {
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

it('what a client of node-redis could not send by its deadline is never sent', async () => {
  const store = await openWith(clientKinds.find(({ name }) => name === 'node-redis'));
  await cluster.freeze(master);
  // More than the system takes for a connection that nobody reads from.
  expect(await store.set('a', 'x'.repeat(64 * 1024 * 1024))).toBe(false);
  expect(await store.set('b', 'late')).toBe(false);
  await cluster.thaw(master);
  await until(() => store.stats.journal === 0 && store.state === 'closed');
  expect(await calls(master, 'set')).toBe(1);
  expect(await calls(master, 'unlink')).toBeGreaterThan(0);
});
