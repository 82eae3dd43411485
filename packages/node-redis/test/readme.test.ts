import { readFile } from 'node:fs/promises';
import { parseExamples, runExample } from '@switchmaster/test-support/readme';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const readme = await readFile(new URL('../README.md', import.meta.url), 'utf8');
// That recipe leaves its clients open. `socket-io-recipe.slow.test.ts` runs it.
const examples = parseExamples(readme).filter(({ heading }) => heading !== 'socket.io');

describe('the examples of the README run', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ replicas: 1 });
  });
  afterAll(() => cluster.stop());

  test('there are some', () => expect(examples.length).toBeGreaterThan(0));

  test.each(examples)('$heading', async (example) => {
    const { sentinels } = cluster;
    const { output } = await runExample(example, { from: import.meta.url, sentinels });
    expect(output.filter((line) => example.expectedOutput.includes(line))).toEqual(example.expectedOutput);
  });
});
