import type { ParityHarness, OptionSet } from '@switchmaster/testing/parity';
import { Redis, type RedisOptions } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import type { RedisClass } from '../src/internals.ts';
import { patchClass } from '../src/register/patch-class.ts';

type Library = typeof Redis;

/** Options that applications commonly set, one at a time. */
export const optionSets: readonly OptionSet<RedisOptions>[] = [
  { title: 'defaults', options: {} },
  {
    title: 'maxRetriesPerRequest: 1',
    options: { maxRetriesPerRequest: 1 },
    differs: {
      'no master':
        'traffic is held while the sentinels attempt a failover, so that commands with few retries survive a crash',
    },
  },
  { title: 'maxRetriesPerRequest: null', options: { maxRetriesPerRequest: null } },
  { title: 'retryStrategy gives up', options: { retryStrategy: () => null } },
  { title: 'retryStrategy waits 100 ms', options: { retryStrategy: () => 100 } },
  {
    title: 'sentinelRetryStrategy gives up',
    options: { sentinelRetryStrategy: () => null },
    differs: {
      'no master':
        'ioredis 5 and iovalkey would also end permanently after a crash; patched clients keep retrying, like ioredis 6',
    },
  },
  { title: 'lazyConnect', options: { lazyConnect: true } },
  { title: 'enableOfflineQueue: false', options: { enableOfflineQueue: false } },
  { title: 'enableReadyCheck: false', options: { enableReadyCheck: false } },
  { title: 'commandTimeout: 1500', options: { commandTimeout: 1500 } },
  { title: 'connectTimeout: 500', options: { connectTimeout: 500 } },
  { title: 'autoResendUnfulfilledCommands: false', options: { autoResendUnfulfilledCommands: false } },
  { title: 'keepAlive and noDelay', options: { keepAlive: 1000, noDelay: false } },
  { title: 'enableAutoPipelining', options: { enableAutoPipelining: true } },
];

/** Compares the same options with and without the preload hook. */
function withPreloadHook(name: string, library: Library): ParityHarness<RedisOptions> {
  const Registered = class extends library {};
  patchClass(Registered as unknown as RedisClass, name, () => {});
  const make =
    (Client: Library): ParityHarness<RedisOptions>['plain'] =>
    (deployment, options) => {
      const { name: master, sentinels } = deployment;
      const redis = new Client({ ...options, name: master, sentinels: [...sentinels] } as object);
      redis.on('error', () => {});
      return {
        start: () => (options.lazyConnect ? redis.connect() : redis.ping()),
        set: (key, value) => redis.set(key, value),
        close: () => redis.quit(),
        destroy: () => redis.disconnect(),
      };
    };
  return { name, plain: make(library), subject: make(Registered) };
}

export const harnesses: Readonly<Record<string, ParityHarness<RedisOptions>>> = {
  ioredis6: withPreloadHook('ioredis 6 with the preload hook', Redis),
  ioredis5: withPreloadHook('ioredis 5 with the preload hook', Redis5 as unknown as Library),
  iovalkey: withPreloadHook('iovalkey with the preload hook', Valkey as unknown as Library),
};
