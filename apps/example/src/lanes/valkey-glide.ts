import type { Resolver } from '@switchmaster/core';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { Logger } from '@valkey/valkey-glide';
import type { WriteClient } from './lane.ts';

/** A Valkey GLIDE client that follows the master. */
export async function openGlide(resolver: Resolver): Promise<WriteClient> {
  // GLIDE logs every lost connection.
  Logger.init('off');
  // GLIDE's default request timeout of 250 ms is too short for a busy machine.
  // A failover that needs a second election may take longer than the default `masterTimeoutMs` of 10 s.
  const client = createGlideClient(resolver, { requestTimeout: 5000, masterTimeoutMs: 30_000 });
  return {
    set: (key, value) => client.set(key, value),
    close: () => client.close(),
  };
}
