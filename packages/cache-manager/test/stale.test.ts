// Once an invalidation has resolved and Redis is reachable again, no process reads the old value.

import type { Follower } from '@switchmaster/core';
import { remainingPublishDelayMs } from '@switchmaster/core/internal';
import { Keyv } from 'keyv';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { seededRandom } from '../../testing/src/random.ts';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { useFakeClock, useRealClock } from './fake-clock.ts';
import type { Client } from './model/client.ts';
import { Deployment } from './model/deployment.ts';
import { Server } from './model/server.ts';

const keys = Array.from({ length: 12 }, (_, at) => `k${at}`);
const address = { host: 'master', port: 6379 };
const ignore = (): void => {};

let server: Server;
let deployment: Deployment;
let warnings: string[];

beforeEach(async () => {
  // A planned failover in the previous test file stops the timeouts of every store, in real time.
  await vi.waitUntil(() => remainingPublishDelayMs() === 0, 20_000);
  useFakeClock();
  const names = keys.map((key) => `cache::${key}`);
  server = new Server(names, true, {
    stored: ignore,
    deleting: ignore,
    lost: ignore,
    counterChanged: ignore,
  });
  for (const name of names) server.data.set(name, 'old');
  deployment = new Deployment(server, seededRandom(1));
  warnings = [];
  const warn = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((text) => void warnings.push(String(text)));
  return () => {
    warn.mockRestore();
    useRealClock();
  };
});

interface Process {
  readonly store: SwitchmasterStore;
  readonly client: Client;
  readonly follower: Follower;
  readonly errors: Error[];
}

function start(options: StoreOptions = {}): Process {
  using follow = vi.spyOn(deployment.resolver, 'follow');
  const client = deployment.connect(1);
  const store = new SwitchmasterStore({ client, resolver: deployment.resolver, ...options });
  const errors: Error[] = [];
  store.on('error', (error) => errors.push(error));
  return { store, client, errors, follower: follow.mock.calls[0]?.[0] as Follower };
}

/** Lets `ms` pass, and returns the result of `work`. */
async function after<T>(ms: number, work?: Promise<T>): Promise<T | undefined> {
  const [result] = await Promise.all([work, vi.advanceTimersByTimeAsync(ms)]);
  return result;
}

function stored(key: string): string | undefined {
  return server.data.get(`cache::${key}`);
}

/** Replaces the master with one that lacks the changes after `replicatedUntil`. */
async function crash({ client }: Process, replicatedUntil: number): Promise<void> {
  client.drop();
  server.replace(replicatedUntil);
  await after(1000);
  client.reconnect();
  await after(100);
}

describe('a set() that waits for a planned failover', () => {
  it.each<[string, (store: SwitchmasterStore) => Promise<unknown>]>([
    ['delete()', (store) => store.delete('k0')],
    ['set()', (store) => store.set('k0', 'new')],
  ])("does not undo another process's later %s", async (_, invalidate) => {
    const [one, other] = [start(), start()];
    for (const { follower } of [one, other]) follower.hold('failover');
    const fills = [one.store.set('k0', 'old'), one.store.setMany([{ key: 'k0', value: 'old' }])];
    await after(200);
    const invalidation = invalidate(other.store);
    await after(800);
    other.follower.move(address, 'promotion');
    await after(100, invalidation);
    one.follower.move(address, 'promotion');
    expect(await after(100, Promise.all(fills))).toEqual([false, [false]]);
    expect([stored('k0'), one.errors, other.errors]).toEqual([undefined, [], []]);
  });

  it('is stored with throwOnErrors', async () => {
    const { store, follower } = start({ throwOnErrors: true });
    follower.hold('failover');
    const write = store.set('k0', 'new');
    await after(1000);
    follower.move(address, 'promotion');
    expect([await after(100, write), stored('k0')]).toEqual([true, 'new']);
  });

  it('does not time out while the new master waits for a replica, and other keys are read', async () => {
    const { store, follower, errors } = start();
    follower.hold('failover');
    const first = store.set('k0', 'new');
    await after(1000);
    follower.move(address, 'promotion');
    follower.hold('few-replicas');
    await after(7000);
    const second = store.delete('k1');
    expect(await after(7000, store.get('k2'))).toBe('old');
    follower.release('confirmed');
    expect(await after(100, Promise.all([first, second]))).toEqual([false, true]);
    expect([stored('k0'), stored('k1'), errors]).toEqual([undefined, undefined, []]);
  });
});

