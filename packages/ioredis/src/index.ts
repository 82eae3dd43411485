import {
  isResolver,
  type Deployment,
  type DurableOptions,
  type ReadReplicasOptions,
  type Resolver,
  type ServerOptions,
} from '@switchmaster/core';
import { parseDurable, parseReadReplicas, ResolverLease } from '@switchmaster/core/adapter';
import type { Redis, RedisOptions } from 'ioredis';
import { loadIoredis, mend, type Client, type ClientConstructor } from './client.ts';
import { makeDurable } from './durable.ts';
import { FollowingConnector, graceMs, type ClientOptions } from './connector.ts';
import { whenMade } from './newborn.ts';
import { readElsewhere } from './reads.ts';
import { roleOf } from './role.ts';
import { refuseSentinelOptions, type Replaced } from './sentinel-options.ts';

export type { Client, ClientConstructor } from './client.ts';
export type { DurableOptions, ReadReplicasOptions as ReadReplicasOptions } from '@switchmaster/core';

/** The options that the resolver replaces. */
type Decided = 'Connector' | 'host' | 'port' | 'path' | 'family' | 'role' | Replaced;

/** Which nodes a client talks to. */
export interface RoleOption {
  /** `replica`: a healthy replica, and the master while there is none. Default: `master`. */
  readonly role?: 'master' | 'replica' | undefined;
}

/** The client's own options, without those that say where to connect. */
export type FollowingOptions<Options = RedisOptions> = Omit<Options, Decided> &
  RoleOption &
  DurableOption &
  ReadsOption;

/** Which writes a client acknowledges. */
export interface DurableOption {
  /** Acknowledges a write only when replicas have it, so that it survives a crash of the master. Other writes are rejected. */
  readonly durable?: DurableOptions | undefined;
}

/** Where a client reads. */
export interface ReadsOption {
  /** Reads from a replica by itself, and for a while after its own writes from the master. Default: always from the master. */
  readonly readReplicas?: boolean | ReadReplicasOptions | undefined;
}

/** To be spread into the options of ioredis 5 or 6 or of iovalkey. */
export interface SentinelConnection {
  readonly Connector: new (options: unknown) => never;
  readonly role: 'master' | 'slave';
  /** Set if the resolver's URL names a database. */
  readonly db?: number;
  /** ioredis 6.1 and later asks for news of Redis Enterprise, which servers behind Sentinel refuse. */
  readonly maintNotifications: 'disabled';
}

/**
 * An ordinary ioredis client that follows the master. It keeps all its methods and options.
 *
 * Given options or a URL in place of a resolver, it makes a resolver, which closes with the
 * client and its duplicates. By default that resolver uses the client's `username`, `password` and `tls`.
 *
 * @example
 * const resolver = createResolver({ name: 'mymaster', sentinels: ['s1:26379', 's2:26379', 's3:26379'] });
 * const redis = createRedis(resolver, { keyPrefix: 'app:' });
 * await redis.set('key', 'value');
 *
 * @example
 * const redis = createRedis(process.env.REDIS_URL ?? 'redis://localhost:6379'); // with Sentinel or without
 *
 * @example
 * import { Redis } from 'iovalkey';
 * const valkey = createRedis(resolver, { client: Redis });
 */
export function createRedis<Instance extends Client>(
  resolver: Resolver | Deployment,
  options: FollowingOptions<Instance['options']> & { readonly client: ClientConstructor<Instance> },
): Instance;
export function createRedis(resolver: Resolver | Deployment, options?: FollowingOptions): Redis;
export function createRedis(
  resolver: Resolver | Deployment,
  options: FollowingOptions & { readonly client?: ClientConstructor<Client> } = {},
): unknown {
  const { client: Constructor = loadIoredis(), role, durable, readReplicas, ...own } = options;
  refuseSentinelOptions(own, Reflect.get(Constructor, 'defaultOptions') as object | undefined);
  const durability = durable && parseDurable(durable, roleOf(role));
  const afterWriteMs = readReplicas && parseReadReplicas(readReplicas, roleOf(role));
  const { lease, connection } = follow(resolver, role, nodeOf(own));
  const all = {
    ...own,
    ...connection,
    db: own.db ?? lease.database,
    maintNotifications: own.maintNotifications ?? connection.maintNotifications,
  };
  const mended = mend(new Constructor(all as never));
  const client = durability
    ? makeDurable(mended, { ...durability, replicas: Number(durability.replicas) })
    : mended;
  // A connection releases the lease when it ends. A client that never connected has none.
  if (!isResolver(resolver)) client.on('end', () => lease.release(client));
  if (!afterWriteMs) return client;
  const reader = {
    ...options,
    role: 'replica',
    durable: undefined,
    readReplicas: undefined,
    lazyConnect: true,
    // `SELECT` may come before the reader is connected.
    enableOfflineQueue: true,
  };
  return readElsewhere(client, () => createRedis(resolver, reader as FollowingOptions), afterWriteMs);
}

/**
 * The options that make a client follow the master, for libraries that build their own.
 *
 * Given options or a URL in place of a resolver, it makes a resolver, which closes with the
 * last client and is made anew for the next.
 *
 * @example
 * new Worker('queue', job, { connection: { ...sentinelConnection(resolver), maxRetriesPerRequest: null } });
 */
export function sentinelConnection(
  resolver: Resolver | Deployment,
  options: RoleOption = {},
): SentinelConnection {
  const { lease, connection } = follow(resolver, options.role);
  const { database: db } = lease;
  return { ...connection, ...(db !== undefined && { db }) };
}

interface Leased {
  readonly lease: ResolverLease;
  readonly Connector: SentinelConnection['Connector'];
}

/** A class takes kilobytes: the clients of one resolver share theirs. */
const shared = new WeakMap<Resolver, Leased>();

function leasedOf(source: Resolver | Deployment, node: ServerOptions | undefined): Leased {
  if (!isResolver(source)) return leaseOut(source, node);
  const leased = shared.get(source) ?? leaseOut(source);
  shared.set(source, leased);
  return leased;
}

function leaseOut(source: Resolver | Deployment, node?: ServerOptions): Leased {
  const lease = new ResolverLease(source, { graceMs, node });
  class Connector extends FollowingConnector {
    constructor(options: unknown) {
      super(lease, options as ClientOptions);
      whenMade(options as object, mend);
    }
  }
  // The connectors of the three libraries are alike, but their protected members make three types of them.
  return { lease, Connector: Connector as unknown as SentinelConnection['Connector'] };
}

/** The role is read first, so that a wrong role leaves no resolver open. */
function follow(
  source: Resolver | Deployment,
  option: RoleOption['role'],
  node?: ServerOptions,
): { readonly lease: ResolverLease; readonly connection: SentinelConnection } {
  const role = roleOf(option) === 'replica' ? 'slave' : 'master';
  const { lease, Connector } = leasedOf(source, node);
  return { lease, connection: { Connector, role, maintNotifications: 'disabled' } };
}

/**
 * The resolver asks the nodes with the client's credentials. The name of a TLS
 * profile means something to ioredis alone: the client then says that the resolver lacks `node.tls`.
 */
function nodeOf({ username, password, tls }: FollowingOptions): ServerOptions {
  return { username, password, tls: typeof tls === 'string' ? undefined : tls };
}
