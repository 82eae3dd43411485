import { readFile } from 'node:fs/promises';
import { assertNoLeaksOf } from '@switchmaster/test-support/leaks';
import { parseExamples, runExample, type Example } from '@switchmaster/test-support/readme';
import { expect, it } from 'vitest';

assertNoLeaksOf('core');

it("the example of fake servers in the test kit's README runs, and switches the master", async () => {
  const examples = parseExamples(
    await readFile(new URL('../../packages/testing/README.md', import.meta.url), 'utf8'),
  );
  const example = examples.find(({ code }) => code.includes('startFakeSentinel(')) as Example;
  const { output } = await runExample(example, {
    from: import.meta.url,
    sentinels: [],
    append: "console.log(node.role, sentinel.group('mymaster').master.port === node.port);",
  });
  expect(output).toEqual([...example.expectedOutput, 'master true']);
});
