import { SwitchmasterError } from '@switchmaster/core';
import { isConnectedBrand } from '@switchmaster/core/internal';
import { listen, type ConnectionListener } from './client-events.ts';

/** The members that the store uses of an ioredis 5 or 6 client, or an iovalkey client. */
export interface IoredisClient {
  readonly status: string;
  readonly options?: { readonly keyPrefix?: string | undefined } | undefined;
  call(command: string, ...args: string[]): Promise<unknown>;
  connect(): Promise<unknown>;
  disconnect(): void;
  on(event: 'connect' | 'ready' | 'close' | 'end' | 'error', listener: () => void): unknown;
}

/** The members that the store uses of a node-redis 5 or 6 client. */
export interface NodeRedisClient {
  readonly isOpen: boolean;
  readonly isReady: boolean;
  sendCommand(args: readonly string[], options?: { timeout?: number }): Promise<unknown>;
  connect(): Promise<unknown>;
  destroy(): void;
  on(event: 'connect' | 'ready' | 'reconnecting' | 'end' | 'error', listener: () => void): unknown;
}

/** A client that the store accepts: ioredis, iovalkey or node-redis. */
export type CacheClient = IoredisClient | NodeRedisClient;

interface Unref {
  unref?(): void;
}

/** A common interface over the client libraries. */
export interface Connection {
  readonly client: CacheClient;
  readonly isReady: boolean;
  /** Whether the client has been closed, or has stopped reconnecting. */
  readonly hasEnded: boolean;
  send(args: readonly string[]): Promise<unknown>;
  /** Connects the client if it has not started connecting. */
  open(): void;
  listen(listener: ConnectionListener): () => void;
  /** Lets the process exit although the client is connected. Call it before {@link open}. */
  unref(): void;
  destroy(): void;
}

/** @throws SwitchmasterError `INVALID_OPTION` if `client` is not a supported single-node client. */
export function connectionOf(client: CacheClient): Connection {
  if (isIoredis(client)) return ioredisConnection(client);
  if (isNodeRedis(client)) return nodeRedisConnection(client);
  throw new SwitchmasterError(
    'INVALID_OPTION',
    '`client` must be an ioredis, iovalkey or node-redis client for a single master, such as the result of createRedis(). ' +
      "Clusters, pools, node-redis' sentinel client and mocks are not supported. " +
      'In a test, use `new Keyv()` instead of the store, or in Nest override `CACHE_MODULE_OPTIONS` with `{}`.',
  );
}

function isIoredis(client: object): client is IoredisClient {
  return isSingleNode(client) && 'call' in client && typeof client.call === 'function';
}

function isNodeRedis(client: object): client is NodeRedisClient {
  return isSingleNode(client) && 'sendCommand' in client && 'isReady' in client;
}

function isSingleNode(client: object): boolean {
  if (typeof client !== 'object') return false;
  const { isCluster, getSlotMaster, getSentinelNode, createPool } = client as Record<string, unknown>;
  // Our createSentinel() returns an ordinary client. node-redis' own sentinel client has no `createPool`.
  return !isCluster && !getSlotMaster && (!getSentinelNode || createPool !== undefined);
}

function ioredisConnection(client: IoredisClient): Connection {
  return {
    client,
    get isReady() {
      return client.status === 'ready';
    },
    get hasEnded() {
      return client.status === 'end';
    },
    send: (args) => client.call(...(args as readonly [command: string, ...string[]])),
    open() {
      if (client.status === 'wait') client.connect().catch(() => {});
    },
    listen(listener) {
      // ioredis stays in `connecting` while it retries its sentinels.
      const { connector } = client as { connector?: { retryAttempts?: number } };
      if (['reconnecting', 'end'].includes(client.status) || connector?.retryAttempts) listener.error();
      return listen(client, ['close', 'end'], listener);
    },
    unref: () => void client.on('ready', () => (client as { stream?: Unref }).stream?.unref?.()),
    destroy: () => client.disconnect(),
  };
}

/** The store has its own timeouts, and node-redis' per-command timer costs more CPU than the command. */
const withoutTimeout = { timeout: 0 };

function nodeRedisConnection(client: NodeRedisClient): Connection {
  return {
    client,
    get isReady() {
      return (client as { [isConnectedBrand]?: boolean })[isConnectedBrand] ?? client.isReady;
    },
    get hasEnded() {
      return !client.isOpen;
    },
    send: (args) => client.sendCommand(args, withoutTimeout),
    open() {
      if (!client.isOpen) client.connect().catch(() => {});
    },
    listen: (listener) => listen(client, ['reconnecting', 'end'], listener),
    unref: () => (client as Unref).unref?.(),
    destroy() {
      if (client.isOpen) client.destroy();
    },
  };
}
