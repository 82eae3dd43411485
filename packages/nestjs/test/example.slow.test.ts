// Runs docs/nestjs-example.md with its own variables, on servers with TLS and the users of docs/production.md.
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { getQueueToken, type WorkerHost } from '@nestjs/bullmq';
import type { BeforeApplicationShutdown, INestApplication } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import type { Resolver } from '@switchmaster/core';
import {
  eventually,
  selfSignedCertificate,
  startCluster,
  type Cluster,
  type ClusterOptions,
} from '@switchmaster/testing';
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { getRedisToken, getResolverToken } from '../src/index.ts';
import { LogCollector } from './applications.ts';
import { examples, loadApplication, page, runFile, type ExampleApplication } from './example-page.ts';

const variables = parseEnv(/^```ini\n([^]*?)^```$/m.exec(page)?.[1] ?? '');
const production = await readFile(new URL('../../../docs/production.md', import.meta.url), 'utf8');
const [nodeUser = '', sentinelUser = ''] = production.match(/^user app .*/gm) ?? [];
const tls = selfSignedCertificate();
const secured: ClusterOptions = {
  tls,
  nodePassword: 'admin-secret',
  sentinelPassword: 'sentinel-admin-secret',
  nodeUsers: [nodeUser],
  sentinelUsers: [sentinelUser],
};
const inAnyModule = { strict: false };

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'switchmaster-example-'));
  await writeFile(join(folder, 'ca.crt'), tls.ca);
});
afterAll(() => rm(folder, { recursive: true }));

beforeEach(() => {
  for (const [name, value] of Object.entries(variables))
    vi.stubEnv(name, value?.replace('/etc/redis/tls', folder));
  // No test may connect to the page's host names.
  vi.stubEnv('REDIS_SENTINELS', undefined);
});
afterEach(() => void vi.unstubAllEnvs());

/** Starts servers that stop after the application has closed. */
async function startServers(options: ClusterOptions): Promise<Cluster> {
  const cluster = await startCluster({ ...secured, ...options });
  onTestFinished(() => cluster.stop());
  vi.stubEnv('REDIS_SENTINELS', cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join());
  return cluster;
}

async function listen({ AppModule }: ExampleApplication): Promise<INestApplication> {
  const testing = await Test.createTestingModule({ imports: [AppModule] })
    .setLogger(new LogCollector())
    .compile();
  const app = testing.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  await app.listen(0, '127.0.0.1');
  return app;
}

const queueOf = (app: INestApplication): Queue => app.get(getQueueToken('orders-producer'), inAnyModule);
const clientOf = (app: INestApplication, client: string): Redis =>
  app.get(getRedisToken({ client }), inAnyModule);

test('the page has no code besides the application, its test and the recipes', () => {
  expect(examples.map(({ code }) => code.split('\n', 1)[0])).toEqual([
    '// src/app.module.ts',
    '// src/failover.spec.ts',
  ]);
});

test('the cache, the queue, the counter, the probe and the metrics work across a failover', async () => {
  const cluster = await startServers({ sentinels: 1, downAfterMs: 30_000 });
  const application = await loadApplication();
  const app = await listen(application);
  const shop = app.get(application.Shop);
  const old = await cluster.master();
  await eventually(async () => {
    expect(await shop.price('tea')).toBe(3);
    expect(await old.command('TTL', 'app::price:tea')).toBeGreaterThan(0);
  });
  await shop.order('tea', '1');
  await shop.redis.incr('sold');
  await eventually(async () => expect(await queueOf(app).getCompletedCount()).toBe(1));

  await cluster.failover();
  await cluster.masterAfter(old);
  const master = await cluster.settled();
  await shop.order('tea', '1');
  await shop.order('milk', '2');

  expect(await shop.redis.incr('sold')).toBe(2);
  await eventually(async () => expect(await queueOf(app).getCompletedCount()).toBe(2));
  expect(await queueOf(app).getJobCountByTypes('waiting', 'active', 'completed')).toBe(2);
  const url = await app.getUrl();
  await eventually(async () =>
    expect(await (await fetch(`${url}/ready`)).json()).toMatchObject({
      status: 'ok',
      details: { redis: { status: 'up', master: master.address } },
    }),
  );
  const metrics = await fetch(`${url}/metrics`);
  expect(metrics.headers.get('content-type')).toContain('text/plain');
  const text = await metrics.text();
  expect(text).toContain(`switchmaster_master{master_name="mymaster",master_address="${master.address}"} 1`);
  expect(text).toMatch(/^switchmaster_cache_misses_total\{master_name="mymaster",cache="app"\} [1-9]/m);
  expect(text).toMatch(/^switchmaster_cache_breaker\{.*\} 1$/m);
});

