import { InjectQueue } from '@nestjs/bullmq';
import { Injectable } from '@nestjs/common';
import { retryInDoubt } from '@switchmaster/core';
import { InjectRedis } from '@switchmaster/nestjs';
import type { Queue } from 'bullmq';
import type { Redis } from '../redis/index.js';

export interface Order {
  id: number;
  item: string;
}

@Injectable()
export class OrdersService {
  constructor(
    @InjectRedis() private readonly redis: Redis,
    @InjectQueue('orders-producer') private readonly queue: Queue<Order>,
  ) {
    queue.on('error', () => {}); // SwitchmasterModule logs connection errors
  }

  /** Both writes are safe to repeat. If this throws, either may have run, so call it again with the same order. */
  async place(order: Order): Promise<void> {
    await retryInDoubt(() => this.redis.set(`order:${order.id}`, order.item));
    // BullMQ rejects a job ID that is an integer, or that contains a colon.
    await retryInDoubt(() => this.queue.add('ship', order, { jobId: `order-${order.id}` }));
  }

  async find(id: number): Promise<Order | undefined> {
    const item = await this.redis.get(`order:${id}`);
    return item === null ? undefined : { id, item };
  }
}
