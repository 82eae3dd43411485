import {
  checkDeploymentKeys,
  clientOptionNames,
  replacementFor,
  resolverNames,
  validate,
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

/** @throws SwitchmasterError `INVALID_OPTION` for unknown or misplaced options, with the place where each belongs. */
export function checkOptionNames(options: { readonly resolver?: unknown }, caller: Caller): void {
  if (typeof options === 'string') {
    const fix = `a string. To connect to a URL, write \`${caller}({ resolver: url })\``;
    throw validate.invalid('options', 'an object', fix);
  }
  const forStore = (keys: string): string => `use ${caller}({ resolver, ${keys} })`;
  const forResolver = (keys: string): string => `use ${caller}({ resolver: { ${keys} } })`;
  const forClient = (keys: string): string =>
    `pass a client, as in ${caller}({ resolver, client: createRedis(resolver, { ${keys} }) })`;
  validate.knownKeys(options, `${caller}()`, optionNames, (key) => {
    if (resolverNames.includes(key)) return forResolver;
    if (clientOptionNames.has(key)) return forClient;
    const replacement = replacementFor(key);
    return replacement === undefined ? renamed.get(key) : `in \`resolver\`, ${replacement}`;
  });
  checkDeploymentKeys(options.resolver ?? {}, {
    context: `\`resolver\` of ${caller}()`,
    forClient,
    hintFor: (key) => (optionNames.includes(key) ? forStore : undefined),
  });
}
