import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createResolver, type Resolver } from '@switchmaster/core';
import { createStore, type SwitchmasterStore } from '@switchmaster/cache-manager';
import { createRedis } from '@switchmaster/ioredis';
import { createClient, createSentinel } from '@switchmaster/node-redis';
import { createProxy } from '@switchmaster/proxy';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { isShortRun } from '@switchmaster/test-support/test-level';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { type Cluster, type ClusterOptions, eventually, startCluster, Writer } from '@switchmaster/testing';
import { ofGlide, ofIoredis } from '@switchmaster/testing/differential';
import { createGlideClient } from '@switchmaster/valkey-glide';
import * as glide from '@valkey/valkey-glide';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

glide.Logger.init('off');

interface Client {
  command(...args: string[]): Promise<unknown>;
  readonly subscribe?:
    | ((channel: string, listener: (message: string) => void) => Promise<unknown>)
    | undefined;
  destroy(): unknown;
}

type Connect = (resolver: Resolver, cluster: Cluster) => Client | Promise<Client>;

const ignore = (): void => {};

/** No client has a timeout option. */
const clients: Readonly<Record<string, Connect>> = {
  ioredis: (resolver) => ofIoredis(createRedis(resolver)),
  'node-redis': async (resolver) => {
    const client = await createClient(resolver).on('error', ignore).connect();
    return {
      command: (...args) => client.sendCommand(args),
      subscribe: (channel, listener) => client.subscribe(channel, listener),
      destroy: () => client.destroy(),
    };
  },
  'createSentinel()': async (_, { name, sentinels }) => {
    const sentinelRootNodes = sentinels.map(({ host, port }) => ({ host, port }));
    const client = await createSentinel({ name, sentinelRootNodes }).on('error', ignore).connect();
    return {
      command: (...args) => client.sendCommand(false, args),
      subscribe: (channel, listener) => client.subscribe(channel, listener),
      destroy: () => client.destroy(),
    };
  },
  GLIDE: (resolver) => ofGlide(createGlideClient(resolver), glide),
  proxy: async (resolver) => {
    const proxy = await createProxy(resolver, { listen: 0 });
    const client = await ofIoredis(new Redis(proxy.address));
    return {
      ...client,
      destroy: () => {
        client.destroy();
        return proxy.close({ graceMs: 0 });
      },
    };
  },
};

type Operations = Record<string, (key: string, value: string) => Promise<unknown>>;

/** Runs the operations through a planned failover. */
async function runInFailover(cluster: Cluster, operations: Operations): Promise<Map<string, Writer>> {
  const writers = Object.entries(operations).map(
    ([name, set]) => [name, new Writer({ set, prefix: `${name}:`, perSecond: 20 })] as const,
  );
  const more = (): Promise<unknown> =>
    Promise.all(writers.map(([, writer]) => writer.more(20, { timeoutMs: 30_000 })));
  const old = await cluster.settled();
  try {
    for (const [, writer] of writers) writer.start();
    await more();
    await cluster.failover();
    const master = await cluster.masterAfter(old);
    await eventually(() => master.command('SET', 'writable', '1'), { timeoutMs: 30_000 });
    await more();
  } finally {
    await Promise.all(writers.map(([, writer]) => writer.stop()));
  }
  return new Map(writers);
}

/** An `INCR` that was rejected may have run, but only once. */
function checkCounter(label: string, value: number, { acked, failed, pending }: Writer): void {
  expect.soft(value, `${label}: lost writes`).toBeGreaterThanOrEqual(acked);
  expect.soft(value, `${label}: repeated writes`).toBeLessThanOrEqual(acked + failed + pending);
}

/** Each message is its writer's key, which ends in the writer's value. */
async function checkMessages(label: string, messages: readonly string[], writer: Writer): Promise<void> {
  const read = (key: string): string | null => (messages.includes(key) ? key.slice(label.length + 1) : null);
  const countLost = async (): Promise<number> =>
    (await writer.check((keys) => Promise.resolve(keys.map(read)))).lost;
  // The last messages may still be in flight. A timeout fails the next assertion.
  await eventually(async () => (await countLost()) === 0).catch(ignore);
  expect.soft(await countLost(), `${label}: lost messages`).toBe(0);
  expect.soft(messages.length - new Set(messages).size, `${label}: repeated messages`).toBe(0);
}

