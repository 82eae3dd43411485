import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { Controller, type DynamicModule, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { MessagePattern, type ClientProxy } from '@nestjs/microservices';
import type { TestingModule } from '@nestjs/testing';
import {
  parseExamples,
  runExample,
  type Example,
  type ExampleResult,
} from '@switchmaster/test-support/readme';
import { startCluster, type Cluster } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { firstValueFrom, timeout } from 'rxjs';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { getRedisToken } from '../src/index.ts';
import type { SentinelTransport } from '../src/microservices/index.ts';
import { start } from './applications.ts';

const readme = await readFile(new URL('../README.md', import.meta.url), 'utf8');
const examples = parseExamples(readme);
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

test('the quick start is tested without Redis', async () => {
  const { exports: application } = await run(rootModule, 'export { AppModule, Visits };');
  vi.stubGlobal('AppModule', application['AppModule']);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { exports } = await run('replaceRedis', 'export { moduleFixture };');
  const testing = exports['moduleFixture'] as TestingModule;
  onTestFinished(() => testing.close());
  await testing.init();
  expect(await testing.get<{ count(): Promise<number> }>(application['Visits'] as Type).count()).toBe(42);
});

test('every example was run', () => {
  expect(examples.filter((example) => !executed.has(example))).toEqual([]);
});
