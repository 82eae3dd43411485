import { readFile } from 'node:fs/promises';
import { parseExamples, runExample, typeErrors } from '@switchmaster/test-support/readme';
import { startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';

const examples = parseExamples(await readFile(new URL('../README.md', import.meta.url), 'utf8'));
const from = import.meta.url;

it('the examples compile', async () => expect(await typeErrors(examples, { from })).toBe(''));

it('the examples run', async () => {
  await using cluster = await startCluster();
  for (const example of examples) {
    const { output } = await runExample(example, { from, sentinels: cluster.sentinels });
    expect(output).toEqual(example.expectedOutput);
  }
});
