import type { ParityHarness, OptionSet } from '@switchmaster/testing/parity';
import type * as redis from 'redis';
import { libraries } from './harness.ts';
import { creators, extensions, type Create, type Sentinel } from './sentinels.ts';

type Write = (sentinel: Sentinel, key: string, value: string) => Promise<unknown>;

interface Options extends Partial<redis.RedisSentinelOptions> {
  /** The API through which the application writes. Default: `set()`. */
  readonly write?: Write;
  /** Runs after `connect()`. It returns the object that the application then uses, if that is another one. */
  readonly setUp?: (sentinel: Sentinel) => Promise<Sentinel | void>;
}

/**
 * Options that applications set, one at a time. node-redis needs 40 ms of CPU time for each connection whose options differ from
 * the previous one's, so a run with more sets would only measure that.
 */
export const optionSets: readonly OptionSet<Options>[] = [
  { title: 'defaults', options: {} },
  { title: 'maxCommandRediscovers: 2', options: { maxCommandRediscovers: 2 } },
  {
    title: 'reconnectStrategy: false for nodes',
    options: { nodeClientOptions: { socket: { reconnectStrategy: false } } },
  },
  {
    title: 'reconnectStrategy gives up for nodes',
    options: {
      nodeClientOptions: { socket: { reconnectStrategy: (retries) => (retries > 3 ? false : 100) } },
    },
  },
  {
    title: 'reconnectStrategy: false for sentinels',
    options: { sentinelClientOptions: { socket: { reconnectStrategy: false } } },
  },
  { title: 'replicaPoolSize: 1', options: { replicaPoolSize: 1 } },
  { title: 'disableOfflineQueue', options: { nodeClientOptions: { disableOfflineQueue: true } } },
];

/** Each part of the sentinel API, used to write. */
const apiSets: readonly OptionSet<Options>[] = [
  {
    title: 'use()',
    options: { write: sometimes((sentinel, key, value) => sentinel.use((lease) => lease.set(key, value))) },
  },
  {
    title: 'acquire()',
    options: {
      write: sometimes(async (sentinel, key, value) => {
        const lease = await sentinel.acquire();
        await lease.set(key, value).finally(() => void lease.release());
      }),
    },
  },
  {
    title: 'duplicate()',
    options: {
      setUp: async (sentinel) => {
        const duplicate = sentinel.duplicate().on('error', () => {});
        await Promise.all([duplicate.connect(), sentinel.close()]);
        return duplicate as Sentinel;
      },
    },
  },
  {
    title: 'withTypeMapping()',
    options: { write: (sentinel, key, value) => sentinel.withTypeMapping({}).set(key, value) },
  },
  {
    title: 'pub/sub',
    options: {
      setUp: (sentinel) => sentinel.subscribe('news', () => {}),
      write: (sentinel, key, value) => sentinel.multi().set(key, value).publish('news', key).exec(),
    },
  },
  {
    title: 'client-side caching',
    options: {
      RESP: 3,
      clientSideCache: { ttl: 0 },
      write: (sentinel, key, value) => Promise.all([sentinel.get(key), sentinel.set(key, value)]),
    },
  },
  {
    title: 'modules',
    options: { ...extensions, write: (sentinel, key, value) => sentinel.mine.put(key, value) },
  },
  { title: 'scripts', options: { ...extensions, write: (sentinel, key, value) => sentinel.put(key, value) } },
  {
    title: 'scanIterator()',
    options: {
      // node-redis adds a listener for each pending scan.
      setUp: async (sentinel) => void sentinel.setMaxListeners(0),
      write: async (sentinel, key, value) => {
        const pages = sentinel.scanIterator();
        await Promise.all([pages.next(), pages.return(), sentinel.set(key, value)]);
      },
    },
  },
];

/** The sentinel object of version 5 has no `duplicate()` and no `scanIterator()`. */
export function apiSetsFor(harnessName: string): readonly OptionSet<Options>[] {
  const missing = harnessName.startsWith('node-redis 5') ? ['duplicate()', 'scanIterator()'] : [];
  return apiSets.filter(({ title }) => !missing.includes(title));
}

function clientsOf(create: Create): ParityHarness<Options>['plain'] {
  return ({ name, sentinels }, { write = set, setUp, ...options }) => {
    let sentinel = create({ ...options, name, sentinelRootNodes: [...sentinels] }).on('error', () => {});
    return {
      start: async () => {
        await sentinel.connect();
        sentinel = (await setUp?.(sentinel)) ?? sentinel;
      },
      set: (key, value) => write(sentinel, key, value),
      close: () => sentinel.close(),
      destroy: () => void sentinel.destroy().catch(() => {}),
    };
  };
}

/** For every tenth write and the last one. Plain node-redis builds a class for each lease, which takes 30 ms. */
function sometimes(write: Write): Write {
  return (sentinel, key, value) => (/[1-9]$/.test(key) ? set : write)(sentinel, key, value);
}

function set(sentinel: Sentinel, key: string, value: string): Promise<unknown> {
  return sentinel.set(key, value);
}

/** The plain sentinel object against the imported one and the one of the preload hook, for each version. */
export const harnesses: readonly ParityHarness<Options>[] = libraries.flatMap(([version, library]) => {
  const { plain, ...ours } = creators(library);
  return Object.entries(ours).map(([kind, create]) => ({
    name: `${version}, ${kind}`,
    plain: clientsOf(plain),
    subject: clientsOf(create),
  }));
});
