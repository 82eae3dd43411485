import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { withSentinels } from '@switchmaster/test-support/examples';
import { Program } from '@switchmaster/test-support/program';
import { connectRedis, eventually, startCluster, until, type Cluster } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';

const bundle = await bundleProgram('packages/proxy/src/index.ts');

/** Runs the manual's example with a free port, which it prints, and with Unix sockets in place of the status ports. */
async function startExample(cluster: Cluster, folder: string): Promise<Program> {
  const page = await readFile(new URL('../README.md', import.meta.url), 'utf8');
  const [, example = ''] = /## On several cores[^]*?```js\n([^]*?)```/.exec(page) ?? [];
  const changes = [
    ["'@switchmaster/proxy'", JSON.stringify(bundle)],
    ['listen: 6379', 'listen: 0'],
    ['9120 +', `${JSON.stringify(join(folder, 'status-'))} +`],
    ['process.exit()));', 'process.exit())); console.log(proxy.address.port);'],
  ] as const;
  let code = withSentinels(example, cluster.sentinels);
  for (const [from, to] of changes) {
    expect(code).toContain(from);
    code = code.replace(from, to);
  }
  await writeFile(join(folder, 'proxies.mjs'), code);
  return new Program(join(folder, 'proxies.mjs'), []);
}

function metricsAt(socketPath: string): Promise<string> {
  return new Promise((resolve, reject) =>
    get({ socketPath, path: '/metrics' }, (response) => resolve(text(response))).on('error', reject),
  );
}

it('three proxies under node:cluster share a port, keep their clients through a failover, and stop', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  const folder = await mkdtemp(join(tmpdir(), 'proxies-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const program = await startExample(cluster, folder);
  const ports = (): number[] => program.stdout.split('\n').filter(Boolean).map(Number);
  await program.whileRunning(until(() => ports().length === 3, { timeoutMs: 30_000 }));
  const [port = 0, ...others] = new Set(ports());
  expect(others).toEqual([]);

  const address = { host: '127.0.0.1', port, timeoutMs: 30_000 };
  const clients = await Promise.all(Array.from({ length: 9 }, () => connectRedis(address)));
  onTestFinished(() => clients.forEach((client) => client.close()));
  const all = (...args: string[]): Promise<unknown[]> =>
    Promise.all(clients.map((one) => one.command(...args)));
  await all('SELECT', '2');
  await all('INCR', 'visits');
  await all('WAIT', '1', '0');
  for (const id of [1, 2, 3])
    await eventually(async () =>
      expect(await metricsAt(join(folder, `status-${id}`))).toMatch(/^switchmaster_proxy_clients [1-9]/m),
    );

  await cluster.failover();
  const master = await cluster.masterAfter(old);
  await eventually(async () =>
    expect(await all('CONFIG', 'GET', 'port')).toEqual(clients.map(() => ['port', `${master.port}`])),
  );
  expect(await all('INCR', 'visits')).toContain(18);

  program.child.kill('SIGTERM');
  expect([await program.end(), program.stderr]).toEqual([0, '']);
});
