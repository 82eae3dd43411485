import { EventEmitter } from 'node:events';
import type { Follower, Resolver } from '@switchmaster/core';
import { defaultInternals, resolverBrand } from '@switchmaster/core/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { StaleKeys } from '../src/journal/stale-keys.ts';
import type { StoreOptions } from '../src/options/options.ts';
import { SwitchmasterStore } from '../src/keyv/store.ts';

/** Two servers behind one client. The test decides when the replies arrive and when the store learns of the failover. */
class Deployment {
  readonly old = new Map<string, string>([['cache::a', 'old value']]);
  readonly promoted = new Map(this.old);
  readonly store: SwitchmasterStore;
  #target = this.old;
  #delayed: (() => void)[] | undefined;
  #runsLate = false;
  #follower: Follower | undefined;
  readonly #events = new EventEmitter();

  constructor(options: StoreOptions = {}) {
    const resolver = {
      [resolverBrand]: defaultInternals,
      topology: {},
      follow: (follower: Follower) => {
        this.#follower = follower;
        return () => {};
      },
      on: (name: string, listener: () => void) => {
        this.#events.on(name, listener);
        return () => {};
      },
    } as unknown as Resolver;
    const client = {
      isOpen: true,
      isReady: true,
      sendCommand: (args: readonly string[]) => this.#send(args),
      connect: async () => {},
      destroy() {},
      on() {},
    };
    const timeouts = { readTimeoutMs: 20_000, writeTimeoutMs: 20_000, clearTimeoutMs: 20_000 };
    this.store = new SwitchmasterStore({ client, resolver, ...timeouts, ...options });
    onTestFinished(() => this.store.disconnect());
  }

  delayReplies(): void {
    this.#delayed = [];
  }

  /** Commands run when their replies are delivered, on the server that is the master by then. */
  delayCommands(): void {
    this.delayReplies();
    this.#runsLate = true;
  }

  deliverReplies(): void {
    for (const deliver of this.#delayed ?? []) deliver();
    this.#delayed = undefined;
  }

  /** Resolves after the store has started its recovery. */
  async failover(lossless: boolean): Promise<void> {
    const address = { host: 'promoted', port: 1 };
    this.#target = this.promoted;
    this.#follower?.hold('failover');
    this.#follower?.move(address, 'promotion');
    this.#events.emit('switch', { from: address, lossless, phases: { heldAt: 0 } });
    await new Promise((resolve) => setImmediate(resolve));
  }

  /** The master returns with older data, and the client keeps its connection. */
  restart(bytes: number | undefined): void {
    const address = { host: 'old', port: 1 };
    this.#target = this.promoted;
    this.#events.emit('loss', { from: address, to: address, bytes });
  }

  #send(args: readonly string[]): Promise<unknown> {
    const reply = this.#runsLate ? undefined : this.#run(args);
    return new Promise((resolve) => {
      const deliver = (): void => resolve(this.#runsLate ? this.#run(args) : reply);
      if (this.#delayed) this.#delayed.push(deliver);
      else deliver();
    });
  }

  #run([name, key = '', value = '']: readonly string[]): unknown {
    const data = this.#target;
    const replies: Record<string, () => unknown> = {
      GET: () => data.get(key) ?? null,
      SET: () => data.set(key, value) && 'OK',
      UNLINK: () => Number(data.delete(key)),
      SCAN: () => ['0', [...data.keys()]],
    };
    return replies[name ?? '']?.();
  }
}

test.each<[string, (store: SwitchmasterStore) => Promise<unknown>, unknown, string | undefined]>([
  ['delete()', (store) => store.delete('a'), true, undefined],
  ['set()', (store) => store.set('a', 'new value'), true, 'new value'],
  ['setMany()', (store) => store.setMany([{ key: 'a', value: 'new value' }]), [true], 'new value'],
])('%s is repeated if the old master replies after the failover', async (_, change, result, value) => {
  const deployment = new Deployment();
  deployment.delayReplies();
  const changed = change(deployment.store);
  await deployment.failover(false);
  deployment.deliverReplies();
  expect(await changed).toEqual(result);
  expect(deployment.promoted.get('cache::a')).toBe(value);
});

test('a read that the client resends to the new master waits for the repeated delete', async () => {
  const deployment = new Deployment();
  await deployment.store.delete('a');
  deployment.delayCommands();
  const read = deployment.store.get('a');
  await deployment.failover(false);
  deployment.deliverReplies();
  expect(await read).toBeUndefined();
});

test.each<[string, (store: SwitchmasterStore) => Promise<unknown>]>([
  ['get()', (store) => store.get('a')],
  ['getMany()', async (store) => (await store.getMany(['a']))[0]],
])(
  '%s misses a key that was invalid at its start, even if the journal is empty at the reply',
  async (_, read) => {
    const { store } = new Deployment();
    // The journal returns a promise when it has too many patterns to compare at once.
    const isInvalid = vi.spyOn(StaleKeys.prototype, 'includes').mockResolvedValueOnce(true);
    onTestFinished(() => isInvalid.mockRestore());
    expect(await read(store)).toBeUndefined();
    isInvalid.mockResolvedValueOnce(false);
    expect(await read(store)).toBe('old value');
  },
);

test('clear() starts over if it scanned the old master', async () => {
  const deployment = new Deployment();
  deployment.old.clear();
  deployment.delayReplies();
  const cleared = deployment.store.clear();
  await deployment.failover(false);
  deployment.deliverReplies();
  await cleared;
  expect(deployment.promoted.size).toBe(0);
});

test.each([
  [[false], undefined],
  [[false, true], undefined],
  [[true], 'old value'],
])(
  'after failovers with lossless = %j, a key that was deleted and rewritten reads as %s',
  async (failovers, value) => {
    const deployment = new Deployment();
    await deployment.store.delete('a');
    await deployment.store.set('a', 'new value');
    await Promise.all(failovers.map((lossless) => deployment.failover(lossless)));
    await vi.waitUntil(() => deployment.store.state === 'closed');
    // The fake servers do not replicate, so the old value shows that the key was left alone.
    expect(await deployment.store.get('a')).toBe(value);
  },
);

test.each([
  [undefined, undefined],
  [30, undefined],
  [0, 'old value'],
])('after a restart that lost %s bytes, a deleted key reads as %s', async (bytes, value) => {
  const deployment = new Deployment();
  await deployment.store.delete('a');
  deployment.restart(bytes);
  expect([await deployment.store.get('a'), deployment.promoted.get('cache::a')]).toEqual([value, value]);
});

test.each([
  ['another process has deleted', false],
  ['is in the journal', true],
])('a planned failover serves no expired copy of a key that %s', async (_, isInvalid) => {
  const deployment = new Deployment({ memory: { ttlMs: 1000 } });
  const { store } = deployment;
  expect(await store.get('a')).toBe('old value');
  deployment.promoted.clear();
  using now = vi.spyOn(performance, 'now');
  now.mockReturnValue(performance.now() + 2000);
  using journal = vi.spyOn(StaleKeys.prototype, 'includes');
  journal.mockReturnValue(isInvalid);
  const failover = deployment.failover(true);
  const reads = await Promise.all([store.get('a'), store.getMany(['a']), store.has('a')]);
  await failover;
  expect(reads).toEqual([undefined, [undefined], false]);
});
