import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import type { Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
// Loaded here, so that compiling it does not count toward the test's timeout.
import '@switchmaster/ioredis';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { joinFiles, runExample, typeErrors } from '@switchmaster/test-support/readme';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { eventually, until } from '@switchmaster/testing';
import type { Cache } from 'cache-manager';
import { expect, test, vi } from 'vitest';
import {
  commandsWith,
  type DocumentedServers,
  readPage,
  type Server,
  startDocumentedServers,
  stubApplication,
  untilReplicated,
} from './documented-servers.ts';
import { requestUntilClosed } from './keep-alive.ts';

const page = await readPage('production');
const example = joinFiles(page, ['redis', 'cache', 'queue', 'counter', 'sessions', 'app']);
const from = import.meta.url;
const cli = await bundleProgram('packages/cli/src/bin.ts');

test('the production example has no type errors, except that JavaScript declares no parameter types', async () => {
  const errors = await typeErrors([example], { from });
  expect(errors.replaceAll(/^.* error TS7006: .*\n/gm, '')).toBe('');
});

test('the production example is also plain JavaScript', () => {
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--check'], {
    input: example.code,
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test('the documented servers pass the doctor, and the example serves through a planned failover and a crash', async ({
  signal,
}) => {
  const servers = await startDocumentedServers();
  await expectNoFindings(servers);
  await using service = await startService(servers);
  expect([await service.get('/live'), await service.get('/ready')]).toEqual(['OK', 'PONG']);
  expect(await service.cache.wrap('answer', () => 42)).toBe(42);
  expect(await service.cache.get('answer')).toBe(42);
  const log = vi.spyOn(console, 'log').mockReturnValue();
  for (const name of ['Ada', 'Ada again']) await service.sendLetter(name, 'order-1');
  await service.sendLetter('Grace', 'order-2');
  await eventually(() => expect(log.mock.calls).toEqual([['to Ada'], ['to Grace']]));

  await retryIfRejected(async () => {
    const old = await masterOf(servers);
    await requestDuring(service, servers, async () => {
      const failOver = (): unknown => servers.sentinels[0]?.command('SENTINEL', 'FAILOVER', 'mymaster');
      await eventually(failOver, { timeoutMs: 30_000, intervalMs: 200 });
      await untilReplicated(await masterOf(servers, old), 1);
    });
  });

  const master = await masterOf(servers);
  await untilReplicated(master, 2);
  await expectNoFindings(servers);
  master.process.kill('SIGKILL');
  await requestDuring(service, servers, () => masterOf(servers, master));
  const last = await masterOf(servers);
  expect(console.info).toHaveBeenLastCalledWith(`The master is localhost:${last.port}`);

  // The shutdown begins while a keep-alive connection is busy.
  const statuses = requestUntilClosed(service.url, signal);
  await once(service.server, 'request');
  await service[Symbol.asyncDispose]();
  expect(new Set(await statuses)).toEqual(new Set([200]));
  await eventually(async () => expect(await last.command('CLIENT', 'LIST')).not.toMatch(/user=app/));
}, 240_000);

interface Recipes {
  readonly cache: Cache;
  readonly sendLetter: (to: string, jobId: string) => Promise<unknown>;
}

interface Service extends Recipes, AsyncDisposable {
  readonly server: HttpServer;
  readonly url: string;
  get(path: string): Promise<string>;
}

async function startService({ sentinels, localize }: DocumentedServers): Promise<Service> {
  stubApplication(page);
  vi.stubEnv('HOST', '127.0.0.1');
  vi.stubEnv('PORT', '0');
  const { exports } = await runExample(
    { ...example, code: localize(example.code) },
    {
      from,
      sentinels: sentinels.map(({ host, port }) => ({ host, port })),
      without: "process.once('SIGTERM', () => void shutDown());",
      append: 'export { server, shutDown };',
    },
  );
  const { cache, sendLetter, server, shutDown } = exports as unknown as Recipes & {
    server: HttpServer;
    shutDown: () => Promise<void>;
  };
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  let stopped: Promise<void> | undefined;
  return {
    cache,
    sendLetter,
    server,
    url,
    get: async (path) => await (await fetch(url + path)).text(),
    [Symbol.asyncDispose]: () => (stopped ??= shutDown()),
  };
}

/** Sends requests until `fault` ends, and expects each to be counted exactly once. */
async function requestDuring(
  service: Service,
  servers: DocumentedServers,
  fault: () => Promise<unknown>,
): Promise<void> {
  const requests = [service.get('/')];
  const timer = setInterval(() => requests.push(service.get('/')), 50);
  await fault().finally(() => clearInterval(timer));
  const counts = (await Promise.all([...requests, service.get('/')])).map(Number);
  const served = counts.filter((count) => !Number.isNaN(count));
  // After a lost write, the counter returns a number for the second time.
  expectLossless({ lost: served.length - new Set(served).size, failed: counts.length - served.length });
  const visits = await (await masterOf(servers)).command('GET', 'visits');
  expect(Number(visits)).toBe(Math.min(...served) + served.length - 1);
}

/** The master that all sentinels report. */
async function masterOf({ nodes, sentinels }: DocumentedServers, except?: Server): Promise<Server> {
  const agreed = async (): Promise<Server | undefined> => {
    const replies = await Promise.all(
      sentinels.map((sentinel) => sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')),
    );
    const ports = replies.map((reply) => Number((reply as string[])[1]));
    return nodes.find((node) => node !== except && ports.every((port) => port === node.port));
  };
  return await until(agreed, { timeoutMs: 90_000, intervalMs: 500 });
}

/** Runs the documented command. Only the single host of the test may be reported. */
async function expectNoFindings({ sentinels, localize }: DocumentedServers): Promise<void> {
  const command = commandsWith(page, 'switchmaster doctor');
  const script = localize(command).replace(
    'switchmaster doctor',
    `"${process.execPath}" "${cli}" doctor -p ${sentinels[0]?.port} --ignore single-host --json`,
  );
  const check = async (): Promise<void> => {
    const output = await new Promise<string>((resolve) => {
      execFile('sh', ['-c', script], (_, stdout, stderr) => resolve(stdout || stderr));
    });
    expect(JSON.parse(output)).toMatchObject({ writable: true, findings: [] });
  };
  // The sentinels take up to ten seconds to notice a change of a node.
  await eventually(check, { timeoutMs: 40_000, intervalMs: 2000 });
}
