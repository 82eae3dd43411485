import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import {
  parseExamples,
  runExample,
  type Example,
  type ExampleResult,
} from '@switchmaster/test-support/readme';
import 'reflect-metadata';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const examples = parseExamples(await readFile(new URL('../../../README.md', import.meta.url), 'utf8'));

// This test lives here because the example depends on every package and has Nest's compiler options.
describe('the examples in the root README', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    // The cache loads its adapter on demand, and compiling those sources can outlast the timeout of the first read.
    await import('@switchmaster/node-redis');
    cluster = await startCluster({ replicas: 1, sentinels: 1 });
  });
  afterAll(() => cluster.stop());

  const run = (example: Example, append = ''): Promise<ExampleResult> =>
    runExample(example, {
      from: import.meta.url,
      inside: fileURLToPath(new URL('.', import.meta.url)),
      sentinels: cluster.sentinels,
      append,
    });

  test('exist', () => expect(examples.length).toBeGreaterThan(0));

  test.each(examples)('$heading', async (example) => {
    expect((await run(example)).output).toEqual(example.expectedOutput);
  });

  test('the NestJS module provides a connected client', async () => {
    const { output } = await run(
      examples.find(({ code }) => code.includes('class AppModule')) as Example,
      `import { NestFactory } from '@nestjs/core';
       const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
       console.log(await app.get(Visits).redis.ping());
       await app.close();`,
    );
    expect(output).toEqual(['PONG']);
  });
});
