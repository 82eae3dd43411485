import { lookup } from 'node:dns';
import type { LookupFunction } from 'node:net';
import { SwitchmasterError, type NodeAddress, type ResolverOptions } from '@switchmaster/core';
import type { PreferredSlaves } from './preferred-slaves.ts';

/** ioredis' own options for Sentinel, as far as they say where and how to connect. */
export interface SentinelOptions {
  readonly sentinels?: readonly SentinelEndpoint[] | null | undefined;
  readonly name?: string | null | undefined;
  readonly username?: string | null | undefined;
  readonly password?: string | null | undefined;
  readonly tls?: unknown;
  readonly enableTLSForSentinelMode?: boolean | undefined;
  readonly sentinelUsername?: string | null | undefined;
  readonly sentinelPassword?: string | null | undefined;
  readonly sentinelTLS?: Server['tls'] | null;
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
export const words: Readonly<Record<string, string>> = {
  mapAddress: 'natMap',
  'node.username': 'username',
  'node.password': 'password',
  'node.tls': 'tls` with `enableTLSForSentinelMode',
  'sentinel.username': 'sentinelUsername',
  'sentinel.password': 'sentinelPassword',
  'sentinel.tls': 'sentinelTLS',
};

/** Translates ioredis' options for Sentinel into the options of a resolver. */
export function resolverOptions(options: SentinelOptions): ResolverOptions {
  const { sentinels, name, natMap, family } = options;
  const how = { lookup: lookups.get(family ?? 0) };
  return {
    name: name ?? undefined,
    sentinels: (sentinels ?? []).map(addressOf),
    sentinel: {
      ...credentials(options.sentinelUsername, options.sentinelPassword),
      tls: options.sentinelTLS ?? undefined,
      ...how,
    },
    node: {
      ...credentials(options.username, options.password),
      tls: (speaksTls(options) ? options.tls : undefined) as Server['tls'],
      ...how,
    },
    mapAddress: natMap ? mapped(natMap) : undefined,
  };
}

/** ioredis speaks TLS to the nodes behind sentinels only with `enableTLSForSentinelMode`. */
export function speaksTls({ sentinels, tls, enableTLSForSentinelMode }: SentinelOptions): boolean {
  return Boolean(tls) && (!sentinels || enableTLSForSentinelMode === true);
}

/** The replacement for each of ioredis' options for Sentinel. */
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

export type Replaced = keyof typeof replacements;

/**
 * ioredis' `defaults` are accepted, since options copied from another client contain them.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for an option that would have no effect.
 */
export function refuseSentinelOptions(options: object, defaults: object = {}): void {
  for (const [option, replacement] of Object.entries(replacements)) {
    const value: unknown = Reflect.get(options, option);
    if (!value || value === Reflect.get(defaults, option)) continue;
    const message = `\`${option}\` has no effect on a client that follows a resolver: use ${replacement}`;
    throw new SwitchmasterError('INVALID_OPTION', message);
  }
}

export function addressOf({ host = '127.0.0.1', port }: SentinelEndpoint): NodeAddress {
  return { host, port: Number(port || 26_379) };
}

/** ioredis takes an empty text, as of a variable that is not set, for no credentials. */
function credentials(
  username: SentinelOptions['username'],
  password: SentinelOptions['password'],
): Pick<Server, 'username' | 'password'> {
  return { username: username || undefined, password: password || undefined };
}

function mapped(natMap: NatMap): (announced: NodeAddress) => NodeAddress {
  return (announced) => {
    const key = `${announced.host}:${announced.port}`;
    const found = typeof natMap === 'function' ? natMap(key) : natMap[key];
    return { host: found?.host ?? announced.host, port: Number(found?.port ?? announced.port) };
  };
}

/** Clients share their connections to the sentinels only where they have the same function. */
const lookups: ReadonlyMap<number, LookupFunction> = new Map(
  [4, 6].map((family) => [
    family,
    (host, options, callback) => lookup(host, { ...options, family }, callback),
  ]),
);
