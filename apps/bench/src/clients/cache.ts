import type { JournalOptions } from '@switchmaster/cache-manager';
import { until } from '@switchmaster/testing';
import type { Keyv } from 'keyv';
import { sentinelOptions } from './node-redis.ts';
import type { Client, ClientSpec, Deployment } from './types.ts';

const namespace = 'bench';

/** The switchmaster cache store. */
export const cache: ClientSpec['connect'] = (deployment) => connectStore(deployment);

/** Each write sets an entry and then deletes it, as cache invalidation does. The entry must not reappear. */
export const cacheDeletes: ClientSpec['connect'] = async (deployment) => {
  // A journal of this size is full within a few episodes of a chaos run.
  const store = await connectStore(deployment, { maxKeys: 1000 });
  return {
    ...store,
    fillJournal: () => fillJournal(store),
    set: async (key, value) => {
      await store.set(key, value);
      await store.remove?.(key);
    },
    // The write survived if its entry is gone.
    readBack: async (keys) => {
      const entries = await Promise.all(keys.map((key) => store.get(key)));
      return entries.map((entry, i) =>
        entry === undefined ? (/\d+$/.exec(keys[i] ?? '')?.[0] ?? null) : null,
      );
    },
  };
};

/** `@keyv/redis`, connected to a fixed address. */
export const plainCache: ClientSpec['connect'] = async ({ address: { host, port } }) => {
  const { createKeyv } = await import('@keyv/redis');
  return await connected(createKeyv({ socket: { host, port } }, { namespace }));
};

/** `@keyv/redis` with node-redis' built-in Sentinel support. */
export const sentinelCache: ClientSpec['connect'] = async (deployment) => {
  const { createKeyv, createSentinel } = await import('@keyv/redis');
  const client = createSentinel(sentinelOptions(deployment) as Parameters<typeof createSentinel>[0]);
  client.on('error', () => {});
  const store = createKeyv(client, { namespace });
  // A graceful disconnect would wait for a hung master.
  return { ...(await connected(store)), close: () => client.destroy() };
};

async function connectStore(
  { name, sentinels, access }: Deployment,
  journal?: JournalOptions,
): Promise<Client> {
  const [{ createResolver }, { createStore }] = await Promise.all([
    import('@switchmaster/core'),
    import('@switchmaster/cache-manager'),
  ]);
  const resolver = createResolver({ name, sentinels, ...access });
  return await connected(createStore({ resolver, namespace, journal }), () => resolver.close());
}

/**
 * The journal keeps recent values in two halves of 8 MiB, counted at two bytes per character. Each of these values needs
 * a half of its own, so only the last two remain, whatever was written before.
 */
async function fillJournal(store: Client): Promise<void> {
  const value = 'x'.repeat(2 * 2 ** 20);
  for (let i = 0; i < 3; i++) await until(() => store.set('filler', value), { timeoutMs: 30_000 });
  await store.remove?.('filler');
}

async function connected(store: Keyv, onClose?: () => unknown): Promise<Client> {
  store.on('error', () => {});
  // Our store reports a miss while it is still loading its client library or connecting.
  await until(async () => (await store.set('connected', true)) && (await store.get<boolean>('connected')));
  return {
    set: (key, value) => store.set(key, value),
    get: (key) => store.get(key),
    remove: (key) => store.delete(key),
    readBack: (keys) => Promise.all(keys.map(async (key) => (await store.get<string>(key)) ?? null)),
    close: async () => {
      await store.disconnect();
      await onClose?.();
    },
  };
}
