import type { Resolver } from '@switchmaster/core';
import { createClient } from '@switchmaster/node-redis';
import type { WriteClient } from './lane.ts';

/** A standard node-redis client that follows the master. */
export async function openNodeRedis(resolver: Resolver): Promise<WriteClient> {
  // `connect()` waits for a master. On a busy machine, a failover may take longer than the default of 5 s.
  const socket = { connectTimeout: 30_000 };
  // `repeat` resends the commands that were in flight in a crash, as node-redis' built-in Sentinel client does.
  // Leave it out if your commands must not run twice.
  const client = createClient(resolver, { socket, repeat: true });
  await client.connect();
  return {
    set: (key, value) => client.set(key, value),
    close: () => client.destroy(),
  };
}
