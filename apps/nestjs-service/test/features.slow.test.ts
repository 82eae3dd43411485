import { type ThrottlerStorage, ThrottlerStorageService } from '@nestjs/throttler';
import { SubscribeMessage, WebSocketGateway } from '@nestjs/websockets';
import { SwitchmasterError } from '@switchmaster/core';
import { eventually, startCluster, until } from '@switchmaster/testing';
import { io } from 'socket.io-client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OrdersGateway } from '../src/orders/orders.gateway.js';
import { type Order, OrdersService } from '../src/orders/orders.service.js';
import { RateLimitStorage } from '../src/redis/rate-limit.storage.js';
import { RUN_SCRIPT, type RunScript } from '../src/redis/run-script.js';
import { setVariables, startServers } from './servers.js';
import { libraries, startService } from './service.js';

/** These tests inject no crash, so a busy machine must not look like one. */
const servers = { sentinels: 1, downAfterMs: 30_000 };

@WebSocketGateway()
class GreetingGateway {
  @SubscribeMessage('greet')
  greet(): string {
    return 'hello';
  }
}

describe.each(libraries)('with %s', (library) => {
  test('the cache, the queue, the probe and the metrics work across a planned failover', async () => {
    const cluster = await startServers(servers);
    const service = await startService(library);
    const old = await cluster.master();
    await eventually(async () => {
      expect(await (await service.get('/prices/tea')).json()).toEqual({ item: 'tea', price: 3 });
      expect(await old.command('TTL', 'shop::price:tea')).toBeGreaterThan(0);
    });
    await service.put('/orders/1', { item: 'tea' });
    await eventually(async () => expect(await service.queue.getCompletedCount()).toBe(1));

    await cluster.failover();
    const responses = await Promise.all([
      service.put('/prices/tea', { price: 4 }),
      service.put('/orders/1', { item: 'tea' }),
      service.put('/orders/2', { item: 'milk' }),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([200, 200, 200]);
    await cluster.masterAfter(old);
    const master = await cluster.settled();

    expect(await (await service.get('/prices/tea')).json()).toEqual({ item: 'tea', price: 4 });
    expect(await (await service.get('/orders/2')).json()).toEqual({ id: 2, item: 'milk' });
    await eventually(async () => expect(await service.queue.getCompletedCount()).toBe(2));
    expect(await service.queue.getJobCountByTypes('waiting', 'active', 'completed')).toBe(2);
    await eventually(async () =>
      expect(await (await service.get('/ready')).json()).toMatchObject({
        status: 'ok',
        details: { redis: { status: 'up', master: master.address } },
      }),
    );
    const metrics = await (await service.get('/metrics')).text();
    expect(metrics).toContain(
      `switchmaster_master{master_name="mymaster",master_address="${master.address}"} 1`,
    );
    expect(metrics).toMatch(/^switchmaster_cache_misses_total\{.*cache="shop"\} [1-9]/m);
  });

  test('an order is stored and shipped on one server without replicas', async () => {
    const cluster = await startCluster({ ...servers, replicas: 0 });
    onTestFinished(() => cluster.stop());
    setVariables({ REDIS_URL: `redis://${(await cluster.master()).address}`, SWITCHMASTER_SINGLE_NODE: '1' });
    const service = await startService(library);

    expect((await service.put('/orders/1', { item: 'tea' })).status).toBe(200);
    await eventually(async () => expect(await service.queue.getCompletedCount()).toBe(1));
    expect(await (await service.get('/prices/tea')).json()).toEqual({ item: 'tea', price: 3 });
    await eventually(async () =>
      expect(await (await service.get('/ready')).json()).toMatchObject({
        details: { redis: { status: 'up' } },
      }),
    );
  });

  test('invalid and unknown orders and prices are refused', async () => {
    await startServers(servers);
    const service = await startService(library);
    const responses = await Promise.all([
      service.put('/orders/1', {}),
      service.put('/prices/tea', { price: 'low' }),
      service.get('/orders/1'),
      service.get('/prices/coffee'),
      service.put('/orders/1.5', { item: 'tea' }),
      service.put('/orders/9007199254740993', { item: 'tea' }),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([400, 400, 404, 404, 400, 400]);
    expect((await service.get('/prices/coffee')).status).toBe(404);
  });

  test('of two orders with one ID, one is stored and shipped, and the other is refused', async () => {
    await startServers(servers);
    const service = await startService(library);
    const place = async (item: string) => (await service.put('/orders/0', { item })).status;
    const statuses = await Promise.all(['tea', 'milk', 'tea', 'milk'].map(place));

    const order = (await (await service.get('/orders/0')).json()) as Order;
    expect(statuses).toEqual(order.item === 'tea' ? [200, 409, 200, 409] : [409, 200, 409, 200]);
    await eventually(async () => expect(await service.queue.getCompleted()).toMatchObject([{ data: order }]));
  });

  test('a job that has failed for good is removed after a week', async () => {
    const master = await (await startServers(servers)).master();
    const { app, queue } = await startService(library);
    vi.spyOn(app.get(OrdersGateway), 'announceShipment').mockImplementation(() => {
      throw new Error('Out of stock');
    });
    const fail = async (jobId: string): Promise<void> => {
      await queue.add('ship', {}, { jobId, attempts: 1 });
      await until(async () => (await queue.getJobState(jobId)) === 'failed');
    };
    await fail('old');
    await master.command('ZADD', 'bull:orders:failed', Date.now() - 8 * 86_400_000, 'old');
    await fail('new');
    expect(await queue.getRanges(['failed'], 0, -1)).toEqual(['new']);
  });

  test('an error that is no outage gets 500, and is logged', async () => {
    const master = await (await startServers(servers)).master();
    const service = await startService(library);
    await master.command('LPUSH', 'order:1', 'tea');
    expect((await service.get('/orders/1')).status).toBe(500);

    const errors = [
      new TypeError('order is undefined'),
      new Error('Command timed out after 5000 milliseconds: convert label.png'),
      new SwitchmasterError('AUTH_REFUSED', 'The password is wrong.'),
    ];
    for (const error of errors) {
      vi.spyOn(service.app.get(OrdersService), 'find').mockRejectedValueOnce(error);
      expect((await service.get('/orders/2')).status).toBe(500);
      expect(service.logError.mock.lastCall?.[0]).toBe(error);
    }
  });

  test('the limiter passes as many requests as the storage of @nestjs/throttler, for any durations', async () => {
    const master = await (await startServers(servers)).master();
    const { app } = await startService(library);
    const [ours, theirs] = [
      new RateLimitStorage(app.get<RunScript>(RUN_SCRIPT)),
      new ThrottlerStorageService(),
    ];
    onTestFinished(() => theirs.onApplicationShutdown());
    const cases: [ttl: number, limit: number, blockDuration: number, remainingSeconds: number][] = [
      [100_000, 5, 0, 100],
      [100_000, 5, 300_000, 300],
      [200_000 / 3, 5, 0, 67],
      [100_000, 5, 200_000 / 3, 67],
      [100_000, 2.5, 300_000, 300],
      [100_000, 0, 0, 100],
      [100_000, Infinity, 300_000, 100],
      [100_000, 5, Infinity, Number.MAX_SAFE_INTEGER / 1000],
      [0, 5, 0, 0],
    ];
    for (const [ttl, limit, blockDuration, remainingSeconds] of cases) {
      const key = `${ttl}:${limit}:${blockDuration}`;
      const hit = (storage: ThrottlerStorage) => storage.increment(key, ttl, limit, blockDuration, 'default');
      const passed = async (storage: ThrottlerStorage) =>
        (await Promise.all(Array.from({ length: 20 }, () => hit(storage)))).filter((one) => !one.isBlocked)
          .length;
      expect({ key, passed: await passed(ours) }).toEqual({ key, passed: await passed(theirs) });
      expect((await hit(ours)).timeToBlockExpire).toBeCloseTo(remainingSeconds, -1.5);
    }

    const hits = async (name: string) => (await ours.increment('ada', 60_000, 5, 0, name)).totalHits;
    expect([await hits('short'), await hits('short'), await hits('long')]).toEqual([1, 2, 1]);
    await master.command('PEXPIRE', 'throttle:short:ada', 0);
    expect(await hits('short')).toBe(1);
  });

  test('the limiter refuses a setting that is no number, and leaves no count that never expires', async () => {
    const master = await (await startServers(servers)).master();
    const { app } = await startService(library);
    const storage = new RateLimitStorage(app.get<RunScript>(RUN_SCRIPT));
    const unset = Number(undefined);
    const errors = [
      await storage.increment('ada', unset, 5, 0, 'login').catch(String),
      await storage.increment('ada', 60_000, unset, 0, 'login').catch(String),
      await storage.increment('ada', 60_000, 5, unset, 'login').catch(String),
    ];
    expect(await master.command('TTL', 'throttle:login:ada')).toBe(-2);
    for (const error of errors) expect(error).toContain('needs numbers');
  });

  test('instances share the rate limit, which does not apply to the metrics', async () => {
    await startServers(servers);
    const [first, second] = [await startService(library), await startService(library)];
    for (let i = 0; i < 100; i++) expect((await first.get('/prices/tea')).status).toBe(200);

    // A request that a busy machine delays by 250 ms may not be counted.
    await eventually(async () => expect((await second.get('/prices/tea')).status).toBe(429), {
      timeoutMs: 2000,
      intervalMs: 200,
    });
    const retryAfter = Number((await second.get('/prices/tea')).headers.get('Retry-After'));
    expect(retryAfter).toSatisfy((seconds: number) => seconds > 0 && seconds <= 60);
    for (let i = 0; i <= 100; i++) expect((await first.get('/metrics')).status).toBe(200);
  });

  test("the rate limit does not apply to socket.io's messages, with or without a payload", async () => {
    await startServers(servers);
    const service = await startService(library, { providers: [GreetingGateway] });
    const socket = io(service.url, { transports: ['websocket'], ackTimeout: 20_000 });
    onTestFinished(() => void socket.close());

    expect(await socket.emitWithAck('greet')).toBe('hello');
    for (let i = 0; i <= 100; i++) expect(await socket.emitWithAck('greet', { name: 'Ada' })).toBe('hello');
  });

  test('socket.io delivers events between instances, also after a crash', async () => {
    const cluster = await startServers({ sentinels: 1, downAfterMs: 2000 });
    const [first, second] = [await startService(library), await startService(library)];
    const socket = io(second.url, { transports: ['websocket'] });
    onTestFinished(() => void socket.close());
    const shipped = new Set<number>();
    socket.on('shipped', ({ id }: { id: number }) => shipped.add(id));
    const announceUntilReceived = (id: number) =>
      until(
        () => {
          first.app.get(OrdersGateway).announceShipment({ id, item: 'tea' });
          return shipped.has(id);
        },
        { timeoutMs: 40_000 },
      );

    await announceUntilReceived(1);
    await cluster.kill(await cluster.master());
    await announceUntilReceived(2);

    await first.put('/orders/3', { item: 'tea' });
    await eventually(() => expect(shipped).toContain(3));
  });
});
