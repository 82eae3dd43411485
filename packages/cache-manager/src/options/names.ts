import {
  checkDeploymentKeys,
  clientFactoryNames,
  clientHints,
  clientOptionNames,
  replacementFor,
  resolverNames,
  validate,
  type ClientLibrary,
} from '@switchmaster/core/internal';

/** The function that the user called. */
export type Caller = 'createStore' | 'createLegacyStore' | 'new SwitchmasterStore';

export const optionNames: readonly string[] = [
  'resolver',
  'client',
  'namespace',
  'keyPrefix',
  'keyPrefixSeparator',
  'throwOnErrors',
  'layout',
  'ttlMs',
  'readTimeoutMs',
  'writeTimeoutMs',
  'clearTimeoutMs',
  'breaker',
  'journal',
  'memory',
];

const onKeyv =
  'assign it to the Keyv, as the README of @switchmaster/cache-manager shows under "Serialization"';

/** Options of other stores that have another name or place here. */
const renamed = new Map([
  ['serialize', onKeyv],
  ['deserialize', onKeyv],
  ['ttl', 'use `ttlMs`'],
  ['namespaceSeparator', 'use `keyPrefixSeparator`'],
]);

const ownTimeouts = "for timeouts, use the store's `readTimeoutMs` and `writeTimeoutMs`";

/** The client options that do not apply to a store. */
const storeHints = new Map([
  ['role', 'remove it, because the store writes to the master'],
  ['commandTimeout', ownTimeouts],
  ['commandOptions', ownTimeouts],
  ['commandOptions: { timeout }', ownTimeouts],
]);

interface Options {
  readonly resolver?: unknown;
  readonly client?: unknown;
}

/** @throws SwitchmasterError `INVALID_OPTION` for unknown or misplaced options, with the place where each belongs. */
export function checkOptionNames(options: Options, caller: Caller): void {
  if (typeof options === 'string') {
    const fix = `a string. To connect to a URL, write \`${caller}({ resolver: url })\``;
    throw validate.invalid('options', 'an object', fix);
  }
  const forStore = (keys: string): string => `use ${caller}({ resolver, ${keys} })`;
  const forResolver = (keys: string): string => `use ${caller}({ resolver: { ${keys} } })`;
  const forClient = hintsForClient(libraryOf(options ?? {}), caller);
  validate.knownKeys(options, `${caller}()`, optionNames, (key) => {
    if (resolverNames.includes(key)) return forResolver;
    if (clientOptionNames.has(key)) return forClient(key);
    const replacement = replacementFor(key);
    return replacement === undefined ? renamed.get(key) : `in \`resolver\`, ${replacement}`;
  });
  checkDeploymentKeys(options.resolver ?? {}, {
    context: `\`resolver\` of ${caller}()`,
    forClient,
    hintFor: (key) => (optionNames.includes(key) ? forStore : undefined),
  });
}

function hintsForClient(library: ClientLibrary, caller: Caller): (key: string) => validate.Hint {
  const factory = clientFactoryNames[library];
  return clientHints(
    library,
    (keys) => `pass a client, as in ${caller}({ resolver, client: ${factory}(resolver, { ${keys} }) })`,
    storeHints,
  );
}

/** The options are not validated yet. Without a client, the hints show ioredis. */
function libraryOf({ client }: Options): ClientLibrary {
  return !client || 'call' in Object(client) ? 'ioredis' : 'node-redis';
}
