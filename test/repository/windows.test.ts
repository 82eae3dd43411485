import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const asWindows = "data:text/javascript,Object.defineProperty(process, 'platform', { value: 'win32' })";

test.each([
  'scripts/run/source.mjs apps/bench/src/main.ts demo --help',
  'scripts/run/source.mjs apps/example/start.mjs --help',
  'scripts/run/test.mjs --version',
])('on Windows, %s stops with one line that names WSL', (command) => {
  const args = ['--import', asWindows, ...command.split(' ')];
  const cwd = new URL('../..', import.meta.url);
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect([status, stdout, stderr]).toEqual([1, '', expect.stringMatching(/^.* WSL .*\n$/)]);
});
