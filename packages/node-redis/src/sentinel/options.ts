import type { LookupFunction } from 'node:net';
import { SwitchmasterError, type NodeAddress, type ResolverOptions } from '@switchmaster/core';
import { failoverOptionNames, pickFailoverOptions, pickHookOptions } from '@switchmaster/core/internal';
import { ClientIdentity, isStreaming, type CredentialOptions } from '../credentials.ts';
import { defaultConnectTimeoutMs } from '../options.ts';
import type { SentinelFailoverOptions } from './failover-options.ts';

/** The options of node-redis' `createSentinel()` that this package reads. All others go to the clients unchanged. */
export interface SentinelOptions extends SentinelFailoverOptions {
  readonly name: string;
  readonly sentinelRootNodes: readonly NodeAddress[];
  readonly nodeClientOptions?: ServerClientOptions | undefined;
  readonly sentinelClientOptions?: ServerClientOptions | undefined;
  readonly nodeAddressMap?: NodeAddressMap | undefined;
  readonly masterPoolSize?: number | string | undefined;
  readonly replicaPoolSize?: number | string | undefined;
  readonly maxCommandRediscovers?: number | string | undefined;
  readonly passthroughClientErrorEvents?: boolean | undefined;
  readonly reserveClient?: boolean | undefined;
  readonly scanInterval?: number | undefined;
  readonly keyPrefix?: unknown;
}

type NodeAddressMap = Readonly<Record<string, NodeAddress>> | ((address: string) => NodeAddress | undefined);
type ServerOptions = NonNullable<ResolverOptions['node']>;

export interface ServerClientOptions extends CredentialOptions {
  readonly keyPrefix?: unknown;
  readonly url?: string | undefined;
  readonly database?: number | undefined;
  readonly socket?: ServerSocketOptions | undefined;
}

interface ServerSocketOptions {
  readonly connectTimeout?: number | undefined;
  readonly lookup?: LookupFunction | undefined;
  readonly tls?: unknown;
  readonly family?: unknown;
  readonly localAddress?: unknown;
}

export interface SentinelConfig {
  readonly resolver: ResolverOptions;
  readonly identity: ClientIdentity;
  /** The options of each client that connects to a node. */
  readonly client: object;
  readonly masterPoolSize: number;
  readonly replicaPoolSize: number;
  /** How long `connect()` and commands wait for a master. */
  readonly masterTimeoutMs: number;
  /** How long they wait for a first attempt that has not failed, even if `masterTimeoutMs` is shorter. */
  readonly attemptTimeoutMs: number;
  readonly emitsClientErrors: boolean | undefined;
  readonly keyPrefix: unknown;
}

/** For error messages: the `createSentinel()` name of each resolver option. */
export const optionNames: Readonly<Record<string, string>> = {
  sentinels: 'sentinelRootNodes',
  mapAddress: 'nodeAddressMap',
  'node.username': 'nodeClientOptions.username',
  'node.password': 'nodeClientOptions.password',
  'node.tls': 'nodeClientOptions.socket.tls',
  'sentinel.username': 'sentinelClientOptions.username',
  'sentinel.password': 'sentinelClientOptions.password',
  'sentinel.tls': 'sentinelClientOptions.socket.tls',
};

export const optionNamesInHook: Readonly<Record<string, string>> = {
  ...optionNames,
  commandTimeoutMs: 'SWITCHMASTER_TIMEOUT_MS',
};

/**
 * The options that exist only for a sentinel object. `name` is not listed, because a client has an option
 * `name` too.
 */
const sentinelOnlyOptions = new Set([
  'sentinelRootNodes',
  'nodeClientOptions',
  'sentinelClientOptions',
  'nodeAddressMap',
  'masterPoolSize',
  'replicaPoolSize',
  'maxCommandRediscovers',
  'passthroughClientErrorEvents',
  'reserveClient',
  'scanInterval',
]);

export function isSentinelOnlyOption(name: string): boolean {
  return sentinelOnlyOptions.has(name);
}

export function isFailoverOption(name: string): boolean {
  return failoverOptionNames.some((one) => one === name);
}

/** The options that a sentinel object reads only at the top level, because they shape its commands. */
const topLevelOptions = new Set(['RESP', 'keyPrefix', 'modules', 'functions', 'scripts', 'commandOptions']);

/** Makes all options in `nodeClientOptions` apply, as they do for an ordinary client. The top level takes precedence. */
export function liftClientOptions(options: SentinelOptions): SentinelOptions {
  // A sentinel object would take a cache instance that is not made for pools for the options of a new cache.
  const lifted = Object.entries(options.nodeClientOptions ?? {}).filter(
    ([name, value]: [string, object | undefined]) =>
      options[name as keyof SentinelOptions] === undefined &&
      (topLevelOptions.has(name) || (name === 'clientSideCache' && !(value && 'invalidate' in value))),
  );
  return { ...options, ...Object.fromEntries(lifted) };
}

