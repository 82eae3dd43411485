// oxlint-disable typescript/no-empty-object-type -- An alias for `{}` would appear in the declarations of users.
import type { Deployment, Resolver } from '@switchmaster/core';
import * as library from 'redis';
import type {
  RedisClientOptions,
  RedisClientPoolType,
  RedisClientType,
  RedisDefaultModules,
  RedisFunctions,
  RedisModules,
  RedisPoolOptions,
  RedisScripts,
  RedisSentinelOptions,
  RespVersions,
  TypeMapping,
} from 'redis';
import { createFailoverClient, createFailoverPool } from './create-client.ts';
import type { DefaultResp } from './library.ts';
import { createFailoverSentinel, type SentinelClient } from './sentinel/create-sentinel.ts';
import type { FollowingOptions, SwitchmasterClientOptions } from './options.ts';
import type { SentinelFailoverOptions } from './sentinel/failover-options.ts';

export type * from './public-types.ts';

/**
 * Creates a client of the package `redis` that follows the master through failovers. It has node-redis' own API and
 * options, except for those that set an address. Call `connect()` as usual.
 *
 * Pass a resolver, or resolver options or a URL. With options or a URL, the client creates and closes its own resolver.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 *
 * @example
 * const client = await createClient({ name: 'mymaster', sentinels: ['s1:26379'] }).connect();
 * await client.set('key', 'value');
 */
export function createClient<
  M extends RedisModules = {},
  F extends RedisFunctions = {},
  S extends RedisScripts = {},
  RESP extends RespVersions = DefaultResp<RedisClientOptions>,
  TYPE_MAPPING extends TypeMapping = {},
>(
  resolver: Resolver | Deployment,
  options?: FollowingOptions<RedisClientOptions<M, F, S, RESP, TYPE_MAPPING>>,
): RedisClientType<RedisDefaultModules & M, F, S, RESP, TYPE_MAPPING> {
  return createFailoverClient(library, resolver, options) as never;
}

/**
 * Creates a node-redis pool whose clients follow the master, as those of {@link createClient} do.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 *
 * @example
 * const pool = await createClientPool(resolver, {}, { maximum: 10 }).connect();
 * await pool.set('key', 'value');
 */
export function createClientPool<
  M extends RedisModules = {},
  F extends RedisFunctions = {},
  S extends RedisScripts = {},
  RESP extends RespVersions = DefaultResp<RedisClientOptions>,
  TYPE_MAPPING extends TypeMapping = {},
>(
  resolver: Resolver | Deployment,
  options?: Omit<FollowingOptions<RedisClientOptions<M, F, S, RESP, TYPE_MAPPING>>, 'clientSideCache'>,
  poolOptions?: Partial<RedisPoolOptions>,
): RedisClientPoolType<RedisDefaultModules & M, F, S, RESP, TYPE_MAPPING> {
  return createFailoverPool(library, resolver, options, poolOptions) as never;
}

/**
 * A drop-in replacement for node-redis' `createSentinel()`. It returns node-redis' own sentinel object, patched to follow the
 * master. The object also has all methods of an ordinary client, and takes {@link SwitchmasterClientOptions}.
 *
 * Of the resolver's options, it takes `switchOn`, `hold`, `onMinority`, `discoveryTimeoutMs`, `connectTimeoutMs` and
 * `commandTimeoutMs`. If one of them is invalid, it emits a warning and uses the default. Any other causes a warning.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 *
 * @example
 * const client = await createSentinel({
 *   name: 'mymaster',
 *   sentinelRootNodes: [{ host: 's1', port: 26379 }],
 * }).connect();
 */
export function createSentinel<
  M extends RedisModules = {},
  F extends RedisFunctions = {},
  S extends RedisScripts = {},
  RESP extends RespVersions = DefaultResp<RedisClientOptions>,
  TYPE_MAPPING extends TypeMapping = {},
>(
  options: RedisSentinelOptions<M, F, S, RESP, TYPE_MAPPING> &
    SwitchmasterClientOptions &
    SentinelFailoverOptions,
): SentinelClient<RedisClientType<RedisDefaultModules & M, F, S, RESP, TYPE_MAPPING>> {
  return createFailoverSentinel(library, options) as never;
}
