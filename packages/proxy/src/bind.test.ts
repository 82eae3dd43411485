import { link, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bind, boundAddress } from './bind.ts';

async function temporaryPath(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return join(folder, 'redis');
}

test('a regular file at the address is kept', async () => {
  const path = await temporaryPath();
  await writeFile(path, 'keep this');
  await using server = createServer();
  await expect(bind(server, { path })).rejects.toThrow('EADDRINUSE');
  expect(await readFile(path, 'utf8')).toBe('keep this');
});

test('a socket on which no process listens is replaced', async () => {
  const path = await temporaryPath();
  {
    // A server that closes removes its own path, but no other link to it.
    await using earlier = createServer();
    await bind(earlier, { path: `${path}.old` });
    await link(`${path}.old`, path);
  }
  await using server = createServer();
  await bind(server, { path });
  expect(boundAddress(server)).toEqual({ path });
});