/**
 * For the preload hook. node-redis ignores all client options at the top level. The others still apply here, because an
 * application's data may already be in that `database`.
 */
export function optionsForHook(options: SentinelOptions): SentinelOptions {
  const kept: object = pick(
    options,
    (name, value) => name !== 'url' && (name !== 'RESP' || value !== undefined),
  );
  return { ...(kept as SentinelOptions), commandTimeoutMs: undefined, ...pickHookOptions(options) };
}

/** node-redis retries discovery once a second. */
export const discoveryIntervalMs = 1000;

/** How often node-redis tries a discovery or a command. It never gives up with `NaN`. */
function attemptsOf({ maxCommandRediscovers }: SentinelOptions): number {
  return Math.max(0, Number(maxCommandRediscovers ?? 16)) + 1 || Infinity;
}

/** A timer accepts only 31 bits. */
function masterTimeoutOf(options: SentinelOptions): number {
  return Math.min(attemptsOf(options) * discoveryIntervalMs, 2 ** 31 - 1);
}

/** Socket options that are passed on to the clients. */
const keptSocketOptions = new Set(['connectTimeout', 'socketTimeout', 'keepAlive', 'noDelay']);

/**
 * Socket options that have no effect. node-redis' sentinel object connects to the next master regardless of
 * what `reconnectStrategy` returns, so that option is ignored too.
 */
const ignoredSocketOptions = new Set([
  'host',
  'port',
  'path',
  'family',
  'keepAliveInitialDelay',
  'reconnectStrategy',
]);

/**
 * Splits the options of `createSentinel()` into those of a resolver and those of the clients.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for an option that cannot be translated.
 */
export function parseSentinelOptions(options: SentinelOptions): SentinelConfig {
  const { nodeAddressMap, keyPrefix } = options;
  const nodeClientOptions = options.nodeClientOptions ?? {};
  const sentinelClientOptions = options.sentinelClientOptions ?? {};
  const { credentialsProvider: provider } = nodeClientOptions;
  const identity = new ClientIdentity(nodeClientOptions);
  const masterTimeoutMs = masterTimeoutOf(options);
  return {
    identity,
    resolver: {
      name: options.name,
      sentinels: options.sentinelRootNodes,
      sentinel: toServerOptions(
        sentinelClientOptions,
        new ClientIdentity(sentinelClientOptions),
        'sentinelClientOptions',
      ),
      node: toServerOptions(nodeClientOptions, identity, 'nodeClientOptions'),
      mapAddress: nodeAddressMap && toMapAddress(nodeAddressMap),
      ...pickFailoverOptions(options),
    },
    client: {
      ...nodeClientOptions,
      ...pick(options, (name) => name !== 'name' && !isSentinelOnlyOption(name) && !isFailoverOption(name)),
      keyPrefix,
      socket: pick(nodeClientOptions.socket, (name) => keptSocketOptions.has(name)),
      // The resolver authenticates each connection. A streaming provider also renews the credentials of open ones.
      username: undefined,
      password: undefined,
      credentialsProvider: provider && isStreaming(provider) ? provider : undefined,
      // A sentinel object always waits for a connection.
      disableOfflineQueue: false,
      repeat: attemptsOf(options) >= 2,
      masterTimeoutMs,
    },
    masterPoolSize: Number(options.masterPoolSize ?? 1),
    replicaPoolSize: Number(options.replicaPoolSize ?? 0),
    masterTimeoutMs,
    attemptTimeoutMs: nodeClientOptions.socket?.connectTimeout || defaultConnectTimeoutMs,
    emitsClientErrors: options.passthroughClientErrorEvents,
    keyPrefix,
  };
}

function toServerOptions(
  options: ServerClientOptions,
  identity: ClientIdentity,
  optionName: string,
): ServerOptions {
  const { url, socket } = options;
  if (url !== undefined) {
    throw new SwitchmasterError(
      'INVALID_OPTION',
      `The option \`${optionName}.url\` of createSentinel() is not supported. Use \`username\`, \`password\` and \`socket.tls\` instead.`,
    );
  }
  const isTlsOption = (name: string): boolean =>
    !keptSocketOptions.has(name) && !ignoredSocketOptions.has(name);
  const { tls, ...tlsOptions } = pick(socket, isTlsOption);
  return {
    credentials: identity.forResolver(`${optionName}.`),
    tls: tls ? tlsOptions : undefined,
    lookup: typeof socket?.lookup === 'function' ? socket.lookup : undefined,
  };
}

function toMapAddress(map: NodeAddressMap): (announced: NodeAddress) => NodeAddress {
  return (announced) => {
    const key = `${announced.host}:${announced.port}`;
    return (typeof map === 'function' ? map(key) : map[key]) ?? announced;
  };
}

function pick(
  options: object | undefined,
  isWanted: (name: string, value: unknown) => boolean,
): Record<string, unknown> {
  return Object.fromEntries(Object.entries(options ?? {}).filter(([name, value]) => isWanted(name, value)));
}
