import { eventually, until } from '@switchmaster/testing';
import { io } from 'socket.io-client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { OrdersGateway } from '../src/orders/orders.gateway.js';
import { startServers } from './servers.js';
import { libraries, startService } from './service.js';

/** These tests inject no crash, so a busy machine must not look like one. */
const servers = { sentinels: 1, downAfterMs: 30_000 };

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

  test('invalid and unknown orders and prices are refused', async () => {
    await startServers(servers);
    const service = await startService(library);
    const responses = await Promise.all([
      service.put('/orders/1', {}),
      service.put('/prices/tea', { price: 'low' }),
      service.get('/orders/1'),
      service.get('/prices/coffee'),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([400, 400, 404, 404]);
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
