import { once, type EventEmitter } from 'node:events';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { getQueueToken } from '@nestjs/bullmq';
import {
  Controller,
  Get,
  type INestApplication,
  type ModuleMetadata,
  type Type,
  type WebSocketAdapter,
} from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { ClientProxy } from '@nestjs/microservices';
import { HealthCheckService } from '@nestjs/terminus';
import { Test, type TestingModule } from '@nestjs/testing';
import { SkipThrottle } from '@nestjs/throttler';
import { WebSocketGateway, WebSocketServer } from '@nestjs/websockets';
import { withSentinels } from '@switchmaster/test-support/examples';
import {
  parseExamples,
  runExample,
  type Example,
  type ExampleResult,
} from '@switchmaster/test-support/readme';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import type { Job, Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { firstValueFrom, timeout, TimeoutError } from 'rxjs';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { getRedisToken } from '../src/index.ts';
import { sentinelTransport } from '../src/microservices/index.ts';

import { SwitchmasterHealthIndicator } from '../src/terminus/index.ts';
import { start } from './applications.ts';

const pages = await Promise.all(
  ['../README.md', '../../../docs/nestjs-recipes.md'].map((page) =>
    readFile(new URL(page, import.meta.url), 'utf8'),
  ),
);
const examples = pages.flatMap((page) => parseExamples(page));
const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const inAnyModule = { strict: false };
/** Identifies the example with the root module. */
const rootModule = 'export class AppModule';

interface Cache {
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown): Promise<unknown>;
}

interface Producer {
  send(to: string, jobId: string): Promise<Job>;
}

interface Shop {
  price(item: string): Promise<number>;
  order(item: string, jobId: string): Promise<Job>;
}

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, names: ['mymaster', 'jobs'] });
});
afterAll(() => cluster.stop());

const executed = new Set<Example>();

function exampleOf(snippet: string): Example {
  const example = examples.find(({ code }) => code.includes(snippet));
  if (!example) throw new Error(`no example has ${snippet}`);
  executed.add(example);
  return example;
}

