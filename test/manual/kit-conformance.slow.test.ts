// Runs the conformance example of the test kit's README on the custom client of core's README.

import { readFile } from 'node:fs/promises';
import { parseExamples, runExample, typeErrors, type Example } from '@switchmaster/test-support/readme';
import { isFullRun } from '@switchmaster/test-support/test-level';
import type { ConformanceRunner } from '@switchmaster/testing/conformance';
import { describe, expect, it } from 'vitest';

async function exampleWith(page: string, text: string): Promise<Example> {
  const examples = parseExamples(await readFile(new URL(page, import.meta.url), 'utf8'));
  return examples.find(({ code }) => code.includes(text)) as Example;
}

const client = await exampleWith('../../packages/core/README.md', 'function send(');
const suite = await exampleWith('../../packages/testing/README.md', 'adapterConformance<');
const clientModule = `
  import { createFailoverStream } from '@switchmaster/core';
  import Parser from 'redis-parser';
  function createClient(resolver: Resolver) {
    ${/^const stream[^]*^\}$/m.exec(client.code)?.[0]}
    return { stream, send };
  }`;
const code = suite.code
  .replace("import { createClient } from './client.ts';", () => clientModule)
  .replace("import { describe, it } from 'vitest';", '')
  .replace(
    'adapterConformance<',
    'export const register = ({ describe, it }: Parameters<typeof adapterConformance>[0]) => $&',
  )
  .replace('{ capabilities', `{ scenarios: '${isFullRun ? 'all' : 'brief'}', capabilities`);
const from = import.meta.url;

it('the example compiles', async () => expect(await typeErrors([{ ...suite, code }], { from })).toBe(''));

const { exports } = await runExample({ ...suite, code }, { from, sentinels: [] });
(exports['register'] as (runner: ConformanceRunner) => void)({ describe, it });
