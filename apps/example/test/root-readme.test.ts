import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { parseExamples, runExample } from '@switchmaster/test-support/readme';
import 'reflect-metadata';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const examples = parseExamples(await readFile(new URL('../../../README.md', import.meta.url), 'utf8'));

// This test lives here because the example depends on every package and has Nest's compiler options.
describe('the examples in the root README', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ replicas: 1, sentinels: 1 });
  });
  afterAll(() => cluster.stop());

  test('has one example', () => expect(examples).toHaveLength(1));

  test.each(examples)('$code', async (example) => {
    const { output } = await runExample(example, {
      from: import.meta.url,
      inside: fileURLToPath(new URL('.', import.meta.url)),
      sentinels: cluster.sentinels,
    });
    expect(output).toEqual(example.expectedOutput);
  });
});