/** Runs the example that contains `snippet`, changed by `edit` and followed by the code in `append`. */
async function run(snippet: string, append: string, edit = (code: string) => code): Promise<ExampleResult> {
  const example = exampleOf(snippet);
  const code = edit(example.code).replaceAll(/^export /gm, '');
  return await runExample(
    { ...example, code },
    {
      from: import.meta.url,

      // This folder's compiler options enable Nest's decorators.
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

test('the service counts visits', async () => {
  const { exports } = await run(rootModule, 'export { AppModule, Visits };');
  const { AppModule, Visits } = exports as { AppModule: Type; Visits: Type };
  await using running = await start([AppModule]);
  expect(await running.app.get<{ count(): Promise<number> }>(Visits).count()).toBe(1);
});

test('the cache stores a value', async () => {
  const { exports } = await run('createStore', 'export { CachingModule, Users };');
  const { CachingModule, Users } = exports as { CachingModule: Type; Users: Type };
  await using running = await start([await moduleOf(rootModule), CachingModule]);
  const cache = running.app.get<Cache>('CACHE_MANAGER', inAnyModule);
  await running.app.get<{ name(id: number): Promise<string> }>(Users).name(1);
  expect(await cache.get('user:1')).toBe('Ada');
});

test('forRootAsync() reads its options from ConfigService', async () => {
  const hosts = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join(',');
  vi.stubEnv('REDIS_URL', `redis+sentinel://${hosts}/mymaster`);
  onTestFinished(() => void vi.unstubAllEnvs());
  await using running = await start([await moduleOf('useFactory: (config')]);
  expect(await running.app.get<Redis>(getRedisToken(), inAnyModule).ping()).toBe('PONG');
});

test.each(['sentinel: { password }', 'optionsFromEnv()'])('the module with %s logs in', async (snippet) => {
  const password = 'secret';
  await using own = await startCluster({
    replicas: 0,
    sentinels: 1,
    nodePassword: password,
    sentinelPassword: password,
  });
  vi.stubEnv('REDIS_SENTINEL_NAME', own.name);
  vi.stubEnv('REDIS_SENTINELS', own.sentinels.map(({ host, port }) => `${host}:${port}`).join(','));
  vi.stubEnv('REDIS_SENTINEL_PASSWORD', password);
  vi.stubEnv('REDIS_PASSWORD', password);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { exports } = await run(snippet, 'export { AppModule };', (code) =>
    withSentinels(code, own.sentinels),
  );
  await using running = await start([exports['AppModule'] as Type]);
  expect(await running.app.get<Redis>(getRedisToken(), inAnyModule).ping()).toBe('PONG');
});

@Controller()
class Hello {
  @Get()
  hello(): string {
    return 'hello';
  }
}

/** Starts an HTTP application that is closed when the test ends. */
async function listen(
  metadata: ModuleMetadata,
  prepare?: (app: INestApplication) => void,
): Promise<INestApplication> {
  const testing = await Test.createTestingModule(metadata).compile();
  const app = testing.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  prepare?.(app);
  await app.listen(0, '127.0.0.1');
  return app;
}

test('the entries of CacheInterceptor expire', async () => {
  const app = await listen({
    imports: [await moduleOf(rootModule), await moduleOf('createStore', 'CachingModule')],
  });
  const master = await cluster.master('mymaster');
  await eventually(async () => {
    expect(await (await fetch(`${await app.getUrl()}/users`)).json()).toEqual(['Ada']);
    expect(await master.command('TTL', 'app::/users')).toBeGreaterThan(0);
  });
});

test('the throttler counts requests across applications', async () => {
  const imports = [await moduleOf(rootModule), await moduleOf('ThrottlerModule', 'RateLimitModule')];
  const apps = [
    await listen({ imports, controllers: [Hello] }),
    await listen({ imports, controllers: [Hello] }),
  ];
  const responses: Response[] = [];
  for (let i = 0; i < 6; i++) for (const app of apps) responses.push(await fetch(await app.getUrl()));
  expect(responses.map(({ status }) => status)).toEqual([...Array<number>(10).fill(200), 429, 429]);
  expect(Number(responses.at(-1)?.headers.get('retry-after'))).toSatisfy((s: number) => s > 0 && s <= 60);
});

test('with @SkipThrottle(), the metrics have no limit, and are served in an outage', async () => {
  await using own = await startCluster({ replicas: 0, sentinels: 1 });
  const root = await run(rootModule, 'export { AppModule };', (code) => withSentinels(code, own.sentinels));
  const { exports } = await run('registerMetrics', 'export { MetricsController, MetricsModule, register };');
  onTestFinished(() => (exports['register'] as { clear(): void }).clear());
  SkipThrottle()(exports['MetricsController'] as Type);
  const modules = [root.exports['AppModule'], exports['MetricsModule']] as Type[];
  const app = await listen({ imports: [...modules, await moduleOf('ThrottlerModule', 'RateLimitModule')] });
  const scrape = async (): Promise<number> => (await fetch(`${await app.getUrl()}/metrics`)).status;

  for (let i = 0; i < 11; i++) expect(await scrape()).toBe(200);
  await own.kill(await own.master());
  expect(await scrape()).toBe(200);
});

@WebSocketGateway()
class Gateway {
  @WebSocketServer() server!: Pick<EventEmitter, 'on'> & { serverSideEmit(event: string): void };
}

test('the socket.io adapter delivers events between applications', async () => {
  const { exports } = await run('createAdapter', 'export { RedisIoAdapter, socketClients };');
  const Adapter = exports['RedisIoAdapter'] as new (app: INestApplication) => WebSocketAdapter;
  const metadata = {
    imports: [await moduleOf(rootModule), exports['socketClients'] as Type],
    providers: [Gateway],
  };
  const startServer = async (): Promise<Gateway['server']> =>
    (await listen(metadata, (app) => app.useWebSocketAdapter(new Adapter(app)))).get(Gateway).server;
  const [sender, receiver] = [await startServer(), await startServer()];
  let received = 0;
  receiver.on('hello', () => received++);
  await eventually(() => {
    sender.serverSideEmit('hello');
    expect(received).toBeGreaterThan(0);
  });
});

test('clients of one connection share its data', async () => {
  await using running = await start([await moduleOf(rootModule), await moduleOf('blocking', 'JobsModule')]);
  await running.app.get<Redis>(getRedisToken('jobs'), inAnyModule).rpush('queue', 'a job');
  const blocking = getRedisToken({ connectionName: 'jobs', client: 'blocking' });
  expect(await running.app.get<Redis>(blocking, inAnyModule).blpop('queue', 1)).toEqual(['queue', 'a job']);
});

test('the queue processes a job, and ignores a retry', async () => {
  const { exports } = await run('BullModule', 'export { Letters, QueueModule };');
  const { Letters, QueueModule } = exports as { Letters: Type<Producer>; QueueModule: Type };
  await using running = await start([await moduleOf(rootModule), QueueModule], {
    providers: [{ provide: 'producer', useExisting: Letters }],
  });
  const job = await running.app.get<Producer>('producer').send('Ada', 'letter-1');
  await eventually(async () => expect(await job.getState()).toBe('completed'));
  await running.app.get<Producer>('producer').send('Ada', 'letter-1');
  const queue = running.app.get<Queue>(getQueueToken('letters'), inAnyModule);
  expect(await queue.getJobCountByTypes('waiting', 'active', 'completed')).toBe(1);
});

test('the recipe with a cache and a queue needs no other module, and works across a failover', async () => {
  await using own = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 30_000 });
  const { exports } = await run('class Shop', 'export { AppModule, Shop };', (code) =>
    withSentinels(code, own.sentinels),
  );
  await using running = await start([exports['AppModule'] as Type]);
  const shop = running.app.get(exports['Shop'] as Type<Shop>);
  const queue = running.app.get<Queue>(getQueueToken('orders'), inAnyModule);
  const old = await own.master();
  expect(await shop.price('tea')).toBe(3);
  await shop.order('tea', 'order-1');
  await eventually(async () => expect(await queue.getCompletedCount()).toBe(1));

  await own.failover();
  await own.masterAfter(old);
  const master = await own.settled();
  await shop.order('milk', 'order-2');

  expect(await master.command('TTL', 'app::price:tea')).toBeGreaterThan(0);
  await eventually(async () => expect(await queue.getCompletedCount()).toBe(2));
});

test('after a crash, the producer times out, prints nothing, and adds its job later', async () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue();
  await using own = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const root = await run(rootModule, 'export { AppModule };', (code) => withSentinels(code, own.sentinels));
  const { exports } = await run('BullModule', 'export { Letters, QueueModule };', (code) =>
    code.replace('15_000', '300'),
  );
  const { Letters, QueueModule } = exports as { Letters: Type<Producer>; QueueModule: Type };
  await using running = await start([root.exports['AppModule'] as Type, QueueModule]);
  const queue = running.app.get<Queue>(getQueueToken('letters'), inAnyModule);
  await queue.waitUntilReady();
  const client = running.app.get<Redis>(getRedisToken({ client: 'bullmq' }), inAnyModule);
  const failed = once(client, 'error');
  const master = await own.master();

  await own.kill(master);
  await expect(running.app.get(Letters).send('Ada', 'letter-1')).rejects.toThrow(TimeoutError);
  await failed;
  await own.restart(master);

  await eventually(async () => expect(await queue.getCompletedCount()).toBe(1));
  expect(printed).not.toHaveBeenCalled();
});