describe('a crash', () => {
  it('deletes the key of a lost set(), and keeps a value that the new master provably has', async () => {
    const process = start();
    await after(500, process.store.set('k0', 'replicated'));
    const replicatedUntil = performance.now();
    await after(10, process.store.set('k1', 'lost'));
    await crash(process, replicatedUntil);
    expect([stored('k0'), stored('k1')]).toEqual(['replicated', undefined]);
  });

  it('repeats a lost delete, however many set()s have followed it', async () => {
    const process = start({ journal: { maxKeys: 2 } });
    await after(10, process.store.delete('k0'));
    for (const key of keys.slice(1)) await after(10, process.store.set(key, 'new'));
    await crash(process, -Infinity);
    expect(stored('k0')).toBeUndefined();
  });

  it.each<[string, (store: SwitchmasterStore, key: string) => Promise<unknown>]>([
    ['set()s', (store, key) => store.set(key, 'new')],
    ['deletes', (store, key) => store.delete(key)],
  ])('that loses more than maxKeys %s brings no old value back', async (_, invalidate) => {
    const process = start({ journal: { maxKeys: 2 } });
    for (const key of keys.slice(1)) await after(10, invalidate(process.store, key));
    await crash(process, -Infinity);
    expect(keys.filter((key) => stored(key) !== undefined)).toEqual(['k0']);
  });

  it('keeps more than maxKeys set()s if the new master provably has them', async () => {
    const process = start({ journal: { maxKeys: 2 } });
    for (const key of keys) await after(200, process.store.set(key, 'new'));
    await crash(process, Infinity);
    expect(keys.map(stored)).toEqual(keys.map(() => 'new'));
  });

  it('deletes no successful set() with throwOnErrors, even after a delete of its key', async () => {
    const process = start({ throwOnErrors: true });
    await after(10, process.store.delete('k0'));
    await after(10, process.store.setMany(['k0', 'k1'].map((key) => ({ key, value: 'new' }))));
    // A restarted master proves nothing about the writes that it has.
    process.client.drop();
    server.replace(Infinity, false);
    process.client.reconnect();
    await after(1000);
    expect([process.store.state, stored('k0'), stored('k1')]).toEqual(['closed', 'new', 'new']);
  });

  it.each([
    ['*', 10_000, undefined],
    ['k?', 10_000, undefined],
    // The store no longer knows which keys it has written, so it deletes none.
    ['*', 1, 'old'],
  ])(
    'repeats the pattern %s with throwOnErrors and maxKeys %i, except for later set()s',
    async (glob, maxKeys, left) => {
      const process = start({ throwOnErrors: true, journal: { maxKeys } });
      const later = ['k0', 'k1', 'k2'];
      await after(10, process.store.set('k3', 'earlier'));
      await after(100, process.store.deleteByPattern(glob));
      for (const key of later) await after(10, process.store.set(key, 'new'));
      server.data.set('cache::k3', 'old');
      process.client.drop();
      server.replace(Infinity, false);
      process.client.reconnect();
      await after(1000);
      expect([...later, 'k3'].map(stored)).toEqual(['new', 'new', 'new', left]);
    },
  );

  it('keeps the set()s that overlap the repetition of a failed clear() with throwOnErrors', async () => {
    const { store, client } = start({ throwOnErrors: true });
    client.drop();
    await after(1000, store.clear().catch(ignore));
    client.reconnect();
    while (store.state !== 'closed') await after(1);
    const writes: Promise<boolean>[] = [];
    for (const key of keys) await after(writes.push(store.set(key, 'new')) % 2);
    expect(await after(1000, Promise.all(writes))).not.toContain(false);
    expect(keys.map(stored)).toEqual(keys.map(() => 'new'));
  });

  it('restarts an iterator, which yields each entry once', async () => {
    const process = start();
    const iterator = process.store.iterator();
    const listed: string[] = [];
    for (let step = await after(50, iterator.next()); step?.value; step = await after(50, iterator.next())) {
      if (listed.push(step.value[0]) === 1) await crash(process, Infinity);
    }
    expect(listed.toSorted()).toEqual(keys.toSorted());
  });
});

describe('disconnect() in an outage', () => {
  async function withFailedDelete(): Promise<Process> {
    const process = start();
    process.client.drop();
    await after(1000, process.store.delete('k0'));
    return process;
  }

  it('waits for a failed delete and a failed set()', async () => {
    const { store, client } = await withFailedDelete();
    await after(1000, store.set('k1', 'new'));
    setTimeout(() => client.reconnect(), 14_000);
    await after(15_000, store.disconnect());
    expect([stored('k0'), stored('k1')]).toEqual([undefined, undefined]);
  });

  it('waits for a successful set() that the crash may have lost', async () => {
    const process = start();
    await after(10, process.store.set('k0', 'new'));
    await Promise.all([crash(process, -Infinity), process.store.disconnect()]);
    expect(stored('k0')).toBeUndefined();
  });

  it('rejects after 15 s, and keeps the delete for the next connection', async () => {
    const { store, client } = await withFailedDelete();
    const disconnected = store.disconnect().catch((error: unknown) => error);
    expect(await after(15_500, disconnected)).toMatchObject({ code: 'CLOSED' });
    client.reconnect();
    expect([await after(100, store.get('k0')), stored('k0')]).toEqual([undefined, undefined]);
  });

  it("only warns in a shutdown hook of Nest, which would skip the application's other hooks", async () => {
    const { store } = await withFailedDelete();
    const stores = [new Keyv({ store })];
    const provider = {
      onModuleDestroy: async () => void (await Promise.all(stores.map(async (keyv) => keyv.disconnect()))),
    };
    await after(15_500, provider.onModuleDestroy());
    expect(warnings).toContainEqual(expect.stringContaining('before Redis accepted all invalidations'));
  });
});
