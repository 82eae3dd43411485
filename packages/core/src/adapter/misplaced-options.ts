// The error or warning for a resolver option among a client's options.

import { isDeepStrictEqual } from 'node:util';
import { resolverOrigins } from '../cross-copy.ts';
import { SwitchmasterError } from '../errors.ts';
import { isResolver } from '../resolver/internals.ts';
import type { Resolver } from '../resolver/resolver.ts';
import { urlAsksForMore } from '../options/applied-settings.ts';
import { resolverNames, setOnlyNames } from '../options/names.ts';
import type { Deployment } from '../options/types.ts';
import { warnIgnoredOnce } from '../options/warnings.ts';
import { isSentinelSet } from '../sentinels/types.ts';
import {
  fieldsOf,
  isSet,
  setFields,
  unappliedServerOptions,
  valuesInEffect,
  type Fields,
} from './values-in-effect.ts';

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

/**
 * Checks each resolver option in `options` that is not applied, unless the resolver of `source` has the same value. Warns
 * if ignoring it can do no harm.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for any other.
 */
export function checkMisplacedOptions(
  options: object | null | undefined,
  source: Resolver | Deployment,
  { applied = [], fix = (name) => fixFor(source, name) }: Placement = {},
): void {
  const names = resolverNamesIn(options).filter((name) => !applied.includes(name));
  if (names.length === 0) return;
  const given = fieldsOf(options);
  const values = withClientValues(valuesInEffect(source), given);
  const ignored = names.filter((name) => !isInEffect(given[name], values[name]));
  const describe = (name: string, outcome: string): string =>
    `\`${name}\` ${outcome} among the client's options, because it is an option of the resolver. ${name === 'commandTimeoutMs' ? timeoutFix : fix(name)}`;
  const refused = ignored.filter((name) => asksForProtection[name]?.(given[name], values));
  if (refused.length > 0)
    throw new SwitchmasterError(
      'INVALID_OPTION',
      refused.map((name) => describe(name, 'cannot be applied')).join(' '),
    );
  for (const name of ignored) warnIgnoredOnce(describe(name, 'is ignored'));
}

/**
 * The values that ask for TLS, credentials, a database, a route or a protection against lost writes. An application may use
 * the same names for other values, and pass its whole configuration to a client.
 */
const asksForProtection: Readonly<Record<string, (value: unknown, values: Fields) => boolean>> = {
  node: (value, values) => unappliedServerOptions(value, values, 'node').length > 0,
  sentinel: (value, values) => unappliedServerOptions(value, values, 'sentinel').length > 0,
  url: isStricterUrl,
  sentinels: isStricterUrl,
  nodes: isStricterUrl,
  mapAddress: (value) => typeof value === 'function' || isGroup(value),
  prefer: (value) => typeof value === 'function',
  guard: (value) => value === true || isGroup(value),
  hold: isGroup,
  switchOn: (value) => value === 'announcement',
  onMinority: (value) => value === 'hold',
};

function isStricterUrl(value: unknown, { node, database = 0 }: Fields): boolean {
  const { tls, username = 'default', password } = setFields(node);
  const applied = { tls: Boolean(tls), username: username as string, hasPassword: password !== undefined };
  return [value]
    .flat()
    .some((url) => typeof url === 'string' && urlAsksForMore(url, applied, Number(database)));
}

/** A client's own credentials and database take precedence over those of its resolver. */
function withClientValues(values: Fields, { username, password, db, database, databaseId }: Fields): Fields {
  const node = { ...fieldsOf(values['node']), ...setFields({ username, password }) };
  return { ...values, node, database: db ?? database ?? databaseId ?? values['database'] };
}

/** Moved to the resolver, a value that is meant for commands would delay the detection of a dead connection. */
const timeoutFix =
  "To limit how long a command waits, set ioredis' `commandTimeout`, node-redis' `commandOptions.timeout` or GLIDE's `requestTimeout`.";

function fixFor(source: Resolver | Deployment, name: string): string {
  if (['url', 'sentinels', 'nodes'].includes(name))
    return 'Remove it, or pass it to the resolver, which supplies the address.';
  if (isSentinelSet(valuesInEffect(source)['sentinels']) && setOnlyNames.some((one) => one === name))
    return 'Move it to createSentinelSet().';
  if (isResolver(source)) return `Move it to ${resolverOrigins.get(source)?.place ?? 'createResolver()'}.`;
  return typeof source === 'string'
    ? `Move it to the first argument, and write { url, ${name} } there instead of the URL.`
    : "Move it to the first argument, which has the resolver's options.";
}

/** A group of options, such as `node`, may have further fields in the resolver. */
function isInEffect(value: unknown, inResolver: unknown = {}): boolean {
  if (!isGroup(value) || !isGroup(inResolver)) return isDeepStrictEqual(value, inResolver);
  return Object.entries(setFields(value)).every(([key, one]) =>
    key === 'tls' && typeof one === 'boolean'
      ? one === Boolean(inResolver[key])
      : isDeepStrictEqual(one, inResolver[key]),
  );
}

function isGroup(value: unknown): value is Fields {
  return Object.prototype.toString.call(value) === '[object Object]';
}
