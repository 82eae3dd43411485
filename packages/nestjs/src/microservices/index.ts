import { Transport, type RedisOptions } from '@nestjs/microservices';
import type { Deployment, Resolver } from '@switchmaster/core';
import { sentinelConnection } from '@switchmaster/ioredis';
import { SentinelClient, SentinelServer } from './transports.ts';

type TransportOptions = NonNullable<RedisOptions['options']>;

/** Options that belong to the resolver, and that no client may set. */
type AddressOption = 'Connector' | 'host' | 'port' | 'path' | 'family' | 'sentinels' | 'name' | 'role';

/** Options of Nest's Redis transport and of its ioredis clients, without those that say where to connect. */
export type SentinelTransportOptions = Omit<TransportOptions, AddressOption>;

/** The option of Nest for a client of a microservice as well as for its server. */
export interface SentinelTransport extends RedisOptions {
  readonly transport: Transport.REDIS;
  readonly options: TransportOptions;
  /** The class of clients: Nest's own `ClientRedis`, which can be closed in every state. */
  readonly customClass: typeof SentinelClient;
  /** The server: Nest's own `ServerRedis`, a new one at each reading. */
  readonly strategy: SentinelServer;
}

/**
 * Nest's Redis transport, following the master: for `createMicroservice()`, `connectMicroservice()` and
 * `ClientsModule.register()`. It reconnects for as long as it is not closed.
 *
 * Like any Redis Pub/Sub it delivers a message at most once: what is published while the other side reconnects is lost,
 * and `timeout()` tells a caller so.
 *
 * With resolver options in place of a resolver, the resolver is closed with the last client made from the result.
 *
 * @example
 * const app = await NestFactory.createMicroservice(AppModule, sentinelTransport({ name: 'mymaster', sentinels }));
 *
 * @example
 * ClientsModule.registerAsync([
 *   { name: 'ORDERS', inject: [getResolverToken()], useFactory: (resolver: Resolver) => sentinelTransport(resolver) },
 * ]);
 */
export function sentinelTransport(
  resolver: Resolver | Deployment,
  options: SentinelTransportOptions = {},
): SentinelTransport {
  const connection = sentinelConnection(resolver) as Partial<TransportOptions>;
  const merged: TransportOptions = { ...defaults, ...options, ...connection };
  return {
    transport: Transport.REDIS,
    options: merged,
    customClass: SentinelClient,
    get strategy() {
      return new SentinelServer(merged);
    },
  };
}

const defaults: TransportOptions = {
  // Without attempts, Nest gives up at the first lost connection.
  retryAttempts: Number.MAX_SAFE_INTEGER,
  retryDelay: 250,
  // A message that waits for a connection is sent late rather than dropped, since callers have their own deadlines.
  maxRetriesPerRequest: null,
  // Limits how long Nest waits at its start.
  connectTimeout: 2000,
};
