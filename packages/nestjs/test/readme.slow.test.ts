import type { EventEmitter } from 'node:events';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import {
  Controller,
  Get,
  type DynamicModule,
  type INestApplication,
  type ModuleMetadata,
  type Type,
  type WebSocketAdapter,
} from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { MessagePattern, type ClientProxy } from '@nestjs/microservices';
import { Test, type TestingModule } from '@nestjs/testing';
import { SkipThrottle } from '@nestjs/throttler';
import { WebSocketGateway, WebSocketServer } from '@nestjs/websockets';
import { closedPort } from '@switchmaster/test-support/closed-port';
import {
  parseExamples,
  runExample,
  type Example,
  type ExampleResult,
} from '@switchmaster/test-support/readme';
import { eventually, startCluster, until, type Cluster } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { firstValueFrom, timeout } from 'rxjs';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { getRedisToken } from '../src/index.ts';
import type { SentinelTransport } from '../src/microservices/index.ts';
import { start } from './applications.ts';
import { loadApplication, recipes } from './example-page.ts';

const readme = await readFile(new URL('../README.md', import.meta.url), 'utf8');
const examples = [...parseExamples(readme), ...recipes];
const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const inAnyModule = { strict: false };
/** Identifies the example with the root module. */
const rootModule = 'export class AppModule';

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

/** Loads the module `name` from an example, with a connection to these sentinels that waits only briefly. */
async function moduleOn(
  { sentinels }: Pick<Cluster, 'sentinels'>,
  snippet: string,
  name: string,
): Promise<Type> {
  const options = `sentinels: ${JSON.stringify(sentinels)}, logger: false, startupTimeoutMs: 500, shutdownTimeoutMs: 100, shutdownOutageMs: 100,`;
  const { exports } = await run(snippet, `export { ${name} };`, (code) =>
    code.replace('logger: false,', '').replace(/sentinels: .*/, options),
  );
  return exports[name] as Type;
}

/** Starts the throttler on its own deployment. Returns a function that sends a request, and returns its status. */
async function startThrottler(own: Pick<Cluster, 'sentinels'>): Promise<() => Promise<number>> {
  const imports = [
    await moduleOn(own, rootModule, 'AppModule'),
    await moduleOn(own, 'ThrottlerModule', 'RateLimitModule'),
  ];
  const url = await (await listen({ imports, controllers: [Hello] })).getUrl();
  return async () => (await fetch(url)).status;
}

