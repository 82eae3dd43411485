import { CacheModule } from '@nestjs/cache-manager';
import { Module } from '@nestjs/common';
import { ClientsModule } from '@nestjs/microservices';
import {
  createLegacyStore,
  createStore,
  type CacheClient,
  type StoreOptions,
} from '@switchmaster/cache-manager';
import type { NodeAddress, Resolver } from '@switchmaster/core';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import { sentinelTransport } from '@switchmaster/nestjs/microservices';
import { nodeRedis } from '@switchmaster/nestjs/node-redis';
import { SwitchmasterHealthModule } from '@switchmaster/nestjs/terminus';
import * as cacheManager from 'cache-manager';
import { CacheController } from './cache.controller.js';
import { CounterController } from './counter.controller.js';
import { DoublerController } from './doubler.controller.js';
import { HealthController } from './health.controller.js';
import { ShutdownProbe } from './shutdown-probe.js';

const commandTimeoutMs = 2000;

const clients = {
  ioredis: () => ioredis({ commandTimeout: commandTimeoutMs }),
  'node-redis': () => nodeRedis({ commandOptions: { timeout: commandTimeoutMs } }),
};

const deployment = {
  name: 'mymaster',
  sentinels: JSON.parse(process.env['SENTINELS'] ?? '[]') as NodeAddress[],
};

const inject = [getRedisToken(), getResolverToken()];
const timeouts = { readTimeoutMs: commandTimeoutMs, writeTimeoutMs: commandTimeoutMs };

function storeOptions(client: CacheClient, resolver: Resolver): StoreOptions {
  return {
    ...timeouts,
    ...(process.env['CACHE_CLIENT'] === 'own' ? { resolver: deployment } : { client, resolver }),
  };
}

// Only cache-manager 5 exports `caching()`.
const cacheModule =
  'caching' in cacheManager
    ? CacheModule.registerAsync({
        inject,
        useFactory: (client: CacheClient, resolver: Resolver) => ({
          store: createLegacyStore(storeOptions(client, resolver)),
          ttl: 600_000,
        }),
      })
    : CacheModule.registerAsync({
        inject,
        useFactory: (client: CacheClient, resolver: Resolver) => ({
          stores: [createStore(storeOptions(client, resolver))],
          ttl: 600_000,
        }),
      });

@Module({
  imports: [
    SwitchmasterModule.forRootAsync({
      useFactory: () => ({
        ...deployment,
        client: clients[process.env['LIBRARY'] as keyof typeof clients](),
        startupTimeoutMs: 2000,
        shutdownTimeoutMs: 1000,
      }),
    }),
    ClientsModule.registerAsync([
      {
        name: 'DOUBLER',
        inject: [getResolverToken()],
        useFactory: (resolver: Resolver) => sentinelTransport(resolver),
      },
    ]),
    cacheModule,
    SwitchmasterHealthModule,
  ],
  controllers: [CacheController, CounterController, DoublerController, HealthController],
  providers: [ShutdownProbe],
})
// oxlint-disable-next-line typescript/no-extraneous-class -- a Nest module is a class
export class AppModule {}
