import { BullModule } from '@nestjs/bullmq';
import { Module } from '@nestjs/common';
import { getRedisToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import type { Redis } from 'ioredis';
import { EmailsProcessor } from './emails.processor.ts';
import { EmailsService } from './emails.service.ts';

@Module({
  imports: [
    BullModule.forRootAsync({
      // A separate client, because BullMQ's workers require `maxRetriesPerRequest: null`.
      // A crash can lose jobs. In production, add them with another client, which has `durable: true`.
      imports: [SwitchmasterModule.forFeature({ bullmq: ioredis({ maxRetriesPerRequest: null }) })],
      inject: [getRedisToken({ client: 'bullmq' })],
      useFactory: (connection: Redis) => ({ connection }),
    }),
    BullModule.registerQueue({ name: 'emails', defaultJobOptions: { removeOnComplete: true } }),
  ],
  providers: [EmailsService, EmailsProcessor],
  exports: [EmailsService, EmailsProcessor],
})
export class EmailsModule {}
