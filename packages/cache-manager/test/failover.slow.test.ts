import { setImmediate } from 'node:timers/promises';
import { createResolver, type Resolver } from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import {
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  until,
  retryOnStall,
  type Cluster,
  type ClusterOptions,
} from '@switchmaster/testing';
import type { Keyv } from 'keyv';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createStore, type SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { clientKinds, longTimeouts } from './clients.ts';
import { Load, type LoadReport } from './load.ts';
import { withoutNodeRedis } from './without-node-redis.ts';

beforeEach(() =>
  allowWarning(
    /^The cache (is unavailable|has not connected)|before Redis accepted all invalidations/,
    waitingWarning,
  ),
);

/** Opens a cache on `resolver`. */
type Open = (resolver: Resolver, options?: Partial<StoreOptions>) => Promise<Keyv>;

const defaultClients: [string, Open][] = [
  ['the default client', (resolver, options) => openStore({ resolver, ...options })],
  [
    'the default client without node-redis installed',
    (resolver, options) => withoutNodeRedis(() => openStore({ resolver, ...options })),
  ],
];

const clientSetups: [string, Open][] = [
  ...clientKinds.map((kind): [string, Open] => [
    `a user-supplied ${kind.name} client`,
    async (resolver, options) => {
      const { client, end } = await kind.connect(resolver);
      onTestFinished(end);
      return await openStore({ client, resolver, ...options });
    },
  ]),
  ...defaultClients,
];

async function openStore(options: StoreOptions): Promise<Keyv> {
  const keyv = createStore(options);
  onTestFinished(() => keyv.disconnect());
  await storeOf(keyv).ready({ signal: AbortSignal.timeout(20_000) });
  return keyv;
}

function storeOf(keyv: Keyv): SwitchmasterStore {
  return keyv.store as unknown as SwitchmasterStore;
}

async function clusterAndResolver(options?: ClusterOptions): Promise<[Cluster, Resolver]> {
  const cluster = await startCluster({ replicas: 2, sentinels: 3, ...options });
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(async () => {
    await resolver.close();
    await cluster.stop();
  });
  return [cluster, resolver];
}

const faults = ['kill', 'freeze', 'failover'] as const;

/** In every fault, no operation hangs or rejects, and no deleted value is read. */
const noViolations = { deletedButServed: [], rejected: 0, pending: 0 };

/** One setup per client library. `--all` runs the other two as well. */
const selectedSetups = clientSetups.filter((_, i) => isFullRun || i % 2 === 0);

/** The configurations that behave differently in a failover. */
const caches: readonly (readonly [string, Open])[] = [
  ...selectedSetups,
  ...clientKinds.map((kind): [string, Open] => [
    `a ${kind.name} client and no resolver`,
    async (resolver, options) => {
      const { client, end } = await kind.connect(resolver);
      onTestFinished(end);
      return await openStore({ client, ...options });
    },
  ]),
  ['memory', (resolver, options) => openStore({ resolver, memory: { ttlMs: 50 }, ...options })],
];

async function loadThrough(fault: (typeof faults)[number]): Promise<Record<string, LoadReport>> {
  const [cluster, resolver] = await clusterAndResolver();
  const loaded: { name: string; store: SwitchmasterStore; load: Load }[] = [];
  try {
    for (const [number, [name, open]] of caches.entries()) {
      const keyv = await open(resolver, { namespace: `cache${number}` });
      loaded.push({ name, store: storeOf(keyv), load: new Load(keyv, 300) });
    }
    const each = (holds: (store: SwitchmasterStore) => boolean): Promise<unknown> =>
      Promise.all(loaded.map(({ name, store }) => until(() => holds(store), { what: name })));
    await each(({ stats }) => stats.hits > 200);
    const old = await cluster.master();
    if (fault === 'failover') await cluster.failover();
    else await cluster[fault](old);
    await cluster.masterAfter(old);
    await until(() => resolver.topology.master?.port !== old.port);
    await each(({ state }) => state === 'closed');
    const before = new Map(loaded.map(({ store }) => [store, store.stats.hits]));
    await each((store) => store.stats.hits > (before.get(store) ?? 0) + 200);
    await Promise.all(loaded.map(({ load }) => load.stop()));
    await each(({ stats }) => stats.journal === 0);
  } finally {
    await Promise.all(loaded.map(({ load }) => load.stop()));
  }
  const reports = loaded.map(async ({ name, load }) => [name, await load.stop()] as const);
  return Object.fromEntries(await Promise.all(reports));
}

