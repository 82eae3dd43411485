import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { parseEnv, promisify } from 'node:util';
import { createResolver, optionsFromEnv } from '@switchmaster/core';
import { selfSignedCertificate, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { commandsWith, readPage } from './documented-servers.ts';

const run = promisify(execFile);

async function tempFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-page-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

test('the CA variables of options.md reach the master over TLS, with the password', async () => {
  const tls = selfSignedCertificate();
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, tls, nodePassword: 'secret' });
  const folder = await tempFolder();
  await writeFile(join(folder, 'ca.crt'), tls.ca);
  const variables = commandsWith(await readPage('reference/options'), '_CA=').replaceAll(
    '/etc/redis/tls',
    folder,
  );
  await using resolver = createResolver(
    optionsFromEnv({
      ...parseEnv(variables),
      REDIS_SENTINELS: cluster.sentinelHandles.map(({ address }) => address).join(','),
      REDIS_SENTINEL_NAME: cluster.name,
      REDIS_PASSWORD: 'secret',
    }),
  );
  expect((await resolver.master()).port).toBe((await cluster.master()).port);
});

test('the esbuild command of clients.md bundles ioredis into an ES module that loads', async () => {
  const cwd = await tempFolder();
  await writeFile(join(cwd, 'app.js'), "import { Redis } from 'ioredis'; console.log(typeof Redis);");
  const modules = join(import.meta.dirname, 'node_modules');
  const env = { NODE_PATH: modules, PATH: [join(modules, '.bin'), process.env['PATH']].join(delimiter) };
  await run('sh', ['-ec', commandsWith(await readPage('reference/clients'), 'esbuild')], { cwd, env });
  const { stdout } = await run(process.execPath, ['app.mjs'], { cwd });
  expect(stdout).toBe('function\n');
});
