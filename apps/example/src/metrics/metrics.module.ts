import { CACHE_MANAGER, type Cache } from '@nestjs/cache-manager';
import { Module } from '@nestjs/common';
import type { SwitchmasterStore } from '@switchmaster/cache-manager';
import type { Resolver } from '@switchmaster/core';
import { getResolverToken } from '@switchmaster/nestjs';
import { registerMetrics } from '@switchmaster/telemetry/prometheus';
import { collectDefaultMetrics, Registry } from '@prometheus-io/client';
import { QuotesModule } from '../features/quotes/quotes.module.ts';
import { LaneMetrics } from './lane-metrics.ts';
import { MetricsController } from './metrics.controller.ts';

/** `GET /metrics`, for Prometheus. */
@Module({
  imports: [QuotesModule],
  controllers: [MetricsController],
  providers: [
    {
      provide: Registry,
      inject: [getResolverToken(), CACHE_MANAGER],
      useFactory: (resolver: Resolver, cache: Cache): Registry => {
        const register = new Registry();
        collectDefaultMetrics({ register });
        const quotes = cache.stores[0]?.store as unknown as SwitchmasterStore;
        registerMetrics(resolver, register, { caches: { quotes } });
        return register;
      },
    },
    LaneMetrics,
  ],
  exports: [LaneMetrics],
})
export class MetricsModule {}
