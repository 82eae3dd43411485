import { OnWorkerEvent, Processor, WorkerHost } from '@nestjs/bullmq';
import { Logger, type OnApplicationBootstrap } from '@nestjs/common';
import type { Job } from 'bullmq';
import { OrdersGateway } from './orders.gateway.js';
import type { Order } from './orders.service.js';

// The default `runRetryDelay` can delay a shutdown by 15 s.
@Processor('orders', { autorun: false, runRetryDelay: 1000 })
export class OrdersProcessor extends WorkerHost implements OnApplicationBootstrap {
  private readonly logger = new Logger(OrdersProcessor.name);

  constructor(private readonly gateway: OrdersGateway) {
    super();
  }

  /** On node-redis, a worker that runs before its first connection cannot close while Redis is down. */
  onApplicationBootstrap(): void {
    this.worker
      .waitUntilReady()
      .then(() => this.worker.run())
      .catch((error: unknown) => this.logger.warn(error));
  }

  /** A job can run twice after a crash, so keep this idempotent. */
  async process(job: Job<Order>): Promise<void> {
    this.gateway.announceShipment(job.data);
  }

  @OnWorkerEvent('error')
  onError(error: Error): void {
    this.logger.warn(error.message);
  }
}
