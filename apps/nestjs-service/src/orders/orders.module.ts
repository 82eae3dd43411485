import { BullModule } from '@nestjs/bullmq';
import { Module } from '@nestjs/common';
import { getRedisToken } from '@switchmaster/nestjs';
import type { Redis } from '../redis/index.js';
import { OrdersController } from './orders.controller.js';
import { OrdersGateway } from './orders.gateway.js';
import { OrdersProcessor } from './orders.processor.js';
import { OrdersService } from './orders.service.js';

@Module({
  imports: [
    BullModule.registerQueueAsync({
      name: 'orders-producer', // under the name 'orders', Nest would pass this client to the worker too
      inject: [getRedisToken()],
      useFactory: (client: Redis) => ({
        name: 'orders',
        connection: client,
        defaultJobOptions: {
          // Without `attempts`, a finished job ends as failed if Redis refuses its completion.
          attempts: 5,
          backoff: { type: 'exponential', delay: 2000 },
          // BullMQ ignores a repeated job ID only while it stores the job.
          removeOnComplete: { age: 86_400 },
          removeOnFail: { age: 7 * 86_400 },
        },
        // These two make the client's timeout apply before the first connection too.
        skipWaitingForReady: true,
        skipVersionCheck: true,
      }),
    }),
  ],
  controllers: [OrdersController],
  providers: [OrdersService, OrdersProcessor, OrdersGateway],
})
export class OrdersModule {}