/** One assertion for all writers, so that a rejection in one cannot hide a missing reply in another. */
async function expectNoErrors(writers: ReadonlyMap<string, Writer>): Promise<void> {
  const total = { lost: 0, hung: 0, failed: 0, errors: [] as string[] };
  for (const [name, writer] of writers) {
    const { hung, failed, errors } = await writer.check((keys) => Promise.resolve(keys));
    total.hung += hung;
    total.failed += failed;
    total.errors.push(...errors.map((error) => `${name}: ${error}`));
  }
  expectLossless(total);
}

/** Records why any resolver of this process moves its clients. */
function recordSwitches(): Disposable & { readonly reasons: ReadonlySet<string> } {
  const reasons = new Set<string>();
  const record = (event: unknown): void => void reasons.add((event as { reason: string }).reason);
  subscribe('switchmaster:switch', record);
  return { reasons, [Symbol.dispose]: () => void unsubscribe('switchmaster:switch', record) };
}

async function failOver(options: ClusterOptions): Promise<void> {
  await using cluster = await startCluster({ downAfterMs: 30_000, ...options });
  const { name, sentinels } = cluster;
  await using resolver = createResolver({ name, sentinels });
  // With another setting, this one shares no state with the publishers' resolver, as in another process.
  await using ofSubscribers = createResolver({ name, sentinels, roleIntervalMs: 999 });
  const keyv = createStore({ resolver: { name, sentinels }, throwOnErrors: true });
  const opened: Client[] = [];
  const operations: Operations = {
    'store set': (key, value) => keyv.set(key, value),
    'store get': (key) => keyv.get(key),
    'store delete': (key) => keyv.delete(key),
  };
  const checks: Record<string, (name: string, writer: Writer) => Promise<void>> = {};
  try {
    await (keyv.store as SwitchmasterStore).ready();
    for (const [label, connect] of Object.entries(clients)) {
      const [client, subscriber] = [await connect(resolver, cluster), await connect(ofSubscribers, cluster)];
      opened.push(client, subscriber);
      const messages: string[] = [];
      await subscriber.subscribe?.(label, (message) => messages.push(message));
      operations[`${label} INCR`] = () => client.command('INCR', label);
      operations[`${label} GET`] = () => client.command('GET', label);
      operations[`${label} PUBLISH`] = (key) => client.command('PUBLISH', label, key);
      checks[`${label} INCR`] = async (operation, writer) =>
        checkCounter(operation, Number(await (await cluster.master()).command('GET', label)), writer);
      checks[`${label} PUBLISH`] = (operation, writer) => checkMessages(operation, messages, writer);
    }

    using switches = recordSwitches();
    const writers = await runInFailover(cluster, operations);
    for (const [operation, writer] of writers) await checks[operation]?.(operation, writer);
    await expectNoErrors(writers);
    expect([...switches.reasons]).toEqual(['announcement']);
  } finally {
    await Promise.all([keyv.disconnect(), ...opened.map((client) => Promise.resolve(client.destroy()))]);
  }
}

const timeout = 180_000;

/** After a stall, the store can time out. That also rejects an operation, which fails the attempt. */
const cacheWarning = /^The cache is unavailable/;

test('by default, a planned failover fails no command and drops no message', { timeout }, () => {
  allowWarning(cacheWarning);
  return expect(retryIfRejected(() => failOver({}))).resolves.toBeUndefined();
});

// The only replica is the old master, which the sentinels demote after about ten seconds.
test.skipIf(isShortRun)('the same holds if the new master waits for a replica', { timeout }, () => {
  allowWarning(cacheWarning, waitingWarning);
  return expect(
    retryIfRejected(() => failOver({ replicas: 1, nodeConfig: { 'min-replicas-to-write': '1' } })),
  ).resolves.toBeUndefined();
});