test('the throttler lets requests pass while Redis cannot answer, and keeps its count', async () => {
  const own = await startCluster({ sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => own.stop());
  const request = await startThrottler(own);
  const statuses = new Set<number>();
  const untilLimited = (): Promise<void> =>
    eventually(async () => {
      const status = await request();
      statuses.add(status);
      expect(status).toBe(429);
    });
  await untilLimited();

  const first = await own.master();
  await own.failover();
  let isOver = false;
  await Promise.all([
    own.masterAfter(first).finally(() => (isOver = true)),
    until(async () => statuses.add(await request()) && isOver, { timeoutMs: 60_000 }),
  ]);
  await untilLimited();
  expect(statuses).toEqual(new Set([200, 429]));

  const second = await own.settled();
  await second.command('CONFIG', 'SET', 'min-replicas-to-write', 5);
  expect(await request()).toBe(200);
  await second.command('CONFIG', 'SET', 'min-replicas-to-write', 0);
  await untilLimited();

  await own.freeze(second);
  expect(await request()).toBe(200);
  await own.kill(second);
  // The sentinels wait for a minute, so these requests do not wait for a new master.
  for (let i = 0; i < 3; i++) expect(await request()).toBe(200);
  await own.sentinelHandles[0]?.command('SENTINEL', 'SET', own.name, 'down-after-milliseconds', 1000);
  await own.masterAfter(second);
  await untilLimited();
  expect(statuses).toEqual(new Set([200, 429]));
}, 120_000);

test('the throttler starts without Redis, and lets requests pass', async () => {
  const request = await startThrottler({ sentinels: [{ host: '127.0.0.1', port: closedPort }] });
  for (let i = 0; i < 11; i++) expect(await request()).toBe(200);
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

test('with @SkipThrottle(), the metrics have no limit, omit the limiter, and are served in an outage', async () => {
  await using own = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  vi.stubEnv('REDIS_SENTINELS', own.sentinels.map(({ host, port }) => `${host}:${port}`).join());
  vi.stubEnv('REDIS_SENTINEL_NAME', own.name);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { AppModule, StatusController } = await loadApplication((code) =>
    code.replace('...optionsFromEnv(),', '$& shutdownTimeoutMs: 100, shutdownOutageMs: 100,'),
  );
  SkipThrottle()(StatusController);
  const imports = [AppModule, await moduleOn(own, 'ThrottlerModule', 'RateLimitModule')];
  const url = await (await listen({ imports, controllers: [Hello] })).getUrl();
  const scrape = (): Promise<Response> => fetch(`${url}/metrics`);
  for (let i = 0; i < 11; i++) expect((await scrape()).status).toBe(200);

  const master = await own.master();
  await eventually(async () => expect((await fetch(url)).status).toBe(429));
  await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  expect((await fetch(url)).status).toBe(200);
  expect(await (await scrape()).text()).toMatch(/^switchmaster_rejected_commands_total.*IN_DOUBT"\} 0$/m);
  await master.command('CLIENT', 'UNPAUSE');

  await own.kill(master);
  expect((await scrape()).status).toBe(200);
});

test('an invalid option of the module fails the startup, but one of the client library does not', async () => {
  const withOption = async (before: string, option: string): Promise<Type> => {
    const edit = (code: string): string => code.replace(before, `${option}, $&`);
    return (await run(rootModule, 'export { AppModule };', edit)).exports['AppModule'] as Type;
  };
  const starting = withOption('client: ioredis', "startup: 'soon'").then((root) => start([root]));
  await expect(starting).rejects.toThrow('startup');
  await using running = await start([await withOption('commandTimeout', "noDelay: 'soon'")]);
  expect(await running.app.get<Redis>(getRedisToken(), inAnyModule).ping()).toBe('PONG');
});

test('clients of one connection share its data', async () => {
  await using running = await start([await moduleOf(rootModule), await moduleOf('blocking', 'JobsModule')]);
  await running.app.get<Redis>(getRedisToken('jobs'), inAnyModule).rpush('queue', 'a job');
  const blocking = getRedisToken({ connectionName: 'jobs', client: 'blocking' });
  expect(await running.app.get<Redis>(blocking, inAnyModule).blpop('queue', 1)).toEqual(['queue', 'a job']);
});

@Controller()
class Adder {
  @MessagePattern('add')
  add(numbers: number[]): number {
    return numbers.reduce((a, b) => a + b);
  }
}

test('the microservice adds', async () => {
  const { exports } = await run('sentinelTransport', 'export { adderClient, transport };');
  const { adderClient, transport } = exports as { adderClient: DynamicModule; transport: SentinelTransport };
  const root = { module: class extends Object {}, imports: [adderClient], controllers: [Adder] };
  const service = await NestFactory.createMicroservice(root, { ...transport, logger: false });
  await service.listen();
  const sum = service.get<ClientProxy>('ADDER', inAnyModule).send<number>('add', [1, 2]);
  expect(await firstValueFrom(sum.pipe(timeout(10_000)))).toBe(3);
  await service.close();
});

test('the complete example is tested without Redis', async () => {
  vi.stubEnv('REDIS_URL', 'redis://unused');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { AppModule, OrdersProcessor, Shop } = await loadApplication();
  vi.stubGlobal('AppModule', AppModule);
  vi.stubGlobal('OrdersProcessor', OrdersProcessor);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { exports } = await run('replaceRedis', 'export { moduleFixture };');
  const testing = exports['moduleFixture'] as TestingModule;
  onTestFinished(() => testing.close());
  await testing.init();
  const shop = testing.get(Shop);
  await shop.order('tea', '1');
  expect([await shop.price('tea'), await shop.redis.incr('stock')]).toEqual([3, 42]);
});

test('every example was run', () => {
  expect(examples.filter((example) => !executed.has(example))).toEqual([]);
});
