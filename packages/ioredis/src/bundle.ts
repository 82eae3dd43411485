import type { Resolver, ResolverOptions } from '@switchmaster/core';
import { Redis } from 'ioredis';
import {
  createRedis as create,
  sentinelConnection as connection,
  type Client,
  type ClientConstructor,
  type FollowingOptions,
} from './index.ts';
import { hookConstructor } from './constructor-hook.ts';
import { isRedisClass } from './private-members.ts';

export * from './index.ts';

/** `createRedis()` for bundlers, which include ioredis only if they see the import. */
export const createRedis = ((
  resolver: Resolver | ResolverOptions,
  options?: FollowingOptions & { readonly client?: ClientConstructor<Client> },
) => create(resolver, { ...options, client: options?.client ?? Redis })) as typeof create;

/** `sentinelConnection()` for bundlers: a bundled class is not in the module cache. */
export const sentinelConnection: typeof connection = (resolver, options) => {
  if (isRedisClass(Redis)) hookConstructor(Redis);
  return connection(resolver, options);
};
