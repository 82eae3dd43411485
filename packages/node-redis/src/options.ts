import { SwitchmasterError, type DurableWriteOptions, type ReadReplicasOptions } from '@switchmaster/core';
import {
  parseDurable,
  parseReadReplicas,
  parseRole,
  RecentWrites,
  type AdapterStreamOptions,
} from '@switchmaster/core/internal';
import type { CredentialOptions } from './credentials.ts';

/** The options that switchmaster adds to `createClient()`, `createClientPool()` and `createSentinel()`. */
export interface SwitchmasterClientOptions {
  /**
   * Resolves a write only after replicas confirm it, so that it survives a master crash. Rejects unconfirmed
   * writes.
   */
  readonly durable?: boolean | DurableWriteOptions | undefined;
  /** Sends reads to a replica, except for a short time after the client's own writes. Default: `false`. */
  readonly readReplicas?: boolean | ReadReplicasOptions | undefined;
}

/** The socket options of node-redis that still apply. The resolver supplies the address and TLS. */
export interface SocketOptions {
  /** The time limit of one connection attempt in milliseconds, including the wait for a master. Default: 5000. */
  readonly connectTimeout?: number | undefined;
  /** Closes a connection that has been idle for this many milliseconds. Default: never. */
  readonly socketTimeout?: number | undefined;
  /**
   * Called when a connection is lost or an attempt fails, but not in a planned failover. Default: retry
   * forever.
   */
  readonly reconnectStrategy?: false | number | ReconnectStrategy | undefined;
}

/** Returns the delay before the next attempt in milliseconds, or `false` or an error to close the client. */
export type ReconnectStrategy = (retries: number, cause: Error) => false | Error | number;

/** The options of a node-redis client, without those that set an address, and with those of switchmaster. */
export type FollowingOptions<Own> = Omit<Own, Extract<keyof Own, 'url' | 'socket' | `maint${string}`>> &
  SwitchmasterClientOptions & {
    /** Timeouts and the reconnect strategy. The resolver supplies the address and TLS. */
    readonly socket?: SocketOptions | undefined;
    /** With `replica`, the client connects to a healthy replica, or to the master if there is none. Default: `master`. */
    readonly role?: 'master' | 'replica' | undefined;
    /**
     * Resends commands that were in flight when the connection was lost. They run at least once, so `INCR` may count twice.
     * Default: `false`, which rejects them.
     */
    readonly repeat?: boolean | undefined;
  };

/**
 * The options that this package handles and does not pass to node-redis. `prefer`, `masterTimeoutMs` and
 * `sharesWrites` are set only for the clients of a sentinel object.
 */
interface OwnOptions extends SwitchmasterClientOptions {
  readonly role?: 'master' | 'replica' | undefined;
  readonly repeat?: boolean | undefined;
  readonly prefer?: AdapterStreamOptions['prefer'];
  readonly masterTimeoutMs?: number | undefined;
  /**
   * With `readReplicas`: after a write by the duplicate or by its parent, both read from the master for a
   * short time.
   */
  readonly sharesWrites?: boolean | undefined;
}

export interface ClientOptions extends OwnOptions, CredentialOptions {
  readonly url?: string | undefined;
  readonly socket?: (SocketOptions & Partial<Record<'host' | 'port' | 'path' | 'tls', unknown>>) | undefined;
  readonly database?: number | undefined;
  readonly keyPrefix?: unknown;
  readonly commandOptions?: { readonly timeout?: number | undefined } | undefined;
  readonly commandsQueueMaxLength?: number | undefined;
  readonly disableOfflineQueue?: boolean | undefined;
  readonly clientSideCache?: unknown;
  readonly emitInvalidate?: boolean | undefined;
}

/** The parsed options of a client or pool. */
export interface ClientConfig {
  readonly own: OwnOptions;
  readonly socket: SocketOptions;
  readonly commandOptions: ClientOptions['commandOptions'];
  readonly stream: AdapterStreamOptions;
  /** The options for node-redis, except for `socket`. */
  readonly library: ClientOptions;
}

/** As in node-redis. */
export const defaultConnectTimeoutMs = 5000;

/** The default wait for a master. node-redis' own timeouts end before a failover does. */
export const defaultWaitMs = 60_000;

/** node-redis' own default. A shorter wait for a pool's client would fail commands in a burst on a healthy server. */
export const libraryAcquireTimeoutMs = 3000;

/** Whether the application has set a timeout for commands. `undefined` turns it off in node-redis. */
export function hasTimeout({ commandOptions }: Pick<ClientOptions, 'commandOptions'>): boolean {
  return 'timeout' in { ...commandOptions };
}

export function hasAddress({ url, socket }: ClientOptions): boolean {
  return (url ?? socket?.host ?? socket?.port ?? socket?.path) !== undefined;
}

/**
 * Validates and splits the options. `parent` is the config of the client whose `duplicate()` or
 * `createPool()` was called.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 */
export function parseOptions(options: ClientOptions, parent?: ClientConfig): ClientConfig {
  if (hasAddress(options) || (options.socket?.tls ?? undefined) !== undefined) {
    throw new SwitchmasterError(
      'INVALID_OPTION',
      'Remove `url` and `socket.host`, `port`, `path` and `tls`: the resolver supplies the address. ' +
        "For TLS, set the resolver's option `node: { tls }`.",
    );
  }
  const inherited = parent?.own ?? {};
  const {
    role = inherited.role,
    repeat = inherited.repeat,
    prefer = inherited.prefer,
    masterTimeoutMs = inherited.masterTimeoutMs,
    durable = role === 'replica' ? undefined : inherited.durable,
    readReplicas = role === 'replica' ? undefined : inherited.readReplicas,
    sharesWrites,
    socket: socketOverrides,
    ...rest
  } = options;
  const library = { ...parent?.library, ...rest };
  const socket = { ...parent?.socket, ...socketOverrides };
  const parsedRole = parseRole(role);
  if (durable) parseDurable(durable, parsedRole);
  const recentWrites = readReplicas
    ? new RecentWrites(parseReadReplicas(readReplicas, parsedRole))
    : undefined;
  if (readReplicas) assertNoCache(library);
  return {
    own: { role, repeat, prefer, masterTimeoutMs, durable, readReplicas },
    socket,
    commandOptions: options.commandOptions ?? parent?.commandOptions,
    library,
    stream: {
      // node-redis selects its database by itself.
      database: 0,
      role: parsedRole,
      prefer,
      masterTimeoutMs,
      durable,
      readReplicas,
      recentWrites: sharesWrites ? parent?.stream.recentWrites : recentWrites,
      inFlight: repeat ? 'resend' : 'reject',
      connectTimeoutMs: socket.connectTimeout ?? defaultConnectTimeoutMs,
    },
  };
}

/** node-redis stops a command's timer when it writes the command, so from then on the stream must enforce the timeout. */
export function streamTimeouts(config: ClientConfig): AdapterStreamOptions {
  const { timeout } = { ...config.commandOptions };
  return {
    masterTimeoutMs: config.stream.masterTimeoutMs ?? (timeout || undefined),
    clientTimeoutsMs: [timeout, config.socket.socketTimeout],
    waitsWithoutLimit: timeout === 0,
  };
}

/** The master sends invalidations only for keys that were read from the master. */
export function assertNoCache({ clientSideCache, emitInvalidate }: ClientOptions): void {
  if (!clientSideCache && !emitInvalidate) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    'Reads from a replica cannot be cached. Remove `readReplicas`, or `clientSideCache` and `emitInvalidate`.',
  );
}
