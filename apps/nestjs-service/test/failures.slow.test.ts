import { BullModule, getQueueToken } from '@nestjs/bullmq';
import { CACHE_MANAGER } from '@nestjs/cache-manager';
import { type Resolver, retryInDoubt } from '@switchmaster/core';
import { getRedisToken, getResolverToken } from '@switchmaster/nestjs';
import { eventually, until, Writer, type Cluster } from '@switchmaster/testing';
import type { Queue } from 'bullmq';
import type { Cache } from 'cache-manager';
import { io } from 'socket.io-client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OrdersGateway } from '../src/orders/orders.gateway.js';
import { OrdersProcessor } from '../src/orders/orders.processor.js';
import { OrdersService } from '../src/orders/orders.service.js';
import { RateLimitStorage } from '../src/redis/rate-limit.storage.js';
import { RUN_SCRIPT, type RunScript } from '../src/redis/run-script.js';
import { setVariables, startServers } from './servers.js';
import { libraries, startService, type Service } from './service.js';

const faults = {
  'planned failover': (cluster: Cluster) => cluster.failover(),
  crash: async (cluster: Cluster) => cluster.kill(await cluster.master()),
  hang: async (cluster: Cluster) => cluster.freeze(await cluster.master()),
};

const outages = {
  'the master is down': faults.crash,
  'the master hangs': faults.hang,
  'no replica confirms writes': stopReplicas,
  'the master is busy with a script': async (cluster: Cluster) => {
    const master = await cluster.master();
    await master.command('CONFIG', 'SET', 'lua-time-limit', 10);
    // The script fails when it is killed.
    master.command('EVAL', 'while true do end', 0).catch(() => {});
    onTestFinished(async () => void (await master.command('SCRIPT', 'KILL')));
    await eventually(() => expect(master.command('PING')).rejects.toThrow('BUSY'));
  },
  'the master refuses writes without a replica': async (cluster: Cluster) => {
    await (await cluster.master()).command('CONFIG', 'SET', 'min-replicas-to-write', 1);
    await stopReplicas(cluster);
  },
};

async function stopReplicas(cluster: Cluster): Promise<void> {
  for (const replica of await cluster.replicas()) await cluster.kill(replica);
}

/** Sentinel does not replace the master while such a test runs. */
const withoutFailover = { replicas: 1, sentinels: 1, downAfterMs: 120_000 };

async function untilLimited(service: Service): Promise<void> {
  await until(async () => (await service.get('/prices/tea')).status === 429, {
    intervalMs: 1,
    timeoutMs: 30_000,
  });
}

