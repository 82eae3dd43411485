import { lookup } from 'node:dns';
import type { LookupFunction } from 'node:net';
import {
  SwitchmasterError,
  type CredentialsProvider,
  type NodeAddress,
  type ResolverOptions,
} from '@switchmaster/core';
import { pickHookOptions, validate, type FailoverOptions } from '@switchmaster/core/internal';
import { credentialsIn } from './credentials.ts';
import type { PreferredSlaves } from './preferred-slaves.ts';

/** The Sentinel options of ioredis that say where and how to connect, and our failover options. */
export interface SentinelOptions extends FailoverOptions {
  readonly sentinels?: readonly SentinelEndpoint[] | null | undefined;
  readonly name?: string | number | null | undefined;
  readonly username?: string | null | undefined;
  readonly password?: string | null | undefined;
  readonly tls?: unknown;
  readonly enableTLSForSentinelMode?: unknown;
  readonly sentinelUsername?: string | null | undefined;
  readonly sentinelPassword?: string | null | undefined;
  readonly sentinelTLS?: unknown;
  readonly natMap?: NatMap | null | undefined;
  readonly family?: number | null | undefined;
  readonly preferredSlaves?: PreferredSlaves | null | undefined;
}

interface SentinelEndpoint {
  readonly host?: string | undefined;
  readonly port?: number | string | undefined;
}

type NatMap =
  | Readonly<Record<string, SentinelEndpoint>>
  | ((announced: string) => SentinelEndpoint | null | undefined);

type Server = NonNullable<ResolverOptions['node']>;

/** ioredis' names for the resolver's options, for error messages. */
export const optionNames: Readonly<Record<string, string>> = {
  mapAddress: 'natMap',
  commandTimeoutMs: 'SWITCHMASTER_TIMEOUT_MS',
  'node.username': 'username',
  'node.password': 'password',
  'node.tls': 'tls',
  'sentinel.username': 'sentinelUsername',
  'sentinel.password': 'sentinelPassword',
  'sentinel.tls': 'sentinelTLS',
};

/** The resolver options whose names ioredis has too. */
export const libraryNames: readonly string[] = ['name', 'sentinels'];

/** Translates ioredis' Sentinel options into resolver options. `providers` replace the fixed credentials. */
export function resolverOptions(
  options: SentinelOptions,
  providers?: Record<'node' | 'sentinel', CredentialsProvider>,
): ResolverOptions {
  const { name, natMap, family } = options;
  const credentials = (server: 'node' | 'sentinel'): Server =>
    providers ? { credentials: providers[server] } : credentialsIn(options, server);
  const dns = { lookup: lookups.get(family ?? 0) };
  return {
    name: name ? String(name) : undefined,
    sentinels: sentinelAddresses(options),
    sentinel: {
      ...credentials('sentinel'),
      tls: tlsOf(options.sentinelTLS),
      ...dns,
    },
    node: {
      ...credentials('node'),
      tls: usesTls(options) ? tlsOf(options.tls) : undefined,
      ...dns,
    },
    mapAddress: natMap ? addressMapper(natMap) : undefined,
    ...pickHookOptions(options),
  };
}

/** Any truthy value turns TLS on. ioredis has already replaced a profile in `tls`, but not in `sentinelTLS`. */
function tlsOf(tls: unknown): Server['tls'] {
  if (!tls) return undefined;
  const { profile = tls, ca, rejectUnauthorized } = tls as Readonly<Record<string, unknown>>;
  // A profile supplies only `ca`.
  const needsCa = !ca && rejectUnauthorized !== false;
  if (needsCa && typeof profile === 'string' && profile.startsWith('RedisCloud'))
    throw new SwitchmasterError(
      'INVALID_OPTION',
      'A TLS profile is not supported. Set `ca` in `sentinel.tls`.',
    );
  return typeof tls === 'object' ? tls : true;
}

/** With `sentinels` set, ioredis uses TLS for data nodes only if `enableTLSForSentinelMode` is set. */
export function usesTls({ sentinels, tls, enableTLSForSentinelMode }: SentinelOptions): boolean {
  return Boolean(tls) && (!sentinels || Boolean(enableTLSForSentinelMode));
}

/** What to use in place of each Sentinel option. */
const replacements = {
  sentinels: "the resolver's `sentinels`",
  name: "the resolver's `name`",
  natMap: "the resolver's `mapAddress`",
  sentinelUsername: "the resolver's `sentinel.username`",
  sentinelPassword: "the resolver's `sentinel.password`",
  sentinelTLS: "the resolver's `sentinel.tls`",
  sentinelRetryStrategy: "the resolver's `backoff`",
  sentinelReconnectStrategy: "the resolver's `backoff`",
  sentinelCommandTimeout: "the resolver's `commandTimeoutMs`",
};

export type ReplacedOption = keyof typeof replacements;

/**
 * Rejects ioredis' own Sentinel options. Values equal to ioredis' `defaults` are accepted, because options copied from
 * another client contain them.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for an option that would have no effect.
 */
export function rejectSentinelOptions(
  options: Record<string, unknown>,
  defaults: Record<string, unknown> = {},
): void {
  const problems = Object.entries(replacements).flatMap(([option, replacement]) => {
    const value = options[option];
    if (!value || value === defaults[option]) return [];
    return `\`${option}\` has no effect on a client that follows a resolver. Use ${replacement}.`;
  });
  if (problems.length === 0) return;
  const fix = "The resolver's options are the first argument of createRedis().";
  throw new SwitchmasterError('INVALID_OPTION', [...problems, fix].join(' '));
}

export function sentinelAddresses({ sentinels }: SentinelOptions): NodeAddress[] {
  if (Array.isArray(sentinels)) return sentinels.map(sentinelAddress);
  throw validate.invalid('sentinels', 'an array of { host, port }', validate.kindOf(sentinels));
}

function sentinelAddress(endpoint: SentinelEndpoint | null | undefined, index: number): NodeAddress {
  if (endpoint === null || endpoint === undefined)
    throw validate.invalid(`sentinels[${index}]`, '{ host, port }', String(endpoint));
  const { host = '127.0.0.1', port } = endpoint;
  return { host: host || 'localhost', port: Number(port || 26_379) };
}

function addressMapper(natMap: NatMap): (announced: NodeAddress) => NodeAddress {
  return (announced) => {
    const key = `${announced.host}:${announced.port}`;
    const found = typeof natMap === 'function' ? natMap(key) : natMap[key];
    return { host: found?.host ?? announced.host, port: Number(found?.port ?? announced.port) };
  };
}

/** Created once, because resolvers share sentinel connections only if their `lookup` is the same function. */
const lookups: ReadonlyMap<number, LookupFunction> = new Map(
  [4, 6].map((family) => [
    family,
    (host, options, callback) => lookup(host, { ...options, family }, callback),
  ]),
);
