import { deepEqual, equal, ok } from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster, until, type Cluster } from '@switchmaster/testing';
import { extract } from './docs.ts';
import { freePort, start, type Server } from './run.ts';
import { TempProject } from './temp-project.ts';

const readme = 'apps/nestjs-service/README.md';

/** Copies and builds the service as its README says. With node-redis, it also removes ioredis. */
export async function expectNestService(install: string, library: 'ioredis' | 'node-redis'): Promise<void> {
  await using project = await TempProject.create();
  const command =
    install === 'pnpm add' ? extract(readme, /`(pnpm add\s[^`]*)`/).replace('\n', ' ') : install;
  await project.shell(extract(readme, /^```sh\n([^`]*)```/m).replaceAll('npm install', command));
  const manager = install.split(' ')[0];
  if (library === 'node-redis') {
    await project.shell(`
      echo "export * from './node-redis.module.js';" > src/redis/index.ts
      rm -r src/redis/ioredis.module.ts dist
      ${manager} remove ioredis @switchmaster/ioredis
      npm run build`);
  }
  await project.shell(`npm run typecheck\nnpm test -- mocks`);
  await expectService(project);
}

async function expectService(project: TempProject): Promise<void> {
  await using cluster = await startCluster({ downAfterMs: 5000 });
  const sentinels = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join();
  await project.shell(`sed -i 's/127.0.0.1:26379/${sentinels}/' .env`);
  const port = await freePort();
  await using service = start('exec node dist/main.js', project.path, { PORT: String(port) });
  const price = `http://127.0.0.1:${port}/prices/tea`;
  await until(async () => (await fetch(price).catch(() => undefined))?.ok, { timeoutMs: 60_000 });

  await expectCacheThrough(() => cluster.failover(), cluster, price, 4);
  await cluster.settled();
  await expectCacheThrough(async () => cluster.kill(await cluster.master()), cluster, price, 5);
  await expectShutdownInOutage(service, cluster, price);
}

async function expectCacheThrough(
  fault: () => Promise<unknown>,
  cluster: Cluster,
  url: string,
  price: number,
): Promise<void> {
  const old = await cluster.master();
  await fault();
  const updated = setPrice(url, price);
  equal((await fetch(url)).status, 200);
  equal(await updated, 200);
  const master = await cluster.masterAfter(old);
  // A read that misses in an outage stores its value later or not at all, so read until the new master has it.
  await until(
    async () => {
      deepEqual(await (await fetch(url)).json(), { item: 'tea', price });
      const entry = (await master.command('GET', 'shop::price:tea')) as string | null;
      return entry?.includes(`"value":${price}`);
    },
    { what: 'the price on the new master', intervalMs: 500, timeoutMs: 30_000 },
  );
}

async function expectShutdownInOutage(service: Server, cluster: Cluster, url: string): Promise<void> {
  await Promise.all(cluster.nodes.map((node) => cluster.kill(node)));
  // This key has not missed, so its `set()` would wait for 60 s.
  const request = setPrice(url.replace('tea', 'milk'), 2);
  equal(await Promise.race([request, sleep(2000, 'still waiting')]), 'still waiting');
  const startedAt = performance.now();
  await service.terminate();
  const seconds = (performance.now() - startedAt) / 1000;
  ok(seconds < 25, `the shutdown took ${seconds} s`);
  equal(await request, 200);
}

async function setPrice(url: string, price: number): Promise<number> {
  const headers = { 'Content-Type': 'application/json' };
  return (await fetch(url, { method: 'PUT', headers, body: JSON.stringify({ price }) })).status;
}