it.each(faults)('under load, nothing hangs, rejects or serves a deleted value during a %s', async (fault) => {
  expect(await loadThrough(fault)).toMatchObject(
    Object.fromEntries(caches.map(([name]) => [name, noViolations])),
  );
});

it('a planned failover with `min-replicas-to-write` causes no misses', () =>
  retryOnStall(async () => {
    const nodeConfig = { 'min-replicas-to-write': '1' };
    const [cluster, resolver] = await clusterAndResolver({ nodeConfig, downAfterMs: 5000 });
    const old = await cluster.settled();
    const loads: Load[] = [];
    for (const [number, [, open]] of selectedSetups.entries()) {
      const keyv = await open(resolver, { namespace: `cache${number}` });
      loads.push(new Load(keyv, 300));
      onTestFinished(async () => void (await loads[number]?.stop()));
    }
    await until(() => loads.every((load) => load.isWarm));
    const warmAt = performance.now();
    await cluster.failover();
    const master = await cluster.masterAfter(old);
    await eventually(() => master.command('SET', 'writable', '1'), { timeoutMs: 30_000 });
    await resolver.master();
    for (const { misses, ...report } of await Promise.all(loads.map((load) => load.stop()))) {
      expect(misses.filter((at) => at > warmAt)).toEqual([]);
      expect(report).toMatchObject(noViolations);
    }
  }));

describe.each(selectedSetups)('with %s', (_, open) => {
  it('fails fast while Redis is down, and recovers when it restarts', async () => {
    const [cluster, resolver] = await clusterAndResolver();
    const keyv = await open(resolver, { breaker: { retryMs: 50, maxRetryMs: 100 } });
    await keyv.set('a', 1);
    const nodes = cluster.nodes;
    await Promise.all(nodes.map((node) => cluster.kill(node)));
    await until(() => storeOf(keyv).state === 'open');
    // If each read took its 250 ms, the reads would outlast the test.
    for (let i = 0; i < 1000; i++) expect(await keyv.get('a')).toBe(undefined);
    expect([await keyv.set('a', 2), await keyv.delete('a'), await keyv.getMany(['a'])]).toEqual([
      false,
      false,
      [undefined],
    ]);
    await Promise.all(nodes.map((node) => cluster.restart(node)));
    await eventually(async () => expect(await keyv.set('a', 3)).toBe(true), { timeoutMs: 30_000 });
    await eventually(async () => expect(await keyv.get('a')).toBe(3));
  });

  it('lets reads pass a write from the first event of a failover, and stores it if no hold follows', async () => {
    const [cluster, resolver] = await clusterAndResolver({ downAfterMs: 60_000 });
    const follow = vi.spyOn(resolver, 'follow');
    const keyv = await open(resolver, { writeTimeoutMs: 20_000 });
    await keyv.setMany(['a', 'b'].map((key) => ({ key, value: 1 })));
    const master = await cluster.master();
    await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    for (const [follower] of follow.mock.calls) follower.prepare?.(40);
    const write = keyv.set('b', 2);
    await setImmediate();
    expect(await keyv.get('a')).toBe(1);
    await master.command('CLIENT', 'UNPAUSE');
    expect([await write, await master.command('EXISTS', 'cache::b')]).toEqual([true, 1]);
  });

  it('suspends timeouts until the first reply after a hold', async () => {
    const [cluster, resolver] = await clusterAndResolver({ downAfterMs: 60_000 });
    const follow = vi.spyOn(resolver, 'follow');
    const keyv = await open(resolver, { readTimeoutMs: 50 });
    await keyv.set('a', 1);
    const master = await cluster.master();
    await master.command('CLIENT', 'PAUSE', 500, 'ALL');
    for (const [follower] of follow.mock.calls) follower.hold('few-replicas');
    for (const [follower] of follow.mock.calls) follower.release('confirmed');
    expect(await keyv.get('a')).toBe(1);
  });

  it('opens the breaker at the hold of a planned failover, closes it afterwards, and reports no outage', () =>
    retryOnStall(async () => {
      const [cluster, resolver] = await clusterAndResolver();
      const keyv = await open(resolver);
      const events: string[] = [];
      resolver.on('hold', () => events.push('hold'));
      resolver.on('switch', () => events.push('switch'));
      storeOf(keyv).on('state', (state) => events.push(state));
      const errors: Error[] = [];
      storeOf(keyv).on('error', (error) => errors.push(error));
      const load = new Load(keyv, 200);
      await cluster.failover();
      await until(() => events.at(-1) === 'closed');
      await load.stop();
      expect(events.filter((event) => event === 'hold' || event === 'switch')).toEqual(['hold', 'switch']);
      expect(new Set(events.slice(0, 2))).toEqual(new Set(['hold', 'open']));
      expect(errors).toEqual([]);
    }));
});

