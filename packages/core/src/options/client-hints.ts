// The advice for a misplaced client option. A library ignores the options of the others, so the advice must use its names.

import type { Hint } from '../validate.ts';

const libraries = ['ioredis', 'node-redis', 'GLIDE'] as const;
export type ClientLibrary = (typeof libraries)[number];

/** The function of each adapter that creates a client. */
export const clientFactoryNames: Readonly<Record<ClientLibrary, string>> = {
  ioredis: 'createRedis',
  'node-redis': 'createClient',
  GLIDE: 'createGlideClient',
};

/** The options among `clientOptionNames` that each library or its adapter applies. The adapters ignore `noDelay`. */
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

/** Options with the same purpose, as they are written in an object. Their values may differ. */
const equivalents: readonly Partial<Record<ClientLibrary, string>>[] = [
  { ioredis: 'db', 'node-redis': 'database', GLIDE: 'databaseId' },
  { ioredis: 'connectionName', 'node-redis': 'name', GLIDE: 'clientName' },
  { ioredis: 'commandTimeout', 'node-redis': 'commandOptions: { timeout }', GLIDE: 'requestTimeout' },
  { ioredis: 'connectTimeout', 'node-redis': 'socket: { connectTimeout }', GLIDE: 'masterTimeoutMs' },
  { ioredis: 'retryStrategy', 'node-redis': 'socket: { reconnectStrategy }' },
  { ioredis: 'enableOfflineQueue', 'node-redis': 'disableOfflineQueue' },
  { ioredis: 'autoResendUnfulfilledCommands', 'node-redis': 'repeat', GLIDE: 'repeat' },
  { ioredis: 'protocol', 'node-redis': 'RESP', GLIDE: 'protocol' },
  { ioredis: 'readReplicas', 'node-redis': 'readReplicas', GLIDE: 'readFrom' },
];

/** How an option differs from its equivalents, where copying the value would silently have another effect. */
const differences: Readonly<Record<string, string>> = {
  'ioredis enableOfflineQueue': 'with the opposite value',
  'node-redis disableOfflineQueue': 'with the opposite value',
  'node-redis commandOptions: { timeout }': 'which does not limit a command that has been sent',
  'GLIDE protocol': 'which takes a `ProtocolVersion`',
  'GLIDE requestTimeout': 'but `masterTimeoutMs` limits the wait for a master',
};

/** Earlier versions ignore these options. */
const minVersions: Readonly<Record<string, string>> = {
  'ioredis protocol': '6',
  'node-redis keyPrefix': '6.1',
};

/**
 * Returns a function that gives the hint for one of `clientOptionNames`. `place` shows where the options of `library`
 * go. `exceptions` has the hints for those that have no effect there.
 */
export function clientHints(
  library: ClientLibrary,
  place: (keys: string) => string,
  exceptions?: ReadonlyMap<string, string>,
): (key: string) => Hint {
  return (key) => {
    const name = nameIn(library, key);
    if (name === undefined)
      return `the ${library} adapter uses no such option; check the documentation for an alternative`;
    const exception = exceptions?.get(name);
    if (exception !== undefined) return exception;
    const version = minVersions[`${library} ${name}`];
    const fix = version ? `${place(name)} (requires ${library} ${version} or later)` : place(name);
    if (name !== key) return `${describeEquivalent(library, name)}; ${fix}`;
    // Options that share a function are listed in one example.
    return version ? fix : place;
  };
}

function describeEquivalent(library: ClientLibrary, name: string): string {
  const difference = differences[`${library} ${name}`];
  return `with ${library}, the closest option is \`${name}\`${difference ? `, ${difference}` : ''}`;
}

function nameIn(library: ClientLibrary, key: string): string | undefined {
  if (supported[library].includes(key)) return key;
  return equivalents.find((names) => Object.values(names).includes(key))?.[library];
}

/** The first of `candidates` that supports the most of `keys`, for a function that does not know the user's library. */
export function likelyLibrary(
  keys: readonly string[],
  candidates: readonly ClientLibrary[] = libraries,
): ClientLibrary {
  const count = (library: ClientLibrary): number =>
    keys.filter((key) => supported[library].includes(key)).length;
  return candidates.reduce((best, library) => (count(library) > count(best) ? library : best));
}
