import { BullModule, getQueueToken, Processor, WorkerHost } from '@nestjs/bullmq';
import { expectNoLeaks, snapshotHandles, startCluster } from '@switchmaster/testing';
import type { Job, Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { getRedisToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { start } from './applications.ts';

class Doubler extends WorkerHost {
  override async process({ data }: Job<number>): Promise<number> {
    return data * 2;
  }
}
Processor('numbers')(Doubler);

test("a worker processes jobs across a planned failover, regardless of the default client's commandTimeout", async () => {
  const before = snapshotHandles();
  await using cluster = await startCluster({ replicas: 1 });
  const { name, sentinels } = cluster;
  // Shorter than the failover. It must not apply to the worker's client.
  const client = ioredis({ commandTimeout: 200 });
  const queues = SwitchmasterModule.forFeature({ bullmq: ioredis({ maxRetriesPerRequest: null }) });
  const { app } = await start(
    [
      SwitchmasterModule.forRoot({ name, sentinels, client }),
      BullModule.forRootAsync({
        imports: [queues],
        inject: [getRedisToken({ client: 'bullmq' })],
        useFactory: (connection: Redis) => ({ connection }),
      }),
      BullModule.registerQueue({ name: 'numbers' }),
    ],
    { providers: [Doubler] },
  );
  const queue = app.get<Queue>(getQueueToken('numbers'), { strict: false });
  const { worker } = app.get(Doubler);
  const double = async (number: number): Promise<unknown> => {
    const done = once(worker, 'completed');
    await queue.add('double', number);
    const [job] = (await done) as [Job];
    return job.returnvalue;
  };
  const failures: Error[] = [];
  worker.on('error', (error) => failures.push(error));

  expect(await double(1)).toBe(2);
  await cluster.failover();
  expect(await double(2)).toBe(4);
  expect(failures).toEqual([]);

  await app.close();
  await expectNoLeaks(before);
});

test('an application with a worker closes although Redis was never available', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  await cluster.kill(await cluster.master());
  // BullMQ prints connection errors that have no listener.
  const print = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => print.mockRestore());
  const { name, sentinels } = cluster;
  const client = ioredis({ maxRetriesPerRequest: null });
  const { app } = await start(
    [
      SwitchmasterModule.forRoot({ name, sentinels, client, startup: 'background', shutdownTimeoutMs: 200 }),
      BullModule.forRootAsync({
        inject: [getRedisToken()],
        useFactory: (connection: Redis) => ({ connection }),
      }),
      BullModule.registerQueue({ name: 'numbers' }),
    ],
    { providers: [Doubler] },
  );
  const redis = app.get<Redis>(getRedisToken());
  await app.close();
  expect(redis.status).toBe('end');
});

test.each([0, 1, 2])('an application closes during a job, with import order %i', async (first) => {
  const before = snapshotHandles();
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  const { name, sentinels } = cluster;
  const clients = SwitchmasterModule.forFeature({ bullmq: ioredis({ maxRetriesPerRequest: null }) });
  const modules = [
    BullModule.registerQueue({ name: 'letters' }),
    SwitchmasterModule.forRoot({ name, sentinels, client: ioredis() }),
    BullModule.forRootAsync({
      imports: [clients],
      inject: [getRedisToken({ client: 'bullmq' })],
      useFactory: (connection: Redis) => ({ connection }),
    }),
  ];
  let began = (): void => {};
  const working = new Promise<void>((resolve) => (began = resolve));
  let end = (): void => {};
  const mayEnd = new Promise<void>((resolve) => (end = resolve));
  class Letters extends WorkerHost {
    override async process(): Promise<string> {
      began();
      await mayEnd;
      return 'sent';
    }
  }
  Processor('letters')(Letters);
  const { app } = await start([...modules.slice(first), ...modules.slice(0, first)], {
    providers: [Letters],
  });
  const done = once(app.get(Letters).worker, 'completed');
  await app.get<Queue>(getQueueToken('letters'), { strict: false }).add('letter', {});
  await working;
  const closed = app.close();
  setImmediate(end);
  const [job] = (await done) as [Job];
  expect(job.returnvalue).toBe('sent');
  await closed;
  await expectNoLeaks(before);
});
