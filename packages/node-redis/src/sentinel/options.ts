import { SwitchmasterError, type NodeAddress, type ResolverOptions } from '@switchmaster/core';

/** The options of node-redis' `createSentinel()` that this package reads. All others go to the clients unchanged. */
export interface SentinelOptions {
  readonly name: string;
  readonly sentinelRootNodes: readonly NodeAddress[];
  readonly nodeClientOptions?: ClientOptions | undefined;
  readonly sentinelClientOptions?: ClientOptions | undefined;
  readonly nodeAddressMap?: NodeAddressMap | undefined;
  readonly masterPoolSize?: number | undefined;
  readonly replicaPoolSize?: number | undefined;
  readonly maxCommandRediscovers?: number | undefined;
  readonly passthroughClientErrorEvents?: boolean | undefined;
  readonly reserveClient?: boolean | undefined;
  readonly scanInterval?: number | undefined;
  readonly keyPrefix?: unknown;
}

type NodeAddressMap = Readonly<Record<string, NodeAddress>> | ((address: string) => NodeAddress | undefined);
type ServerOptions = NonNullable<ResolverOptions['node']>;

interface ClientOptions {
  readonly url?: string | undefined;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  readonly credentialsProvider?:
    | {
        readonly type: string;
        readonly credentials?: () => Promise<{ username?: string; password?: string }>;
      }
    | undefined;
  readonly socket?: object | undefined;
}

export interface SentinelConfig {
  readonly resolver: ResolverOptions;
  /** The options of each client that connects to a node. */
  readonly client: object;
  readonly masterPoolSize: number;
  readonly replicaPoolSize: number;
  /** How long `connect()` and commands wait for a master. */
  readonly masterTimeoutMs: number;
  readonly emitsClientErrors: boolean;
  readonly keyPrefix: unknown;
}

/** For error messages: the `createSentinel()` name of each resolver option. */
export const optionNames: Readonly<Record<string, string>> = {
  sentinels: 'sentinelRootNodes',
  mapAddress: 'nodeAddressMap',
  'node.username': 'nodeClientOptions.username',
  'node.password': 'nodeClientOptions.password',
  'node.credentials': 'nodeClientOptions.credentialsProvider.credentials',
  'node.tls': 'nodeClientOptions.socket.tls',
  'sentinel.username': 'sentinelClientOptions.username',
  'sentinel.password': 'sentinelClientOptions.password',
  'sentinel.credentials': 'sentinelClientOptions.credentialsProvider.credentials',
  'sentinel.tls': 'sentinelClientOptions.socket.tls',
};

/** The options that a sentinel object has and a client has not, except for `name`. */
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

/** node-redis retries discovery once a second. */
export const discoveryIntervalMs = 1000;

/** Socket options that the clients keep. */
const keptSocketOptions = new Set(['connectTimeout', 'socketTimeout', 'keepAlive', 'noDelay']);

/** `reconnectStrategy` is among them because a sentinel object goes on to the next master whatever it returns. */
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
  const { nodeClientOptions, nodeAddressMap, keyPrefix } = options;
  return {
    resolver: {
      name: options.name,
      sentinels: options.sentinelRootNodes,
      sentinel: toServerOptions(options.sentinelClientOptions, 'sentinelClientOptions'),
      node: toServerOptions(nodeClientOptions, 'nodeClientOptions'),
      mapAddress: nodeAddressMap && toMapAddress(nodeAddressMap),
    },
    client: {
      ...nodeClientOptions,
      ...pick(options, (name) => name !== 'name' && !isSentinelOnlyOption(name)),
      keyPrefix,
      socket: pick(nodeClientOptions?.socket, (name) => keptSocketOptions.has(name)),
      // The resolver authenticates each connection.
      username: undefined,
      password: undefined,
      credentialsProvider: undefined,
      // A sentinel object always waits for a connection, and resends commands that were in flight.
      disableOfflineQueue: false,
      repeat: true,
    },
    masterPoolSize: options.masterPoolSize ?? 1,
    replicaPoolSize: options.replicaPoolSize ?? 0,
    masterTimeoutMs: ((options.maxCommandRediscovers ?? 16) + 1) * discoveryIntervalMs,
    emitsClientErrors: options.passthroughClientErrorEvents ?? false,
    keyPrefix,
  };
}

function toServerOptions(options: ClientOptions = {}, optionName: string): ServerOptions {
  const { url, username, password, credentialsProvider: provider, socket } = options;
  if (url !== undefined) throw unsupported(`${optionName}.url`, '`username`, `password` and `socket.tls`');
  if (provider && !provider.credentials)
    throw unsupported(`${optionName}.credentialsProvider`, '`node.credentials` of a resolver');
  const isTlsOption = (name: string): boolean =>
    !keptSocketOptions.has(name) && !ignoredSocketOptions.has(name);
  const { tls, ...tlsOptions } = pick(socket, isTlsOption);
  return {
    ...(provider ? { credentials: provider.credentials } : { username, password }),
    tls: tls ? tlsOptions : undefined,
  };
}

function toMapAddress(map: NodeAddressMap): (announced: NodeAddress) => NodeAddress {
  return (announced) => {
    const key = `${announced.host}:${announced.port}`;
    return (typeof map === 'function' ? map(key) : map[key]) ?? announced;
  };
}

function unsupported(option: string, replacement: string): SwitchmasterError {
  return new SwitchmasterError(
    'INVALID_OPTION',
    `The option \`${option}\` of createSentinel() is not supported. Use ${replacement} instead.`,
  );
}

function pick(options: object = {}, isWanted: (name: string) => boolean): Record<string, unknown> {
  return Object.fromEntries(Object.entries(options).filter(([name]) => isWanted(name)));
}
