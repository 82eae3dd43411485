import type { Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import type { WriteClient } from './lane.ts';

/** A standard ioredis client that follows the master. */
export async function openIoredis(resolver: Resolver): Promise<WriteClient> {
  const redis = createRedis(resolver);
  // The client reconnects automatically. Without a listener, ioredis logs every connection error.
  redis.on('error', () => {});
  return {
    set: (key, value) => redis.set(key, value),
    close: () => redis.disconnect(),
  };
}
