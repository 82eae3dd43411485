import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runExample } from '@switchmaster/test-support/readme';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { blocksOf, readPage } from './documented-servers.ts';

const from = import.meta.url;

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
});
afterAll(() => cluster.stop());

/** The `js` block of a page that contains this text. */
async function blockWith(page: string, text: string): Promise<string> {
  const found = blocksOf(await readPage(page), 'js').find((block) => block.includes(text));
  if (found === undefined) throw new Error(`${page}.md has no example with "${text}".`);
  return found;
}

async function outputOf(code: string, { sentinels } = cluster): Promise<readonly string[]> {
  return (await runExample({ heading: '', code, expectedOutput: [] }, { from, sentinels })).output;
}

test('the resolver of options.md reads its options from the environment', async () => {
  vi.stubEnv('REDIS_SENTINELS', cluster.sentinelHandles.map(({ address }) => address).join(','));
  vi.stubEnv('REDIS_SENTINEL_NAME', cluster.name);
  onTestFinished(() => void vi.unstubAllEnvs());
  const code = await blockWith('reference/options', 'optionsFromEnv');
  expect(await outputOf(`${code} console.log(resolver.name);`)).toEqual([cluster.name]);
});

test('the resolver of options.md logs in with the password from a file', async () => {
  await using own = await startCluster({ replicas: 0, sentinels: 1, nodePassword: 'secret' });
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-secrets-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'redis-password'), 'secret\n');
  const code = (await blockWith('reference/options', 'credentials'))
    .replace('/run/secrets', folder)
    .replace('await resolver.master()', 'console.log(($&).port)');
  expect(await outputOf(code, own)).toEqual([String((await own.master()).port)]);
});
