import { Redis, type RedisOptions } from 'ioredis';
import type { WriteClient } from './lane.ts';

/** Baseline: ioredis with its built-in Sentinel support, configured as in its README. */
export async function openIoredisSentinel(
  name: string,
  sentinels: NonNullable<RedisOptions['sentinels']>,
): Promise<WriteClient> {
  const redis = new Redis({ name, sentinels });
  redis.on('error', () => {});
  return {
    set: (key, value) => redis.set(key, value),
    close: () => redis.disconnect(),
  };
}
