import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';

/** The packages that an entry point imports at run time, directly or indirectly. */
async function imports(file: URL, seen = new Set<string>()): Promise<Set<string>> {
  const code = await readFile(file, 'utf8');
  for (const [, name = ''] of code.matchAll(/^(?:import|export) (?!type )(?:[^;]*? from )?'(.*?)';$/gm)) {
    if (seen.has(name)) continue;
    if (!name.startsWith('.')) seen.add(name);
    else await imports(new URL(name, file), seen);
  }
  return seen;
}

const nest = new Set([
  '@nestjs/common',
  '@nestjs/core',
  '@switchmaster/core',
  '@switchmaster/core/adapter',
  '@switchmaster/core/internal',
]);

test.each([
  ['index', []],
  ['ioredis/index', ['@switchmaster/ioredis']],
  ['node-redis/index', ['@switchmaster/node-redis']],
  ['terminus/index', ['@nestjs/terminus']],
  ['microservices/index', ['@nestjs/microservices', '@switchmaster/ioredis']],
  ['testing/index', []],
])('%s imports only its own optional peers', async (entry, own) => {
  const found = await imports(new URL(`../src/${entry}.ts`, import.meta.url));
  const foreign = [...found].filter((name) => !name.startsWith('node:') && !nest.has(name));
  expect(foreign.sort()).toEqual(own);
});
