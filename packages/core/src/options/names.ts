// The names of the resolver's options, and the error for any other name.

import { hasBrand, resolverBrand } from '../cross-copy.ts';
import { SwitchmasterError } from '../errors.ts';
import { knownKeys, unset, type Hint } from '../validate.ts';
import { clientHints, clientOptionNames, type ClientLibrary } from './refusals/client-hints.ts';
import { replacementFor } from './refusals/hints.ts';
import type { ResolverOptions } from './types.ts';

export const setOnlyNames = ['sentinel', 'pingIntervalMs', 'refreshIntervalMs', 'backoff'] as const;
const dialNames = ['mapAddress', 'connectTimeoutMs', 'commandTimeoutMs', 'credentialsTimeoutMs'] as const;
type SetName = 'sentinels' | (typeof dialNames | typeof setOnlyNames)[number];
export const setNames: readonly string[] = ['sentinels', ...dialNames, ...setOnlyNames];
const resolverOnlyNames = Object.keys({
  name: 0,
  node: 0,
  switchOn: 0,
  hold: 0,
  onMinority: 0,
  roleIntervalMs: 0,
  discoveryTimeoutMs: 0,
  guard: 0,
  prefer: 0,
  singleNode: 0,
  nodes: 0,
  url: 0,
} satisfies Record<Exclude<keyof ResolverOptions, SetName> | 'nodes' | 'url', 0>);
export const resolverNames: readonly string[] = [...setNames, ...resolverOnlyNames];

/** A function that takes resolver options, as its errors describe it. */
export interface Caller {
  /** Where the user wrote the options, such as `the first argument of createRedis()`. */
  readonly context: string;
  /** Where an option of a client goes. */
  readonly forClient?: string | ((key: string) => Hint);
  /** Where the function's own options go. */
  readonly hintFor?: (key: string) => Hint | undefined;
  /** The function's own options, if it takes them in the same object. */
  readonly ownNames?: readonly string[];
}

/**
 * Throws if resolver options have unknown keys, and says where each belongs. A package calls this before it creates
 * the resolver, so that the error names the function that the user called. Resolvers and URLs pass.
 */
export function checkDeploymentKeys(source: unknown, caller: Caller): void {
  const { context, hintFor, ownNames = [] } = caller;
  if (typeof source === 'string' || hasBrand(source, resolverBrand)) return;
  if (source === undefined)
    throw new SwitchmasterError('INVALID_OPTION', `${context} expects options or a URL, got ${unset}`);
  const { forClient = "use the client's options, under the name that its library documents" } = caller;
  knownKeys(source, context, [...resolverNames, ...ownNames], (key) => {
    if (!clientOptionNames.has(key)) return replacementFor(key) ?? hintFor?.(key);
    return hintFor?.(key) ?? (typeof forClient === 'string' ? forClient : forClient(key));
  });
}

/** {@link checkDeploymentKeys} for a function such as `createRedis(resolver, clientOptions)`. */
export function checkFirstArgument(
  source: unknown,
  functionName: string,
  library: ClientLibrary,
  exceptions?: ReadonlyMap<string, string>,
): void {
  const place: Hint = (keys) => `use the second argument: ${functionName}({ … }, { ${keys} })`;
  // Client libraries have more options than are listed here, so any other name may be one of theirs, or a typo.
  const forOthers = `client options go in the second argument; valid options: ${resolverNames.join(', ')}`;
  checkDeploymentKeys(source, {
    context: `the first argument of ${functionName}()`,
    forClient: clientHints(library, place, exceptions),
    hintFor: (key) => (clientOptionNames.has(key) ? undefined : forOthers),
  });
}
