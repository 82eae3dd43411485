import { InjectQueue } from '@nestjs/bullmq';
import { ConflictException, Inject, Injectable } from '@nestjs/common';
import { retryInDoubt } from '@switchmaster/core';
import { InjectRedis } from '@switchmaster/nestjs';
import type { Queue } from 'bullmq';
import type { Redis } from '../redis/index.js';
import { RUN_SCRIPT, type RunScript } from '../redis/run-script.js';

export interface Order {
  id: number;
  item: string;
}

// An order cannot change, because its job would still ship the first item.
const saveOnce = `
  redis.call('SET', KEYS[1], ARGV[1], 'NX')
  return redis.call('GET', KEYS[1]) == ARGV[1]`;

@Injectable()
export class OrdersService {
  constructor(
    @InjectRedis() private readonly redis: Redis,
    @Inject(RUN_SCRIPT) private readonly runScript: RunScript,
    @InjectQueue('orders-producer') private readonly queue: Queue<Order>,
  ) {
    queue.on('error', () => {}); // SwitchmasterModule logs connection errors
  }

  /** Both writes are safe to repeat. If one fails, it may have run, so call this again with the same order. */
  async place(order: Order): Promise<void> {
    const isSaved = await retryInDoubt(() => this.runScript(saveOnce, `order:${order.id}`, [order.item]));
    if (!isSaved) throw new ConflictException(`Order ${order.id} exists with another item`);
    // BullMQ rejects a job ID that is an integer, or that contains a colon.
    await retryInDoubt(() => this.queue.add('ship', order, { jobId: `order-${order.id}` }));
  }

  async find(id: number): Promise<Order | undefined> {
    const item = await this.redis.get(`order:${id}`);
    return item === null ? undefined : { id, item };
  }
}