it.each(defaultClients)('with %s, disconnect() leaks no handles', async (_, open) => {
  const [, resolver] = await clusterAndResolver();
  await resolver.master();
  const before = snapshotHandles();
  const keyv = await open(resolver);
  await keyv.set('a', 1);
  await keyv.disconnect();
  await expectNoLeaks(before);
  expect(await resolver.master()).toBeDefined();
});

describe('memory', () => {
  it('serves stale values while Redis is down, but not deleted ones', async () => {
    const [cluster, resolver] = await clusterAndResolver();
    const keyv = await openStore({ resolver, memory: { ttlMs: 1 } });
    await keyv.set('a', 1);
    await keyv.set('b', 2);
    await Promise.all(cluster.nodes.map((node) => cluster.kill(node)));
    await until(() => storeOf(keyv).state === 'open');
    await keyv.delete('b');
    expect([await keyv.get('a'), await keyv.get('b'), await keyv.get('c')]).toEqual([
      1,
      undefined,
      undefined,
    ]);
    expect([await keyv.has('a'), await keyv.has('b'), await keyv.has('c')]).toEqual([true, false, false]);
    await keyv.set('c', 3);
    expect(await keyv.get('c')).toBe(3);
    expect(storeOf(keyv).stats.stale).toBeGreaterThan(0);
    // `disconnect()` waits for the invalidations.
    await Promise.all(cluster.nodes.map((node) => cluster.restart(node)));
  });
});

describe('with resolver options', () => {
  it('creates a resolver and closes it on disconnect()', async () => {
    const [cluster] = await clusterAndResolver();
    const before = snapshotHandles();
    const { name, sentinels } = cluster;
    const keyv = createStore({ resolver: { name, sentinels }, ...longTimeouts });
    expect(await keyv.set('a', 1)).toBe(true);
    await keyv.disconnect();
    await expectNoLeaks(before);
  });

  it('starts while the sentinels are down, and connects when they are back', async () => {
    const [cluster] = await clusterAndResolver();
    await Promise.all([0, 1, 2].map((sentinel) => cluster.stopSentinel(sentinel)));
    const keyv = createStore({ resolver: { name: cluster.name, sentinels: cluster.sentinels } });
    onTestFinished(() => keyv.disconnect());
    expect([await keyv.get('a'), await keyv.set('a', 1)]).toEqual([undefined, false]);
    const ready = storeOf(keyv).ready({ signal: AbortSignal.timeout(100) });
    await expect(ready).rejects.toMatchObject({ code: 'SENTINELS_UNREACHABLE' });
    for (const sentinel of [0, 1, 2]) await cluster.startSentinel(sentinel);
    await eventually(async () => expect(await keyv.set('a', 1)).toBe(true));
  });
});
