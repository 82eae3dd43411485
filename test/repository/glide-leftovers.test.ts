import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const script = new URL('../../scripts/run/glide-leftovers.mjs', import.meta.url).href;

test('removes the sockets of exited processes, and continues after one that it cannot remove', () => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-leftovers-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { pid } = spawnSync('true');
  const [unremovable, inUse] = [`glide-socket-${pid}-a`, `glide-socket-${process.pid}-a`];
  // Unlike another user's file, a folder also causes an error for root.
  mkdirSync(join(folder, unremovable));
  for (const name of [inUse, `glide-socket-${pid}-b`]) writeFileSync(join(folder, name), '');
  const code = 'import(process.argv[1]).then((script) => script.removeGlideLeftovers(process.argv[2]))';
  execFileSync(process.execPath, ['-e', code, script, folder]);
  expect(new Set(readdirSync(folder))).toEqual(new Set([unremovable, inUse]));
});
