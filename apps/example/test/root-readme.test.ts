import { readFile } from 'node:fs/promises';
import { parseExamples, runExample } from '@switchmaster/test-support/readme';
import { startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';

test('the examples in the root README print what they state', async () => {
  const examples = parseExamples(await readFile(new URL('../../../README.md', import.meta.url), 'utf8'));
  expect(examples).not.toEqual([]);
  await using cluster = await startCluster({ replicas: 1, sentinels: 1 });
  for (const example of examples) {
    const { output } = await runExample(example, { from: import.meta.url, sentinels: cluster.sentinels });
    expect(output).toEqual(example.expectedOutput);
  }
});
