import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createResolver, type Resolver } from '@switchmaster/core';
import { createStore, type SwitchmasterStore } from '@switchmaster/cache-manager';
import { createRedis } from '@switchmaster/ioredis';
import { createClient, createSentinel } from '@switchmaster/node-redis';
import { createProxy } from '@switchmaster/proxy';
import { isShortRun } from '@switchmaster/test-support/test-level';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import {
  type Cluster,
  type ClusterOptions,
  eventually,
  retryOnStall,
  startCluster,
  Writer,
} from '@switchmaster/testing';
import { ofGlide, ofIoredis } from '@switchmaster/testing/differential';
import { createGlideClient } from '@switchmaster/valkey-glide';
import * as glide from '@valkey/valkey-glide';
import { Redis } from 'ioredis';
import { beforeEach, expect, test } from 'vitest';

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

/** Runs the operations through a planned failover, and returns the errors of those that have any. */
async function errorsInFailover(
  cluster: Cluster,
  operations: Operations,
): Promise<[string[], Record<string, Writer>]> {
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
  const errors = writers.map(async ([name, writer]) => {
    const stats = await writer.check((keys) => Promise.resolve(keys));
    return [...stats.errors, ...(stats.hung > 0 ? ['no reply'] : [])].map((error) => `${name}: ${error}`);
  });
  return [(await Promise.all(errors)).flat(), Object.fromEntries(writers)];
}

/** Records why any resolver of this process moves its clients. */
function recordSwitches(): Disposable & { readonly reasons: ReadonlySet<string> } {
  const reasons = new Set<string>();
  const record = (event: unknown): void => void reasons.add((event as { reason: string }).reason);
  subscribe('switchmaster:switch', record);
  return { reasons, [Symbol.dispose]: () => void unsubscribe('switchmaster:switch', record) };
}

// After a stall, the store can time out. That fails the attempt as an error, and the test is retried.
beforeEach(() => allowWarning(waitingWarning, /^The cache is unavailable/));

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
  const received: Record<string, string[]> = {};
  try {
    await (keyv.store as SwitchmasterStore).ready();
    for (const [label, connect] of Object.entries(clients)) {
      const [client, subscriber] = [await connect(resolver, cluster), await connect(ofSubscribers, cluster)];
      opened.push(client, subscriber);
      const messages: string[] = (received[`${label} PUBLISH`] = []);
      await subscriber.subscribe?.(label, (message) => messages.push(message));
      operations[`${label} INCR`] = () => client.command('INCR', label);
      operations[`${label} GET`] = () => client.command('GET', label);
      operations[`${label} PUBLISH`] = (key) => client.command('PUBLISH', label, key);
    }

    using switches = recordSwitches();
    const [errors, writers] = await errorsInFailover(cluster, operations);
    expect(errors).toEqual([]);
    expect([...switches.reasons]).toEqual(['announcement']);
    const master = await cluster.master();
    for (const label of Object.keys(clients))
      expect.soft(Number(await master.command('GET', label)), label).toBe(writers[`${label} INCR`]?.acked);
    for (const [label, messages] of Object.entries(received)) {
      await eventually(() => expect([label, new Set(messages).size]).toEqual([label, writers[label]?.acked]));
      expect([label, messages.length]).toEqual([label, new Set(messages).size]);
    }
  } finally {
    await Promise.all([keyv.disconnect(), ...opened.map((client) => Promise.resolve(client.destroy()))]);
  }
}

const timeout = 180_000;

test('by default, a planned failover fails no command and drops no message', { timeout }, () =>
  expect(retryOnStall(() => failOver({}))).resolves.toBeUndefined(),
);

// The only replica is the old master, which the sentinels demote after about ten seconds.
test.skipIf(isShortRun)('the same holds if the new master waits for a replica', { timeout }, () => {
  return expect(
    retryOnStall(() => failOver({ replicas: 1, nodeConfig: { 'min-replicas-to-write': '1' } })),
  ).resolves.toBeUndefined();
});