test('the variables are read from `.env`, except in tests', async () => {
  const { sentinels } = await startServers({ replicas: 1, sentinels: 1 });
  const file = join(folder, '.env');
  await writeFile(file, `REDIS_SENTINELS=${process.env['REDIS_SENTINELS']}\nCOMMAND_TIMEOUT_MS=20000`);
  for (const name of ['REDIS_SENTINELS', 'COMMAND_TIMEOUT_MS']) vi.stubEnv(name, undefined);
  const withFile = (code: string): string => code.replace('ignoreEnvFile', `envFilePath: '${file}', $&`);
  await loadApplication(withFile);
  expect(process.env['REDIS_SENTINELS']).toBeUndefined();

  vi.stubEnv('NODE_ENV', 'production');
  const app = await listen(await loadApplication(withFile));
  expect(app.get<Resolver>(getResolverToken(), inAnyModule).topology.sentinels).toMatchObject([
    { port: sentinels[0]?.port },
  ]);
  expect(app.get<Redis>(getRedisToken(), inAnyModule).options.commandTimeout).toBe(20_000);
});

// Nest 12 does this itself in `close()`, so the hook for Nest 10 and 11 is called directly.
test('once the shutdown has begun, a response closes its keep-alive connection', async () => {
  await startServers({ replicas: 1, sentinels: 1 });
  const application = await loadApplication();
  const app = await listen(application);
  const connection = async (): Promise<string | null> =>
    (await fetch(`${await app.getUrl()}/metrics`)).headers.get('connection');
  expect(await connection()).toBe('keep-alive');
  app.get<BeforeApplicationShutdown>(application.AppModule).beforeApplicationShutdown();
  expect(await connection()).toBe('close');
});

test('after a crash, only the producer times out, nothing is printed, and a retry adds one job', async () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue();
  const cluster = await startServers({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const application = await loadApplication((code) => code.replace(/(producer: .*)15_000/, '$1 1000'));
  const app = await listen(application);
  const shop = app.get(application.Shop);
  const { worker } = app.get<WorkerHost>(application.OrdersProcessor);
  expect(worker.opts.connection).toBe(clientOf(app, 'worker'));
  await worker.waitUntilReady();
  const failed = once(clientOf(app, 'producer'), 'error');
  const master = await cluster.master();

  await cluster.kill(master);
  await failed;
  await expect(shop.order('tea', '1')).rejects.toThrow('timed out');
  await cluster.restart(master);
  await eventually(() => shop.order('tea', '1'), { timeoutMs: 30_000 });

  await eventually(async () => expect(await queueOf(app).getCompletedCount()).toBe(1), { timeoutMs: 20_000 });
  expect(printed).not.toHaveBeenCalled();
});

test('`node: { tls }` after optionsFromEnv() drops the password', async () => {
  await startServers({ replicas: 0, sentinels: 1 });
  const node = `node: ${JSON.stringify({ tls: { ca: tls.ca } })},`;
  const application = await loadApplication((code) => code.replace('...optionsFromEnv(),', `$& ${node}`));
  await expect(listen(application)).rejects.toThrow(/NOAUTH|password/);
});

test("the page's failover test passes", async () => {
  const bodies: (() => Promise<void>)[] = [];
  vi.stubGlobal('fromTest', {
    ...(await loadApplication()),
    afterEach: onTestFinished,
    expect,
    test: (_name: string, body: () => Promise<void>) => bodies.push(body),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  await runFile('src/failover.spec.ts', (code) =>
    code
      .replaceAll(/^import (.*) from '(?:vitest|\.\/app\.module\.js)'/gm, 'const $1 = fromTest')
      .replace('abortOnError: false', '$&, logger: false')
      .replace('startCluster()', `startCluster(${JSON.stringify(secured)})`),
  );
  expect(bodies).toHaveLength(1);
  await bodies[0]?.();
});