describe.each(libraries)('with %s', (library) => {
  test.each(Object.entries(faults))(
    'a %s loses no order, and every order is shipped',
    async (_, inject) => {
      const cluster = await startServers({ sentinels: 1, downAfterMs: 2000 });
      const { app, queue } = await startService(library);
      const orders = app.get(OrdersService);
      let placed = 0;
      const writer = new Writer({ set: () => orders.place({ id: ++placed, item: 'tea' }), perSecond: 20 });
      onTestFinished(() => writer.stop());
      writer.start();
      await until(() => writer.acked > 10);

      const old = await cluster.master();
      await inject(cluster);
      await cluster.masterAfter(old);
      const { acked } = writer;
      await until(() => writer.acked > acked + 10, { timeoutMs: 30_000 });
      await writer.stop();

      expect(writer.acked).toBe(placed);
      for (let id = 1; id <= placed; id++) expect(await orders.find(id)).toEqual({ id, item: 'tea' });
      // If a crash loses the reply that fetches a job, BullMQ takes a minute to detect that the job has stalled.
      await eventually(async () => expect(await queue.getCompletedCount()).toBe(placed), {
        timeoutMs: 100_000,
      });
    },
    150_000,
  );

  test('accepted orders are shipped once a replica is back, and events are delivered meanwhile', async () => {
    const cluster = await startServers(withoutFailover);
    const [master, replicas] = [await cluster.master(), await cluster.replicas()];
    const firstJob = Promise.withResolvers<void>();
    const run = vi.spyOn(OrdersProcessor.prototype, 'process').mockReturnValue(firstJob.promise);
    onTestFinished(() => run.mockRestore());
    const { app } = await startService(library);
    for (const id of [1, 2, 3]) await app.get(OrdersService).place({ id, item: 'tea' });
    await until(() => run.mock.calls.length > 0);

    await stopReplicas(cluster);
    firstJob.resolve();
    const completed = () => master.command('ZCARD', 'bull:orders:completed');
    await eventually(async () => expect(await completed()).toBe(1));
    const socket = io((await startService(library)).url, { transports: ['websocket'] });
    onTestFinished(() => void socket.close());
    const shipped = vi.fn<() => void>();
    socket.on('shipped', shipped);
    await eventually(() => {
      app.get(OrdersGateway).announceShipment({ id: 1, item: 'tea' });
      expect(shipped).toHaveBeenCalled();
    });
    expect(run).toHaveBeenCalledOnce();

    for (const replica of replicas) await cluster.restart(replica);
    await eventually(async () => expect(await completed()).toBe(3), { timeoutMs: 30_000 });
    expect(run).toHaveBeenCalledTimes(3);
  });

  test('a crash loses no job of a queue from registerQueue()', async () => {
    const cluster = await startServers({ sentinels: 1, downAfterMs: 2000 });
    const [master, replicas] = [await cluster.master(), await cluster.replicas()];
    const { app } = await startService(library, { imports: [BullModule.registerQueue({ name: 'mails' })] });
    const mails = app.get<Queue>(getQueueToken('mails')).on('error', () => {});
    await mails.add('welcome', {}, { jobId: 'first' });

    // With a wrong password, the replicas cannot reconnect.
    const setPassword = (value: string) =>
      Promise.all(replicas.map((replica) => replica.command('CONFIG', 'SET', 'masterauth', value)));
    const [, password] = (await master.command('CONFIG', 'GET', 'masterauth')) as [string, string];
    await setPassword('wrong');
    await master.command('CLIENT', 'KILL', 'TYPE', 'replica');
    const added = retryInDoubt(() => mails.add('welcome', {}, { jobId: 'second' }));
    await until(() => master.command('EXISTS', 'bull:mails:second'));
    await cluster.kill(master);
    await setPassword(password);
    await cluster.masterAfter(master);

    await added;
    expect(await mails.getRanges(['waiting'], 0, -1, true)).toEqual(['first', 'second']);
  });

  test('the limiter starts a count of its own while Redis cannot count, fires no alert, and keeps its count', async () => {
    const cluster = await startServers({ ...withoutFailover, replicas: 2 });
    const service = await startService(library);
    const status = async () => (await service.get('/prices/tea')).status;
    const master = await cluster.master();
    await untilLimited(service);

    await cluster.freeze(master);
    expect(await status()).toBe(200);
    await cluster.thaw(master);
    await eventually(async () => expect(await status()).toBe(429));

    await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    expect(await status()).toBe(200);
    await master.command('CLIENT', 'UNPAUSE');
    await eventually(async () => expect(await status()).toBe(429));
    const metrics = await (await service.get('/metrics')).text();
    expect(metrics).toMatch(/^switchmaster_rejected_commands_total.*IN_DOUBT"\} 0$/m);

    await cluster.kill(master);
    for (let i = 0; i < 3; i++) expect(await status()).toBe(200);
    expect((await service.get('/metrics')).status).toBe(200);
    expect((await service.get('/ready')).status).toBe(503);

    await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', 2000);
    await cluster.masterAfter(master);
    await eventually(async () => expect(await status()).toBe(429), { intervalMs: 250 });
  });

  test('while Redis does not reply in time, the limit still applies to each instance', async () => {
    const cluster = await startServers(withoutFailover);
    const service = await startService(library);
    const master = await cluster.master();
    await cluster.freeze(master);
    const responses = await Promise.all(Array.from({ length: 120 }, () => service.get('/prices/tea')));
    await cluster.thaw(master);
    expect(responses.filter(({ status }) => status === 429)).toHaveLength(20);
  });

  test('in an outage, an order times out, nothing is printed, and a retry adds one job', async () => {
    const printed = vi.spyOn(console, 'error').mockReturnValue();
    onTestFinished(() => printed.mockRestore());
    const cluster = await startServers(withoutFailover);
    setVariables({ COMMAND_TIMEOUT_MS: '1000' });
    const { app, queue, ...service } = await startService(library);
    const { worker } = app.get(OrdersProcessor);
    expect(worker.opts.connection).toBe(app.get(getRedisToken({ client: 'resending' })));
    await worker.waitUntilReady();
    const master = await cluster.master();

    await cluster.kill(master);
    await eventually(async () => expect((await service.get('/ready')).status).toBe(503));
    await expect(queue.add('ship', { id: 1, item: 'tea' }, { jobId: 'order-1' })).rejects.toThrow(
      'timed out',
    );
    expect((await service.put('/orders/1', { item: 'tea' })).status).toBe(503);

    await cluster.restart(master);
    await until(async () => (await service.put('/orders/1', { item: 'tea' })).ok, { timeoutMs: 30_000 });
    await eventually(async () => expect(await queue.getCompletedCount()).toBe(1), { timeoutMs: 20_000 });
    expect(printed).not.toHaveBeenCalled();
  });

  test.each(Object.entries(outages))(
    'while %s, orders get 503, and no request logs an error',
    async (_, begin) => {
      const cluster = await startServers(withoutFailover);
      setVariables({ COMMAND_TIMEOUT_MS: '1000' });
      const service = await startService(library);
      await until(async () => (await service.put('/orders/1', { item: 'tea' })).ok, { timeoutMs: 30_000 });
      await eventually(async () => expect(await service.queue.getCompletedCount()).toBe(1));

      await begin(cluster);
      // The first requests are in flight when the outage is noticed.
      for (const id of [2, 3]) {
        const responses = await Promise.all([
          service.get('/orders/9'),
          service.put(`/orders/${id}`, { item: 'tea' }),
          service.get('/prices/tea'),
        ]);
        expect(responses.map(({ status }) => status)).toEqual([expect.toBeOneOf([404, 503]), 503, 200]);
      }
      expect(service.logError.mock.calls.filter(([logged]) => logged instanceof Error)).toEqual([]);
    },
    120_000,
  );

  test('a limiter on the default client counts every login of a planned failover, and fails none', async () => {
    const cluster = await startServers({ sentinels: 1, downAfterMs: 30_000 });
    const { app } = await startService(library);
    const storage = new RateLimitStorage(app.get<RunScript>(RUN_SCRIPT));
    const passed = async (length: number): Promise<number> => {
      const attempts = Array.from({ length }, () => storage.increment('ada', 60_000, 5, 60_000, 'login'));
      return (await Promise.all(attempts)).filter(({ isBlocked }) => !isBlocked).length;
    };
    expect(await passed(2)).toBe(2);

    const held = new Promise((resolve) => app.get<Resolver>(getResolverToken()).on('hold', resolve));
    const [during] = await Promise.all([held.then(() => passed(20)), cluster.failover()]);
    expect(during).toBe(3);
  });

  test('the service starts without Redis, serves prices, and ships orders once Redis is there', async () => {
    const cluster = await startServers(withoutFailover);
    const master = await cluster.master();
    await cluster.kill(master);
    const service = await startService(library);
    expect(await (await service.get('/prices/tea')).json()).toEqual({ item: 'tea', price: 3 });

    await cluster.restart(master);
    await until(async () => (await service.put('/orders/1', { item: 'tea' })).ok, { timeoutMs: 30_000 });
    await eventually(async () => expect(await service.queue.getCompletedCount()).toBe(1), {
      timeoutMs: 20_000,
    });
  });

  test('the service closes although Redis was never there', async () => {
    // socket.io's adapter does not handle the rejection of its subscriptions.
    const ignore = () => {};
    process.on('unhandledRejection', ignore);
    onTestFinished(() => void process.off('unhandledRejection', ignore));
    const cluster = await startServers(withoutFailover);
    await cluster.stopSentinel(0);
    const { app } = await startService(library);

    const closed = vi.fn<() => void>();
    void app.close().then(closed);
    await eventually(() => expect(closed).toHaveBeenCalled(), { timeoutMs: 30_000 });
  });

  test.each([
    'the master is down',
    'the master hangs',
    'no replica confirms writes',
    'the master refuses writes without a replica',
  ] as const)('while %s, a running job does not block the shutdown', async (outage) => {
    const cluster = await startServers(withoutFailover);
    const job = Promise.withResolvers<void>();
    const run = vi.spyOn(OrdersProcessor.prototype, 'process').mockReturnValue(job.promise);
    onTestFinished(() => run.mockRestore());
    const { app, queue } = await startService(library);
    await eventually(() => queue.add('ship', {}, { jobId: 'order-1' }), { timeoutMs: 30_000 });
    await until(() => run.mock.calls.length > 0);
    await outages[outage](cluster);

    const closed = vi.fn<() => void>();
    void app.close().then(closed);
    job.resolve();
    await eventually(() => expect(closed).toHaveBeenCalled(), { timeoutMs: 30_000 });
  });

  test('in an outage, an order that the shutdown interrupts gets 503', async () => {
    const cluster = await startServers(withoutFailover);
    setVariables({ COMMAND_TIMEOUT_MS: '40000' });
    const { app, ...service } = await startService(library);
    await cluster.kill(await cluster.master());
    const place = vi.spyOn(app.get(OrdersService), 'place');
    const request = service.put('/orders/1', { item: 'tea' });
    await until(() => place.mock.calls.length > 0);

    await app.close();
    expect((await request).status).toBe(503);
  });

  test('in an outage, a request in cache.set() does not delay the shutdown for its 60 s', async () => {
    const cluster = await startServers(withoutFailover);
    const { app, ...service } = await startService(library);
    await service.put('/prices/tea', { price: 4 });
    await cluster.kill(await cluster.master());
    // Reading the price would miss, and a set() after a miss does not wait.
    const set = vi.spyOn(app.get<Cache>(CACHE_MANAGER), 'set');
    const request = service.put('/prices/tea', { price: 5 });
    await until(() => set.mock.calls.length > 0);

    const closingAt = performance.now();
    const repliedAt = request.then(() => performance.now());
    const closed = vi.fn<() => void>();
    void app.close().then(closed);
    await eventually(() => expect(closed).toHaveBeenCalled(), { timeoutMs: 30_000 });
    expect((await request).status).toBe(200);
    // A set() that has failed by itself would prove nothing.
    expect((await repliedAt) - closingAt).toBeGreaterThan(5000);
  });
});
