import { setTimeout as sleep } from 'node:timers/promises';
import type { RedisClientType } from 'redis';

const recheckMs = 10;

export async function untilReconnected(client: RedisClientType): Promise<void> {
  while (client.isOpen && !client.isReady) await sleep(recheckMs);
}

/**
 * Closes the client after its pending commands have finished. `client.close()` is avoided, because in node-redis 5 it
 * cannot be interrupted by `destroy()`.
 */
export async function close(client: RedisClientType): Promise<void> {
  // The reply to PING arrives after those of all earlier commands.
  while (client.isReady && !(await tryPing(client))) await sleep(recheckMs);
  destroy(client);
}

export function destroy(client: RedisClientType): void {
  if (client.isOpen) client.destroy();
}

/** Resolves with `false` if the client has reached `commandsQueueMaxLength`. That error has no class or code. */
async function tryPing(client: RedisClientType): Promise<boolean> {
  try {
    await client.ping();
    return true;
  } catch (error) {
    if (error instanceof Error && error.message === 'The queue is full') return false;
    throw error;
  }
}
