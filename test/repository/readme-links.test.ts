import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const site = 'https://example.invalid/team/switchmaster';

/** A package's README in the tarball, and in the repository after packing. */
function pack(name: string, readme: string, url: string | undefined): string[] {
  const copy = mkdtempSync(join(tmpdir(), 'readme-links-'));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  const cwd = join(copy, 'packages', name);
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(copy, 'package.json'), JSON.stringify({ repository: url && { url } }));
  writeFileSync(join(cwd, 'README.md'), readme);
  const args = [join(root, 'scripts/release/with-absolute-links.mjs'), 'cat', join(cwd, 'README.md')];
  const packed = execFileSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
  return [packed, readFileSync(join(cwd, 'README.md'), 'utf8')];
}

const unchanged = '[a](#b) [c](https://redis.io) `d[0](e)`\n```ts\nf[0](g);\n```\n';
const sample = `[\`tls\`](../../docs/tls.md#ca) ![doctor](docs/doctor.svg) ${unchanged}`;

test.each([`git+${site}.git`, 'git@example.invalid:team/switchmaster.git'])('links lead to %s', (url) => {
  const links = `[\`tls\`](${site}/blob/HEAD/docs/tls.md#ca) ![doctor](${site}/raw/HEAD/packages/cli/docs/doctor.svg)`;
  expect(pack('cli', sample, url)).toEqual([`${links} ${unchanged}`, sample]);
});

test('links stay relative without a repository', () => {
  expect(pack('cli', sample, undefined)).toEqual([sample, sample]);
});

test.each(readdirSync(join(root, 'packages')))('packing %s rewrites its links, and restores them', (name) => {
  const read = (file: string): string => readFileSync(join(root, 'packages', name, file), 'utf8');
  const [packed, restored] = pack(name, read('README.md'), site);
  expect(packed).not.toContain('](../');
  expect(restored).toBe(read('README.md'));
});