test('the metrics name the master', async () => {
  const { exports } = await run('registerMetrics', 'export { MetricsModule, register };');
  const { MetricsModule, register } = exports as { MetricsModule: Type; register: { clear(): void } };
  onTestFinished(() => register.clear());
  const app = await listen({ imports: [await moduleOf(rootModule), MetricsModule] });
  const response = await fetch(`${await app.getUrl()}/metrics`);
  const { address } = await cluster.master('mymaster');
  expect(response.headers.get('content-type')).toContain('text/plain');
  expect(await response.text()).toContain(
    `switchmaster_master{master_name="mymaster",master_address="${address}"} 1`,
  );
});

test('the health check reports up', async () => {
  const { exports } = await run('HealthCheck', 'export { HealthModule, ReadinessController };');
  // What `emitDecoratorMetadata` adds in an application.
  const parameters = [HealthCheckService, SwitchmasterHealthIndicator];
  Reflect.defineMetadata('design:paramtypes', parameters, exports['ReadinessController'] as Type);
  const app = await listen({ imports: [await moduleOf(rootModule), exports['HealthModule'] as Type] });
  const response = await fetch(`${await app.getUrl()}/ready`);
  const { address } = await cluster.master('mymaster');
  expect(await response.json()).toMatchObject({
    status: 'ok',
    details: { redis: { status: 'up', master: address } },
  });
});

test('the microservice adds', async () => {
  const transport = sentinelTransport({ name: 'mymaster', sentinels: cluster.sentinels });
  const AppModule = await moduleOf('sentinelTransport', 'AdderModule');
  const service = await NestFactory.createMicroservice(AppModule, { ...transport, logger: false });
  await service.listen();
  const sum = service.get<ClientProxy>('ADDER', inAnyModule).send<number>('add', [1, 2]);
  expect(await firstValueFrom(sum.pipe(timeout(10_000)))).toBe(3);
  await service.close();
});

test('a service is tested with a mock', async () => {
  const append = 'console.log(await testing.get(Visits).count());';
  const { output } = await run(
    'provide: getRedisToken()',
    append,
    (code) => exampleOf('class Visits').code + code,
  );
  expect(output).toEqual(['42']);
});

test('an application with the cache and BullMQ is tested without Redis', async () => {
  vi.stubEnv('REDIS_URL', 'redis://unused');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { exports } = await run('BullModule', 'export { LettersProcessor, QueueModule };');
  const imports = [
    await moduleOf('useFactory: (config'),
    await moduleOf('createStore', 'CachingModule'),
    exports['QueueModule'],
  ];
  const AppModule = {
    module: class extends Object {},
    imports,
    providers: [await moduleOf('class Visits', 'Visits')],
  };
  vi.stubGlobal('AppModule', AppModule);
  vi.stubGlobal('LettersProcessor', exports['LettersProcessor']);
  onTestFinished(() => void vi.unstubAllGlobals());
  const result = await run('replaceRedis', 'export { moduleFixture };', (code) =>
    code.replace('const moduleFixture', `${exampleOf('overrideProvider').code}$&`),
  );
  const testing = result.exports['moduleFixture'] as TestingModule;
  onTestFinished(() => testing.close());
  await testing.init();
  const cache = testing.get<Cache>('CACHE_MANAGER', inAnyModule);
  await cache.set('user:1', 'Ada');
  const visits = testing.get<{ count(): Promise<number> }>(AppModule.providers[0] as Type);
  expect([await cache.get('user:1'), await visits.count()]).toEqual(['Ada', 42]);
});

test('every example was run', () => {
  expect(examples.filter((example) => !executed.has(example))).toEqual([]);
});
