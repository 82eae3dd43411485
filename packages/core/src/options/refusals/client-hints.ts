// The advice for a client option among the resolver's. It names only options that the client applies.

import type { Hint } from '../../validate.ts';

export type ClientLibrary = 'ioredis' | 'node-redis' | 'GLIDE';

/** The function of each adapter that creates a client. */
export const clientFactoryNames: Readonly<Record<ClientLibrary, string>> = {
  ioredis: 'createRedis',
  'node-redis': 'createClient',
  GLIDE: 'createGlideClient',
};

/** The common options that each library or its adapter applies. */
// prettier-ignore
const supported: Readonly<Record<ClientLibrary, readonly string[]>> = {
  ioredis: [
    'db', 'keyPrefix', 'role', 'preferredSlaves', 'connectionName', 'readOnly', 'lazyConnect', 'retryStrategy',
    'reconnectOnError', 'maxRetriesPerRequest', 'connectTimeout', 'commandTimeout', 'enableReadyCheck',
    'enableOfflineQueue', 'enableAutoPipelining', 'autoResendUnfulfilledCommands', 'keepAlive', 'autoResubscribe',
    'showFriendlyErrorStack', 'scripts', 'durable', 'readReplicas',
  ],
  'node-redis': [
    'database', 'keyPrefix', 'role', 'socket', 'commandOptions', 'RESP', 'disableOfflineQueue', 'pingInterval',
    'modules', 'scripts', 'durable', 'readReplicas', 'repeat',
  ],
  GLIDE: [
    'databaseId', 'clientName', 'lazyConnect', 'requestTimeout', 'readFrom', 'durable', 'readReplicas', 'repeat',
  ],
};

/** Users pass these to the resolver by mistake, because ioredis and node-redis take everything in one object. */
export const clientOptionNames: ReadonlySet<string> = new Set([
  ...Object.values(supported).flat(),
  'noDelay',
]);

const databaseNames = new Set(['db', 'database', 'databaseId']);

/**
 * Returns a function that gives the hint for one of `clientOptionNames`. `place` shows where the options of `library`
 * go. `exceptions` has the hints for those that have no effect there.
 */
export function clientHints(
  library: ClientLibrary,
  place: (keys: string) => string,
  exceptions?: ReadonlyMap<string, string>,
): (key: string) => Hint {
  const names = supported[library];
  return (key) => {
    const exception = exceptions?.get(key);
    if (exception !== undefined) return exception;
    if (names.includes(key)) return place;
    // A user who drops this option writes to database 0.
    if (databaseNames.has(key)) return place(names.filter((name) => databaseNames.has(name)).join());
    return `the ${library} adapter uses no such option; check the documentation for an alternative`;
  };
}
