import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import type { Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { runExample, typeErrors } from '@switchmaster/test-support/readme';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { eventually, startCluster } from '@switchmaster/testing';
import type { Cache } from 'cache-manager';
import { expect, test, vi } from 'vitest';
import {
  commandsWith,
  type DocumentedServers,
  masterOf,
  readPage,
  startDocumentedServers,
  untilReplicated,
} from './documented-servers.ts';
import { requestUntilClosed } from './keep-alive.ts';
import { operatorShell } from './operator-shell.ts';
import { libraries, type Library, recipeFiles, stubApplication, stubVariables } from './recipes.ts';

const page = await readPage('production');
const files = ['cache', 'queue', 'counter', 'sessions', 'lock', 'limiter', 'app'];
const from = import.meta.url;
const cli = await bundleProgram('packages/cli/src/bin.ts');

test('the recipes have no type errors, except that JavaScript declares no parameter types', async () => {
  const errors = await typeErrors(
    libraries.map((library) => recipeFiles(library, files)),
    { from },
  );
  expect(errors.replaceAll(/^.* error TS70(06|19): .*\n/gm, '')).toBe('');
});

test.each(libraries)('%s: the recipes are also plain JavaScript', (library) => {
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--check'], {
    input: recipeFiles(library, files).code,
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test.for(libraries)(
  '%s: the documented servers pass the doctor, and the recipes serve through a planned failover and a crash',
  { timeout: 240_000 },
  async (library, { signal }) => {
    const servers = await startDocumentedServers();
    await expectNoFindings(servers);
    stubApplication(servers);
    await using service = await startService(library);
    expect([await service.get('/live'), await service.get('/ready')]).toEqual(['OK', 'PONG']);
    expect(await service.cache.wrap('answer', () => 42)).toBe(42);
    expect(await service.cache.get('answer')).toBe(42);
    const log = vi.spyOn(console, 'log').mockReturnValue();
    for (const name of ['Ada', 'Ada again']) await service.sendLetter(name, 'order-1');
    await service.sendLetter('Grace', 'order-2');
    await eventually(() => expect(log.mock.calls).toEqual([['to Ada'], ['to Grace']]));
    expect(await service.userOf(await service.logIn('Ada'))).toBe('Ada');
    expect(await service.withLock('lock', () => service.withLock('lock', async () => 'twice'))).toBe('busy');
    // After a stall, the process counts a request by itself, from 0.
    await eventually(async () => expect(await service.isAllowed('Ada', 1, 60_000)).toBe(false));
    expect(await service.isAllowed('Grace', 1, 60_000)).toBe(true);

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
    expect(await service.isAllowed('Edith', 1, 60_000)).toBe(true);
    await requestDuring(service, servers, () => masterOf(servers, master));
    const last = await masterOf(servers);
    expect(console.info).toHaveBeenLastCalledWith(`The master is localhost:${last.port}`);

    await service.sendLetter('Linus', 'order-3');
    await eventually(() => expect(log).toHaveBeenLastCalledWith('to Linus'), { timeoutMs: 30_000 });

    // The shutdown begins while a keep-alive connection is busy.
    const statuses = requestUntilClosed(service.url, signal);
    await once(service.server, 'request');
    await service[Symbol.asyncDispose]();
    expect(new Set(await statuses)).toEqual(new Set([200]));
    await eventually(async () => expect(await last.command('CLIENT', 'LIST')).not.toMatch(/user=app/));
  },
);

test.each(libraries)('%s: the recipes run on one server with SWITCHMASTER_SINGLE_NODE', async (library) => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  stubVariables({ REDIS_URL: `redis://${(await cluster.master()).address}`, SWITCHMASTER_SINGLE_NODE: '1' });
  await using service = await startService(library);
  const log = vi.spyOn(console, 'log').mockReturnValue();
  expect([await service.get('/ready'), await service.get('/')]).toEqual(['PONG', '1']);
  await service.sendLetter('Ada', 'order-1');
  await eventually(() => expect(log.mock.calls).toEqual([['to Ada']]));
  expect(await service.cache.wrap('answer', () => 42)).toBe(42);
  expect(await service.cache.get('answer')).toBe(42);
  expect(await service.userOf(await service.logIn('Ada'))).toBe('Ada');
  expect(await service.withLock('lock', () => service.withLock('lock', async () => 'twice'))).toBe('busy');
  await eventually(async () => expect(await service.isAllowed('Ada', 1, 60_000)).toBe(false));
});

interface Recipes {
  readonly cache: Cache;
  readonly sendLetter: (to: string, jobId: string) => Promise<unknown>;
  readonly logIn: (user: string) => Promise<string>;
  readonly userOf: (id: string) => Promise<string | null>;
  readonly withLock: (key: string, work: () => Promise<string>) => Promise<string>;
  readonly isAllowed: (key: string, limit: number, windowMs: number) => Promise<boolean>;
}

interface Service extends Recipes, AsyncDisposable {
  readonly server: HttpServer;
  readonly url: string;
  get(path: string): Promise<string>;
}

async function startService(library: Library): Promise<Service> {
  vi.stubEnv('HOST', '127.0.0.1');
  vi.stubEnv('PORT', '0');
  const { exports } = await runExample(recipeFiles(library, files), {
    from,
    sentinels: [],
    without: "process.once('SIGTERM', () => void shutDown());",
    append: 'export { server, shutDown };',
  });
  const { server, shutDown, ...recipes } = exports as unknown as Recipes & {
    server: HttpServer;
    shutDown: () => Promise<void>;
  };
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  let stopped: Promise<void> | undefined;
  return {
    ...recipes,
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
  const counts = (await Promise.all([...requests, service.get('/')])).map((text) =>
    Number.parseInt(text, 10),
  );
  const served = counts.filter((count) => !Number.isNaN(count));
  // After a lost write, the counter returns a number for the second time.
  expectLossless({ lost: served.length - new Set(served).size, failed: counts.length - served.length });
  const visits = await (await masterOf(servers)).command('GET', 'visits');
  expect(Number(visits)).toBe(Math.min(...served) + served.length - 1);
}

/** Runs the documented command. Only the single host of the test may be reported. */
async function expectNoFindings(servers: DocumentedServers): Promise<void> {
  const run = await operatorShell(servers, cli);
  const command = `${commandsWith(page, 'switchmaster doctor').trim()} --ignore single-host --json`;
  const check = async (): Promise<void> => {
    const { stdout, stderr } = await run(command);
    expect(JSON.parse(stdout || stderr)).toMatchObject({ writable: true, findings: [] });
  };
  // The sentinels take up to ten seconds to notice a change of a node.
  await eventually(check, { timeoutMs: 40_000, intervalMs: 2000 });
}
