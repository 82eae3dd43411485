// What a resolver applies, for the checks of options that a user wrote in another place.

import { isDeepStrictEqual } from 'node:util';
import type { ServerKind } from '../address.ts';
import { resolverOrigins } from '../cross-copy.ts';
import { parseResolverOptions, type ParsedResolverOptions } from '../options/deployment.ts';
import type { Deployment } from '../options/types.ts';
import { isResolver } from '../resolver/internals.ts';
import type { Resolver } from '../resolver/resolver.ts';
import { isSentinelSet } from '../sentinels/types.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** The options of a resolver, with their defaults and the parts of its URL. Of a custom resolver, few are known. */
export function valuesInEffect(source: Resolver | Deployment): Fields {
  if (!isResolver(source)) return withDefaults(source);
  const origin = resolverOrigins.get(source);
  const { name, prefer, database } = source;
  return origin ? withDefaults(origin.options as Deployment) : { name, prefer, database };
}

/** Whether a resolver is known to connect to the nodes in plain text. */
export function hasPlainNodes(source: Resolver | Deployment): boolean {
  const { node } = valuesInEffect(source);
  return node !== undefined && !fieldsOf(node)['tls'];
}

/** The names of the TLS and credential options in `wanted` that a resolver with these `values` does not apply. */
export function unappliedServerOptions(wanted: unknown, values: Fields, kind: ServerKind): string[] {
  if (kind === 'sentinel' && values['standalone']) return [];
  const applied: Fields = { username: 'default', ...setFields(values[kind]) };
  return ['tls', 'username', 'password', 'credentials'].filter((name) => {
    const value = fieldsOf(wanted)[name];
    const isAnyTls = name === 'tls' && (value === true || isDeepStrictEqual(value, {}));
    return value && !(isAnyTls ? applied[name] : isDeepStrictEqual(value, applied[name]));
  });
}

function withDefaults(deployment: Deployment): Fields {
  const given = setFields(typeof deployment === 'string' ? { url: deployment } : deployment);
  try {
    const { source, settings, ...parsed } = parseResolverOptions(deployment);
    const node = serverValues(parsed.node, given['node']);
    const sentinel = serverValues(sentinelServer(source), given['sentinel']);
    return { ...source, ...settings, ...parsed, guard: false, ...given, node, sentinel };
  } catch {
    // Whoever creates the resolver reports invalid options.
    return given;
  }
}

function sentinelServer(source: ParsedResolverOptions['source']): ParsedServerOptions | undefined {
  return isSentinelSet(source) ? undefined : source.server;
}

function serverValues(parsed: ParsedServerOptions | undefined, given: unknown): Fields {
  const { username, password } = fieldsOf(parsed?.credentials);
  return { username, password, ...setFields(given), tls: parsed?.tls };
}

export function setFields(options: unknown): Fields {
  return Object.fromEntries(Object.entries(fieldsOf(options)).filter(([, value]) => isSet(value)));
}

export function isSet(value: unknown): boolean {
  return (value ?? '') !== '';
}

export function fieldsOf(options: unknown): Fields {
  return (options ?? {}) as Fields;
}
