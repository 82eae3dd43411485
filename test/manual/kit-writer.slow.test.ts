import { readFile } from 'node:fs/promises';
import { parseExamples, runExample, type Example } from '@switchmaster/test-support/readme';
import { expect, it } from 'vitest';

it("the example of the writer in the test kit's README counts lost writes", async () => {
  const examples = parseExamples(
    await readFile(new URL('../../packages/testing/README.md', import.meta.url), 'utf8'),
  );
  const example = examples.find(({ heading }) => heading === 'Count lost writes') as Example;
  const { output } = await runExample(example, { from: import.meta.url, sentinels: [] });
  expect(output).toEqual(['true']);
});
