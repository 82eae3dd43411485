import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import { connectionOf, type Connection } from './client.ts';

/** The store queues and resends commands itself, so the client must do neither. */
const nodeRedisOptions = { disableOfflineQueue: true };
const ioredisOptions = { enableOfflineQueue: false, autoResendUnfulfilledCommands: false };

const notInstalled = /Cannot find (?:package|module) ['"](?:@switchmaster\/)?(?:node-|io)?redis['"]/;

/**
 * Creates a client for a store that was given none. node-redis is preferred, because it uses about half the CPU per
 * command. ioredis is the fallback.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if neither is installed, or can be loaded.
 */
export async function createDefaultClient(resolver: Resolver): Promise<Connection> {
  const reasons: unknown[] = [];
  // Bundlers tolerate a missing package only if its import is inside a `try` block.
  try {
    const { createClient } = await import('@switchmaster/node-redis');
    return connectionOf(createClient(resolver, nodeRedisOptions));
  } catch (error) {
    reasons.push(error);
  }
  try {
    const { createRedis } = await import('@switchmaster/ioredis');
    return connectionOf(createRedis(resolver, ioredisOptions));
  } catch (error) {
    reasons.push(error);
  }
  const failures = reasons.map(describe).filter((reason) => !notInstalled.test(reason));
  const message =
    failures.length > 0
      ? `createStore() could not load its Redis client library. Fix this error, or set the \`client\` option: ${failures.join('; ')}`
      : 'createStore() found no Redis client library. Run `npm install @switchmaster/node-redis redis` or ' +
        '`npm install @switchmaster/ioredis ioredis`, or set the `client` option.';
  throw new SwitchmasterError('INVALID_OPTION', message, { cause: new AggregateError(reasons) });
}

/** Includes the cause, in which `createRedis()` has the reason why ioredis did not load. */
function describe(error: unknown): string {
  const cause = error instanceof Error ? error.cause : undefined;
  return cause instanceof Error ? `${String(error)} (${cause.message})` : String(error);
}
