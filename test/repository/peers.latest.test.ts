import { execFile } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const peers = globSync(join(import.meta.dirname, '../../packages/*/package.json')).flatMap((path) => {
  const { name: owner, peerDependencies = {} } = JSON.parse(readFileSync(path, 'utf8')) as {
    name: string;
    peerDependencies?: Record<string, string>;
  };
  return Object.entries(peerDependencies)
    .filter(([name]) => !name.startsWith('@switchmaster/'))
    .map(([name, range]) => ({ owner, name, range }));
});

async function versionsOf(spec: string): Promise<string[]> {
  const { stdout } = await promisify(execFile)('npm', ['view', spec, 'version', '--json'], { cwd: tmpdir() });
  return [JSON.parse(stdout) as string | string[]].flat();
}

// npm installs the latest release, and then fails with ERESOLVE if our range excludes it.
test.for(peers)('$owner accepts the latest release of $name', async ({ name, range }) => {
  const [[latest], accepted] = await Promise.all([
    versionsOf(`${name}@latest`),
    versionsOf(`${name}@${range}`),
  ]);
  expect(accepted, `the range '${range}'`).toContain(latest);
});
