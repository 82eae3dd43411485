import type { ServerKind } from '../../address.ts';
import { hasBrand, resolverBrand, resolverOrigins } from '../../cross-copy.ts';
import { isSentinelSet } from '../../sentinels/types.ts';
import type { ParsedServerOptions } from '../../wire/dial.ts';
import { parseResolverOptions } from '../deployment.ts';
import type { Deployment, ResolverOptions } from '../types.ts';

type TopLevelSetting = Exclude<keyof ResolverOptions, ServerKind> | 'url' | 'nodes' | 'durable';
type ServerSetting = 'tls' | 'username' | 'password' | 'credentials';

/** A path in {@link Applied}. */
export type Setting =
  | TopLevelSetting
  | 'database'
  | ServerKind
  | `${ServerKind}.${ServerSetting | `tls.${'ca' | 'cert' | 'key' | 'pfx'}`}`;

export type AppliedServer = Readonly<Partial<Record<ServerSetting, unknown>>>;

/** What is in effect, after all defaults and precedence rules. A setting that is missing is not applied. */
export interface Applied extends Readonly<Partial<Record<TopLevelSetting, unknown>>> {
  readonly node?: AppliedServer;
  readonly sentinel?: AppliedServer;
  readonly standalone?: boolean | undefined;
  /** `any` for a program that selects no database. */
  readonly database?: number | 'any' | undefined;
}

/** What a resolver, or one that is created from `source`, applies. Of a custom resolver, little is known. */
export function appliedBy(source: Deployment | object): Applied {
  if (!hasBrand(source, resolverBrand)) return withDefaults(source as Deployment);
  const origin = resolverOrigins.get(source as object);
  const { name, prefer, database } = source as Applied;
  return origin ? withDefaults(origin.options as Deployment) : { name, prefer, database };
}

function withDefaults(deployment: Deployment): Applied {
  const given = setFields(typeof deployment === 'string' ? { url: deployment } : deployment);
  try {
    const { source, settings, ...parsed } = parseResolverOptions(deployment);
    const node = appliedServer(parsed.node, given['node']);
    const sentinel = appliedServer(isSentinelSet(source) ? undefined : source.server, given['sentinel']);
    return { ...source, hold: {}, ...settings, ...parsed, guard: false, ...given, node, sentinel };
  } catch {
    // Whoever creates the resolver reports invalid options.
    return given;
  }
}

function appliedServer(parsed: ParsedServerOptions | undefined, given: unknown): AppliedServer {
  const { username = 'default', password } = setFields(parsed?.credentials);
  return { username, password, ...setFields(given), tls: parsed?.tls ?? false };
}

/** The fields of `options` that are neither `undefined`, `null` nor empty. */
export function setFields(options: unknown): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(options ?? {}).filter(([, value]) => (value ?? '') !== ''));
}
