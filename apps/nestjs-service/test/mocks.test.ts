import { getQueueToken } from '@nestjs/bullmq';
import { CACHE_MODULE_OPTIONS } from '@nestjs/cache-manager';
import { Test } from '@nestjs/testing';
import { replaceRedis } from '@switchmaster/nestjs/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { AppModule } from '../src/app.module.js';
import { OrdersProcessor } from '../src/orders/orders.processor.js';
import { OrdersService } from '../src/orders/orders.service.js';
import { PricesController } from '../src/prices/prices.controller.js';
import { setVariables } from './servers.js';

test('the service runs on mocks, without Redis', async () => {
  setVariables({ REDIS_URL: 'redis://unused' }); // the factories still call optionsFromEnv()
  const redis = { eval: vi.fn<() => Promise<number>>().mockResolvedValue(1) };
  const queue = { add: vi.fn<() => Promise<void>>().mockResolvedValue(), on() {} };

  const builder = Test.createTestingModule({ imports: [AppModule] });
  replaceRedis(builder, { client: redis });
  // The cache and BullMQ cannot run on a mock client.
  builder.overrideProvider(CACHE_MODULE_OPTIONS).useValue({}); // caches in memory
  builder.overrideProvider(getQueueToken('orders-producer')).useValue(queue);
  builder.overrideProvider(OrdersProcessor).useValue({});
  const module = await builder.compile();
  onTestFinished(() => module.close());
  await module.init();

  const order = { id: 1, item: 'tea' };
  await module.get(OrdersService).place(order);
  expect(JSON.stringify(redis.eval.mock.calls)).toMatch(/"order:1".*"tea"/);
  expect(queue.add).toHaveBeenCalledWith('ship', order, { jobId: 'order-1' });
  expect(await module.get(PricesController).find('tea')).toEqual({ item: 'tea', price: 3 });
});
