import type { ParityHarness, OptionSet } from '@switchmaster/testing/parity';
import { Redis, type RedisOptions } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import type { RedisClass } from '../src/internals.ts';
import { patchClass } from '../src/register/patch-class.ts';

type Library = typeof Redis;

/** What applications set, each on its own. */
export const optionSets: readonly OptionSet<RedisOptions>[] = [
  { title: 'defaults', options: {} },
  {
    title: 'maxRetriesPerRequest: 1',
    options: { maxRetriesPerRequest: 1 },
    differs: {
      'no master':
        'traffic is held while the sentinels try a failover, so that commands with few tries survive a crash',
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
        'ioredis 5 and iovalkey would end for good in a crash as well; ours go on, as ioredis 6 does',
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

/** The same options with and without the flag. */
function byFlag(name: string, library: Library): ParityHarness<RedisOptions> {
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
  ioredis6: byFlag('ioredis 6 with the flag', Redis),
  ioredis5: byFlag('ioredis 5 with the flag', Redis5 as unknown as Library),
  iovalkey: byFlag('iovalkey with the flag', Valkey as unknown as Library),
};
