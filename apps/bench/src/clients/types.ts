import type { Address, Cluster, ReadMany } from '@switchmaster/testing';
import type { Redis } from 'ioredis';

export interface Login {
  readonly username: string;
  readonly password: string;
  readonly tls: { readonly ca: string; readonly servername: string } | undefined;
}

/** How a client authenticates, in the form of the resolver's options. */
export interface Access {
  readonly node: Login;
  readonly sentinel: Login;
}

/** The addresses that a client gets. */
export interface Deployment {
  /** The master's name in the sentinels' configuration. */
  readonly name: string;
  readonly sentinels: readonly Address[];
  /** The initial master, or a proxy in front of it. Sentinel-aware clients ignore it. */
  readonly address: Address;
  /** Default: no TLS and no passwords. Only the clients of the production deployment support it. */
  readonly access?: Access;
}

/** What a client reports during a failover. */
export type ClientEvent =
  | { readonly kind: 'held'; /** The reason of the resolver's event. */ readonly reason: string }
  | { readonly kind: 'released' | 'disconnected' }
  | { readonly kind: 'connected'; /** `host:port`. */ readonly to: string };

export interface Client {
  set(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<unknown>;
  /** Not available on a cache store. */
  incr?(key: string): Promise<unknown>;
  /** ioredis and node-redis only. */
  publish?(channel: string, message: string): Promise<unknown>;
  subscribe?(channel: string, listener: (message: string) => void): Promise<unknown>;
  /** The client itself, if it is an ioredis client. */
  readonly redis?: Redis;
  /** Cache stores only. */
  remove?(key: string): Promise<unknown>;
  /** Brings a cache store's journal to the same size each time, so that its growth is not mistaken for a leak. */
  fillJournal?(): Promise<void>;
  /** Reads back the writes for verification. Default: `MGET` on the master. */
  readonly readBack?: ReadMany;
  /** Drops the connection at once. */
  close(): unknown;
}

export interface ConnectOptions {
  /** With `replica`, `get` reads from a replica. Default: `master`. */
  readonly role?: 'master' | 'replica' | undefined;
  readonly onEvent?: ((event: ClientEvent) => void) | undefined;
  /** Called when our client, or ioredis behind a proxy, reports a lost connection. */
  readonly onClosed?: (() => void) | undefined;
}

export interface StartedProxy extends AsyncDisposable {
  readonly address: Address;
  readonly pid: number | undefined;
}

/** A client configuration under test. */
export interface ClientSpec {
  readonly name: string;
  /** Description for `--list`. */
  readonly description: string;
  /** `peer` finds the master without switchmaster. `plain` connects to a fixed address. */
  readonly kind: 'ours' | 'peer' | 'plain';
  /** The client that serves as the baseline in throughput, latency and memory measurements. */
  readonly baseline?: string;
  /** Starts the proxy that the client connects to, if there is one. */
  readonly startProxy?: (cluster: Cluster) => Promise<StartedProxy>;
  /** Loads the client library, connects, and resolves when the client is ready. */
  readonly connect: (deployment: Deployment, options?: ConnectOptions) => Promise<Client>;
}
