import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { expect, test } from 'vitest';

/** The names with which banners give an ES module `require` and `__dirname`. A bundler does not rename ours to avoid them. */
const bannerNames = `
  Module module nodeModule NodeModule _module __module node_module require createRequire _createRequire __createRequire
  topLevelCreateRequire path nodePath url nodeUrl dirname fileURLToPath __dirname __filename`;
const banner = `let ${bannerNames.trim().split(/\s+/).join(', ')};`;

const entries = [
  'ioredis/src/bundle.ts',
  'ioredis/src/register/index.ts',
  'node-redis/src/index.ts',
  'node-redis/src/register/index.ts',
];
const bundles = await Promise.all(
  entries.map(async (entry) => [entry, await bundleProgram(`packages/${entry}`)] as const),
);

test.each(bundles)('a bundle of %s declares no name of a banner', (_, file) => {
  const input = banner + readFileSync(file, 'utf8');
  const { status, stderr } = spawnSync(process.execPath, ['--check', '--input-type=module'], {
    input,
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([0, '']);
});
