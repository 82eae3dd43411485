import { mkdir, mkdtempDisposable, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { linesOf } from './conf-lines.ts';

const root = await mkdtempDisposable(join(tmpdir(), 'switchmaster-include-'));
afterAll(() => root.remove());

// The folder of the including file is not part of the pattern.
const folder = join(root.path, 'etc [1]');
await mkdir(join(folder, 'conf.d/folder.conf'), { recursive: true });
for (const name of ['conf.d/2.conf', 'conf.d/10.conf', 'conf.d/.hidden.conf', 'conf.d/2.conf.bak', 'linked'])
  await writeFile(join(folder, name), name);
await symlink('../linked', join(folder, 'conf.d/3.conf'));
await symlink(join(folder, 'conf.d'), join(root.path, 'link.d'));
await writeFile(join(folder, 'loop.conf'), 'include *.conf');

async function textsOf(path: string): Promise<string[]> {
  const lines = await linesOf(`first\ninclude "${path}"\nlast`, join(folder, 'sentinel.conf'));
  return lines.map(({ text }) => text);
}

const all = ['conf.d/10.conf', 'conf.d/2.conf', 'linked'];

it.each([
  ['conf.d/*.conf', all],
  ['../link.d/*.conf', all],
  ['conf.d/?.conf', ['conf.d/2.conf', 'linked']],
  ['conf.d/[12].conf', ['conf.d/2.conf']],
  ['conf.d/*.none', []],
  ['missing.d/*.conf', []],
])('`include %s` reads the matching files in alphabetical order', async (pattern, texts) => {
  expect(await textsOf(pattern)).toEqual(['first', ...texts, 'last']);
});

it('a pattern may be absolute', async () => {
  expect(await textsOf(join(root.path, 'link.d/*.conf'))).toEqual(['first', ...all, 'last']);
});

it.each([
  ['missing.conf', 'cannot read the file'],
  ['loop.conf', 'loop.conf in itself'],
])('`include %s` is refused', async (path, message) => {
  await expect(textsOf(path)).rejects.toThrow(message);
});
