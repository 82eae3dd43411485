// The warning for a resolver option among a client's options. It is no error, because released programs pass such options.

import { isDeepStrictEqual } from 'node:util';
import { resolverOrigins } from '../cross-copy.ts';
import { isResolver, type Resolver } from '../resolver/resolver.ts';
import { parseResolverOptions } from '../options/deployment.ts';
import { resolverNames, setOnlyNames } from '../options/names.ts';
import type { Deployment } from '../options/types.ts';
import { warnIgnoredOnce } from '../options/warnings.ts';
import { isSentinelSet } from '../sentinels/types.ts';

/** A place where a user may write resolver options, although they are not applied there. */
export interface Placement {
  /** The names that have an effect in this place, as options of the library or of the adapter. */
  readonly applied?: readonly string[];
  /** The sentence that says where an option belongs. The default depends on how the resolver was created. */
  readonly fix?: (name: string) => string;
}

/** The names of the resolver options that are set in `options`. */
export function resolverNamesIn(options: object | null | undefined): string[] {
  return resolverNames.filter((name) => isSet(fieldsOf(options)[name]));
}

/** Warns of each resolver option in `options` that is not applied, unless the resolver of `source` has the same value. */
export function warnOfResolverOptions(
  options: object | null | undefined,
  source: Resolver | Deployment,
  { applied = [], fix = (name) => fixFor(source, name) }: Placement = {},
): void {
  const names = resolverNamesIn(options).filter((name) => !applied.includes(name));
  if (names.length === 0) return;
  const values = valuesOf(source);
  for (const name of names.filter((one) => !isInEffect(fieldsOf(options)[one], values[one])))
    warnIgnoredOnce(
      `\`${name}\` is ignored among the client's options, because it is an option of the resolver. ${name === 'commandTimeoutMs' ? timeoutFix : fix(name)}`,
    );
}

/** Moved to the resolver, a value that is meant for commands would delay the detection of a dead connection. */
const timeoutFix =
  "To limit how long a command waits, set ioredis' `commandTimeout`, node-redis' `commandOptions.timeout` or GLIDE's `requestTimeout`.";

function fixFor(source: Resolver | Deployment, name: string): string {
  if (['url', 'sentinels', 'nodes'].includes(name)) return 'Remove it: the resolver supplies the address.';
  if (isSentinelSet(valuesOf(source)['sentinels']) && setOnlyNames.some((one) => one === name))
    return 'Move it to createSentinelSet().';
  if (isResolver(source)) return `Move it to ${resolverOrigins.get(source)?.place ?? 'createResolver()'}.`;
  return typeof source === 'string'
    ? `Move it to the first argument, and write { url, ${name} } there instead of the URL.`
    : "Move it to the first argument, which has the resolver's options.";
}

type Fields = Readonly<Record<string, unknown>>;

/** The options of a resolver. Of a custom resolver, or one from an older copy, only the public fields are known. */
function valuesOf(source: Resolver | Deployment): Fields {
  if (!isResolver(source)) return withDefaults(source);
  const origin = resolverOrigins.get(source);
  return origin ? withDefaults(origin.options as Deployment) : { name: source.name, prefer: source.prefer };
}

function withDefaults(deployment: Deployment): Fields {
  const given = typeof deployment === 'string' ? { url: deployment } : deployment;
  const set = Object.entries(given).filter(([, value]) => isSet(value));
  try {
    const { source, settings, node: _, ...parsed } = parseResolverOptions(deployment);
    return { ...source, ...settings, ...parsed, guard: false, ...Object.fromEntries(set) };
  } catch {
    // Whoever creates the resolver reports invalid options.
    return Object.fromEntries(set);
  }
}

/** A group of options, such as `node`, may have further fields in the resolver. */
function isInEffect(value: unknown, inResolver: unknown = {}): boolean {
  if (!isGroup(value) || !isGroup(inResolver)) return isDeepStrictEqual(value, inResolver);
  return Object.entries(value).every(([key, one]) => !isSet(one) || isDeepStrictEqual(one, inResolver[key]));
}

function isGroup(value: unknown): value is Fields {
  return Object.prototype.toString.call(value) === '[object Object]';
}

function isSet(value: unknown): boolean {
  return (value ?? '') !== '';
}

function fieldsOf(options: object | null | undefined): Fields {
  return (options ?? {}) as Fields;
}
