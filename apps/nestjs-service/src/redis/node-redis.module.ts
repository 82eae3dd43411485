import { BullModule } from '@nestjs/bullmq';
import { CacheModule } from '@nestjs/cache-manager';
import { Global, Logger, Module } from '@nestjs/common';
import { ConfigService } from '@nestjs/config';
import { ThrottlerModule, ThrottlerStorageService } from '@nestjs/throttler';
import { register } from '@prometheus-io/client';
import { createStore } from '@switchmaster/cache-manager';
import { optionsFromEnv, type Resolver } from '@switchmaster/core';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { nodeRedis } from '@switchmaster/nestjs/node-redis';
import { registerMetrics } from '@switchmaster/telemetry/prometheus';
import type { RedisClientType as Redis } from 'redis';
import { commandTimeoutOf } from './command-timeout.js';
import { RateLimitStorage } from './rate-limit.storage.js';
import { RUN_SCRIPT, type RunScript } from './run-script.js';

export type { Redis };

// The default client runs your own commands, and adds jobs. It acknowledges a write once a replica has it.
const connection = SwitchmasterModule.forRootAsync({
  inject: [ConfigService],
  useFactory: (config: ConfigService) => ({
    ...optionsFromEnv(),
    client: nodeRedis({
      durable: true,
      // Without `rejectInFlight`, a timeout does not apply to a command that was sent to a hung master.
      commandOptions: { timeout: commandTimeoutOf(config), rejectInFlight: true },
    }),
  }),
});

const clients = SwitchmasterModule.forFeature({
  // BullMQ's workers, and the queues of `registerQueue()`. Without a timeout, it waits until a replica has each write.
  resending: nodeRedis({ durable: true, repeat: true, commandOptions: { timeout: 0 } }),
  // socket.io expects clients that resend too. Its events must not queue behind a write that waits for a replica.
  publisher: nodeRedis({ repeat: true, commandOptions: { timeout: 0 } }),
  subscriber: nodeRedis({ repeat: true, commandOptions: { timeout: 0 } }),
  // The store has its own timeouts, and its client must not resend a write that it has given up on.
  cache: nodeRedis(),
});

// This client fails quickly. Its own connection keeps those failures out of the metrics, where they would fire an alert.
const limiterConnection = SwitchmasterModule.forRootAsync({
  connectionName: 'limiter',
  useFactory: () => ({
    ...optionsFromEnv(),
    client: nodeRedis({ disableOfflineQueue: true, commandOptions: { timeout: 250, rejectInFlight: true } }),
    logger: false,
  }),
});

function scriptRunner(client: Redis): RunScript {
  return (script, key, args) => client.eval(script, { keys: [key], arguments: args });
}

@Global()
@Module({
  imports: [
    connection,
    limiterConnection,
    clients,
    CacheModule.registerAsync({
      isGlobal: true,
      imports: [clients],
      inject: [getRedisToken({ client: 'cache' }), getResolverToken()],
      useFactory: (client: Redis, resolver: Resolver) => {
        const store = createStore({ client, resolver, namespace: 'shop' });
        store.on('error', (error: Error) => Logger.warn(error.message, 'Cache'));
        registerMetrics(resolver, register, { caches: { shop: store } });
        return { stores: [store], ttl: 60_000 };
      },
    }),
    BullModule.forRootAsync({
      imports: [clients],
      inject: [getRedisToken({ client: 'resending' })],
      useFactory: (client: Redis) => ({ connection: client }),
    }),
    ThrottlerModule.forRootAsync({
      inject: [getRedisToken('limiter')],
      useFactory: (client: Redis) => ({
        throttlers: [{ ttl: 60_000, limit: 100 }],
        // The global guard also gets socket.io's messages, but it can only handle HTTP requests.
        skipIf: (context) => context.getType() !== 'http',
        // In an outage, or when this process is overloaded, a call times out. The process then counts by itself.
        storage: new RateLimitStorage(scriptRunner(client), new ThrottlerStorageService()),
      }),
    }),
  ],
  providers: [{ provide: RUN_SCRIPT, inject: [getRedisToken()], useFactory: scriptRunner }],
  exports: [RUN_SCRIPT],
})
export class RedisModule {}
