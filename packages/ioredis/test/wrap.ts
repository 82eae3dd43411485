import type { ConformanceClient } from '@switchmaster/testing/conformance';
import type { Redis } from 'ioredis';

/** Adapts an ioredis client to the conformance suite. */
export function wrap(redis: Redis): ConformanceClient {
  redis.on('error', () => {});
  return {
    command: (name = '', ...args) => redis.call(name, ...args),
    pipeline: async (commands) => values(await redis.pipeline(commands.map(toBatchCommand)).exec()),
    multi: async (commands) => values(await redis.multi(commands.map(toBatchCommand)).exec()),
    subscribe: async (channel, onMessage) => {
      redis.on('message', (_, message) => onMessage(message));
      await redis.subscribe(channel);
    },
    duplicate: async () => wrap(redis.duplicate()),
    isEnded: () => redis.status === 'end',
    close: async () => void (await redis.quit()),
    destroy: () => redis.disconnect(),
  };
}

/** In a batch, ioredis expects its lowercase method names. */
function toBatchCommand([name = '', ...args]: readonly string[]): string[] {
  return [name.toLowerCase(), ...args];
}

function values(results: [error: Error | null, result: unknown][] | null): unknown[] {
  return (results ?? []).map(([error, result]) => {
    if (error) throw error;
    return result;
  });
}
