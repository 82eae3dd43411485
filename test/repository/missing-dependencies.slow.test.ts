import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  scripts: Record<string, string>;
};

test.each([
  'test',
  'demo',
  'pack:all',
  'docs',
  'model',
  'explore',
  'matrix',
  'check:packages',
  'install-lines',
])('without the dependencies, %s stops with one line that says how to install them', (name) => {
  const cwd = mkdtempSync(join(tmpdir(), 'switchmaster-clone-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(join(root, 'scripts'), join(cwd, 'scripts'), { recursive: true });
  const { status, stderr } = spawnSync(scripts[name] ?? '', { cwd, shell: true, encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^.* npx --yes pnpm@12 install\n$/)]);
});
