import { CacheModule } from '@nestjs/cache-manager';
import { Module } from '@nestjs/common';
import { createStore } from '@switchmaster/cache-manager';
import type { Resolver } from '@switchmaster/core';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import type { Redis } from 'ioredis';
import { QuotesController } from './quotes.controller.ts';
import { QuotesService } from './quotes.service.ts';

@Module({
  imports: [
    CacheModule.registerAsync({
      // A separate client that does not resend commands: a late SET could restore an outdated entry.
      imports: [SwitchmasterModule.forFeature({ cache: ioredis({ autoResendUnfulfilledCommands: false }) })],
      inject: [getRedisToken({ client: 'cache' }), getResolverToken()],
      useFactory: (client: Redis, resolver: Resolver) => ({
        ttl: 60_000,
        stores: [createStore({ client, resolver, namespace: 'quotes' })],
      }),
    }),
  ],
  controllers: [QuotesController],
  providers: [QuotesService],
  exports: [CacheModule],
})
export class QuotesModule {}
