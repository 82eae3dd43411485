import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
// Loaded here, so that compiling it does not count toward the test's timeout.
import '@switchmaster/ioredis';
import { parseExamples, runExample, typeErrors, type Example } from '@switchmaster/test-support/readme';
import { eventually, selfSignedCertificate, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';

const page = await readFile(new URL('../../../docs/production.md', import.meta.url), 'utf8');
const [example] = parseExamples(page) as [Example];
const from = import.meta.url;

test('the production example compiles', async () => expect(await typeErrors([example], { from })).toBe(''));

test('the production example serves through a failover with TLS and passwords, and shuts down', async () => {
  const tls = selfSignedCertificate();
  await using cluster = await startCluster({
    replicas: 1,
    tls,
    nodePassword: 'one',
    sentinelPassword: 'two',
  });
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-production-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'ca.crt'), tls.ca);
  const environment = { REDIS_PASSWORD: 'one', SENTINEL_PASSWORD: 'two', HOST: '127.0.0.1', PORT: '0' };
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const info = vi.spyOn(console, 'info').mockReturnValue();

  const { exports } = await runExample(
    { ...example, code: example.code.replace('/etc/redis/tls', folder) },
    {
      ...{ from, sentinels: cluster.sentinels },
      without: "process.once('SIGTERM', () => void shutDown());",
      append: 'export { server, shutDown };',
    },
  );
  const { server, shutDown } = exports as { server: Server; shutDown: () => Promise<void> };
  const { port } = server.address() as AddressInfo;
  const get = async (path: string): Promise<string> =>
    await (await fetch(`http://127.0.0.1:${port}${path}`)).text();
  try {
    expect([await get('/live'), await get('/ready'), await get('/')]).toEqual(['OK', 'PONG', '1']);
    const old = await cluster.master();
    await cluster.failover();
    const master = await cluster.masterAfter(old);
    expect(await get('/')).toBe('2');
    expect(await master.command('GET', 'visits')).toBe('2');
    expect(info).toHaveBeenLastCalledWith(`The master is ${master.address}`);
  } finally {
    await shutDown();
  }
  const master = await cluster.master();
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).not.toMatch(/cmd=incr/));
});
