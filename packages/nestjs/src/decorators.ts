import { Inject } from '@nestjs/common';
import { getRedisToken, getResolverToken, type RedisReference } from './tokens.ts';

/** A decorator for a constructor parameter or a property. */
export type InjectDecorator = PropertyDecorator & ParameterDecorator;

/**
 * Injects a Redis client.
 *
 * @param redis A connection name, or a reference to a client of `forFeature()`. Default: the default connection.
 *
 * @example
 * class Counter {
 *   constructor(
 *     @InjectRedis() private readonly redis: Redis,
 *     @InjectRedis({ client: 'subscriber' }) private readonly subscriber: Redis,
 *   ) {}
 * }
 */
export function InjectRedis(redis?: string | RedisReference): InjectDecorator {
  return Inject(getRedisToken(redis));
}

/**
 * Injects a connection's resolver, which tracks the master and emits failover events.
 *
 * @example
 * class FailoverMonitor {
 *   constructor(@InjectResolver() private readonly resolver: Resolver) {}
 * }
 */
export function InjectResolver(connectionName?: string): InjectDecorator {
  return Inject(getResolverToken(connectionName));
}
