import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

/** Lints the given files of core's source, among the repository's folders and with its configuration. */
function lint(files: Readonly<Record<string, string>>): { status: number | null; output: string } {
  using copy = mkdtempDisposableSync(join(tmpdir(), 'switchmaster-lint-'));
  for (const file of ['package.json', 'oxlint.config.ts']) cpSync(join(root, file), join(copy.path, file));
  symlinkSync(join(root, 'node_modules'), join(copy.path, 'node_modules'));
  for (const file of globSync('packages/*/src/*/*.ts', { cwd: root }))
    mkdirSync(join(copy.path, dirname(file)), { recursive: true });
  for (const [file, code] of Object.entries(files)) {
    const path = join(copy.path, 'packages/core/src', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, code);
  }
  const args = ['node_modules/oxlint/bin/oxlint', '--format=unix', 'packages'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy.path, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

test.each(['unlisted', 'topology/unlisted'])(
  'the folder %s must be in the import order',
  (folder) => {
    const { status, output } = lint({ [`${folder}/file.ts`]: 'export const one = 1;' });
    expect(output).toContain(`Add packages/core/src/${folder} to \`importOrder\``);
    expect(status).toBe(1);
  },
  60_000,
);

describe.each([
  ['engine', '..'],
  ['topology/holds', '../..'],
])('a file in %s', (folder, src) => {
  const importing = (path: string): string => `import { used } from '${path}'; export const value = used;`;
  const using = (expression: string): string => `export const value = ${expression};`;
  const cases = [
    ...['node:net', 'node:tls', 'node:timers/promises', 'node:perf_hooks'].map(importing),
    ...['wire/dial', 'wire/resp-socket', 'wire/slow/probe', 'wire/new-socket', 'nodes/connect'].map((path) =>
      importing(`${src}/${path}.ts`),
    ),
    ...['clock', 'event-loop/poll-clock'].map((path) => importing(`${src}/${path}.ts`)),
    ...['setTimeout(() => {})', 'Date.now()', 'performance.now()', 'Math.random()'].map(using),
  ];
  let findings: string[];

  beforeAll(() => {
    const files = Object.fromEntries(cases.map((code, at) => [`${folder}/${at}.ts`, code]));
    const { output } = lint({ ...files, [`${folder}/pure.ts`]: importing(`${src}/wire/resp/reply.ts`) });
    findings = output.split('\n').filter((line) => line.includes('no-restricted-'));
  });

  test.each([...cases.entries()])('must not contain case %i: %s', (at) => {
    expect(findings).toContainEqual(expect.stringContaining(`/${at}.ts:`));
  });

  test('may import the RESP parser', () => {
    expect(findings).not.toContainEqual(expect.stringContaining('/pure.ts:'));
  });
});
