import { Module } from '@nestjs/common';
import { ConfigModule } from '@nestjs/config';
import { APP_FILTER, APP_GUARD } from '@nestjs/core';
import { ThrottlerGuard } from '@nestjs/throttler';
import { SwitchmasterHealthModule } from '@switchmaster/nestjs/terminus';
import { OrdersModule } from './orders/orders.module.js';
import { PricesController } from './prices/prices.controller.js';
import { RedisModule } from './redis/index.js';
import { UnavailableFilter } from './redis/unavailable.filter.js';
import { StatusController } from './status/status.controller.js';

@Module({
  imports: [
    // A `validate` function must return the Redis variables too, or `optionsFromEnv()` misses those in `.env`.
    ConfigModule.forRoot({ isGlobal: true, ignoreEnvFile: process.env.NODE_ENV === 'test' }),
    RedisModule,
    SwitchmasterHealthModule,
    OrdersModule,
  ],
  controllers: [PricesController, StatusController],
  providers: [
    { provide: APP_GUARD, useClass: ThrottlerGuard },
    { provide: APP_FILTER, useClass: UnavailableFilter },
  ],
})
export class AppModule {}
