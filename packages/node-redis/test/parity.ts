import type { ParityHarness, OptionSet } from '@switchmaster/testing/parity';
import * as redis from 'redis';
import type { Library } from '../src/start.ts';
import { adopt, type SentinelModule } from '../src/register/adopt.ts';

type Options = Partial<redis.RedisSentinelOptions>;

/** What is used of what `createSentinel()` gives. */
interface Sentinel {
  on(event: 'error', listener: () => void): unknown;
  connect(): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  close(): Promise<unknown>;
  destroy(): Promise<void>;
}

/**
 * What applications set, each on its own. node-redis takes 40 ms of processor time for each connection whose options differ from those
 * of the one before, so that more sets at a time would measure that.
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

/** The same options with and without the flag. */
function byFlag(name: string, library: object): ParityHarness<Options> {
  const { RedisSentinel, ...others } = library as { RedisSentinel: SentinelModule['default'] };
  const { factory } = RedisSentinel;
  // The flag changes a class that stands for the library's, which other tests use as it is.
  const followed = { factory, create: (options: object) => followed.factory({})(options as never) };
  const module = { ...others, default: followed } as unknown as SentinelModule;
  adopt(
    module,
    () => library as Library,
    name,
    () => {},
  );
  return { name, plain: clientsOf(factory), subject: clientsOf(followed.factory) };
}

function clientsOf(factory: SentinelModule['default']['factory']): ParityHarness<Options>['plain'] {
  return (deployment, own) => {
    const options = { ...own, name: deployment.name, sentinelRootNodes: [...deployment.sentinels] };
    const sentinel = factory(options)(options) as unknown as Sentinel;
    sentinel.on('error', () => {});
    return {
      start: () => sentinel.connect(),
      set: (key, value) => sentinel.set(key, value),
      close: () => sentinel.close(),
      destroy: () => void sentinel.destroy().catch(() => {}),
    };
  };
}

export const harnesses: Readonly<Record<string, ParityHarness<Options>>> = {
  'node-redis6': byFlag('node-redis 6 with the flag', redis),
};
