import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { getQueueToken } from '@nestjs/bullmq';
import type { Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { ClientProxy } from '@nestjs/microservices';
import type { TestingModule } from '@nestjs/testing';
import type { Resolver } from '@switchmaster/core';
import {
  parseExamples,
  runExample,
  type Example,
  type ExampleResult,
} from '@switchmaster/test-support/readme';
import { startCluster, type Cluster } from '@switchmaster/testing';
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { firstValueFrom, timeout } from 'rxjs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { sentinelTransport } from '../src/microservices/index.ts';
import { SwitchmasterHealthIndicator } from '../src/terminus/index.ts';
import { start } from './applications.ts';

const examples = parseExamples(await readFile(new URL('../README.md', import.meta.url), 'utf8'));
const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const inAnyModule = { strict: false };
/** The first example is a program, and all others are parts of one. */
const bootstrapCall = 'void bootstrap();';

interface Cache {
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown): Promise<unknown>;
}

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, names: ['mymaster', 'jobs'] });
});
afterAll(() => cluster.stop());

const executed = new Set<Example>();

/** Runs the example that has `words` in it, with `append` behind it. */
async function run(snippet: string, append: string, before = ''): Promise<ExampleResult> {
  const example = examples.find(({ code }) => code.includes(snippet));
  if (!example) throw new Error(`no example has ${snippet}`);
  executed.add(example);
  const code = `${before}${example.code}`.replace(bootstrapCall, '');
  return await runExample(
    { ...example, code },
    {
      from: import.meta.url,
      // Packages that only the store needs are those of the store.
      alsoFrom: [here('../../cache-manager/package.json')],
      // Beside the tests, where the compiler options are those of an application.
      inside: here('.'),
      sentinels: cluster.sentinels,
      append,
    },
  );
}

async function moduleOf(snippet: string, name = 'AppModule'): Promise<Type> {
  const { exports } = await run(snippet, `export { ${name} };`);
  return exports[name] as Type;
}

test('the program counts visits', async () => {
  expect((await run(bootstrapCall, 'await bootstrap();')).output).toEqual(examples[0]?.expectedOutput);
});

test('the cache keeps a value', async () => {
  await using running = await start([
    await moduleOf(bootstrapCall),
    await moduleOf('createStore', 'CachingModule'),
  ]);
  const cache = running.app.get<Cache>('CACHE_MANAGER', inAnyModule);
  await cache.set('user:1', 'Ada');
  expect(await cache.get('user:1')).toBe('Ada');
});

test('the connection of forRootAsync() reaches Redis', async () => {
  await using running = await start([await moduleOf('forRootAsync', 'connection')]);
  expect(await running.app.get<Redis>(getRedisToken(), inAnyModule).ping()).toBe('PONG');
});

test('clients of one connection share its data', async () => {
  await using running = await start([await moduleOf('blocking')]);
  await running.app.get<Redis>(getRedisToken('jobs'), inAnyModule).rpush('queue', 'a job');
  const blocking = getRedisToken({ connectionName: 'jobs', client: 'blocking' });
  expect(await running.app.get<Redis>(blocking, inAnyModule).blpop('queue', 1)).toEqual(['queue', 'a job']);
});

test('the queue takes a job', async () => {
  await using running = await start([
    await moduleOf(bootstrapCall),
    await moduleOf('BullModule', 'QueueModule'),
  ]);
  const job = await running.app
    .get<Queue>(getQueueToken('letters'), inAnyModule)
    .add('letter', { to: 'Ada' });
  expect(await job.getState()).toBe('waiting');
});

test('the health check says up', async () => {
  const { sentinels } = cluster;
  const connection = SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, client: ioredis() });
  await using running = await start([connection, await moduleOf('HealthCheck', 'HealthModule')]);
  const { redis } = await running.app.get(SwitchmasterHealthIndicator, inAnyModule).pingCheck('redis');
  expect(redis.status).toBe('up');
});

test('the microservice adds', async () => {
  const transport = sentinelTransport({ name: 'mymaster', sentinels: cluster.sentinels });
  const AppModule = await moduleOf('sentinelTransport');
  const service = await NestFactory.createMicroservice(AppModule, { ...transport, logger: false });
  await service.listen();
  const sum = service.get<ClientProxy>('ADDER', inAnyModule).send<number>('add', [1, 2]);
  expect(await firstValueFrom(sum.pipe(timeout(10_000)))).toBe(3);
  await service.close();
});

test('the application is tested without Redis', async () => {
  const { output } = await run(
    'replaceRedis',
    'console.log(await testing.get(Visits, { strict: false }).count()); await testing.close();',
    examples[0]?.code,
  );
  expect(output).toEqual(['42']);
});

test('a test plays a failover', async () => {
  const { exports } = await run('FakeResolver', 'export { testing };');
  const testing = exports['testing'] as TestingModule;
  expect(testing.get<Resolver>(getResolverToken()).topology.master?.port).toBe(6380);
  await testing.close();
});

test('every example was played', () => {
  expect(examples.filter((example) => !executed.has(example))).toEqual([]);
});
