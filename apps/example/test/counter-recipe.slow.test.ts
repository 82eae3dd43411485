import type { Resolver } from '@switchmaster/core';
// Loaded here, so that compiling it does not count toward the test's timeout.
import '@switchmaster/ioredis';
import { joinFiles, runExample } from '@switchmaster/test-support/readme';
import { eventually, until } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  readPage,
  type Server,
  startDocumentedServers,
  stubApplication,
  untilReplicated,
} from './documented-servers.ts';

const page = await readPage('production');
const wait = { timeoutMs: 30_000, intervalMs: 5 };

interface Recipe {
  readonly add: (key: string, amount: number, operationId: string) => Promise<number>;
  readonly redis: Redis;
  readonly resolver: Resolver;
}

/** Runs the page's counter on the page's servers. */
async function startRecipe(): Promise<Recipe & { master: Server; replicas: Server[] }> {
  const { nodes, sentinels, localize } = await startDocumentedServers();
  const [master, ...replicas] = nodes as [Server, ...Server[]];
  await eventually(() => master.command('SET', 'accepts-writes', 1), wait);
  stubApplication(page);
  // The `loss` event also counts writes that were never acknowledged.
  vi.spyOn(console, 'error').mockReturnValue();
  const example = joinFiles(page, ['redis', 'counter']);
  const { exports } = await runExample(
    { ...example, code: localize(example.code) },
    { from: import.meta.url, sentinels: sentinels.map(({ host, port }) => ({ host, port })) },
  );
  const { add, redis, resolver } = exports as unknown as Recipe;
  onTestFinished(async () => {
    redis.disconnect();
    await resolver.close();
  });
  return { add, redis, resolver, master, replicas };
}

const resetConnections = (node: Server): Promise<unknown> => node.command('CLIENT', 'KILL', 'USER', 'app');

async function scriptRuns(node: Server): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_eval:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

test('the counter loses and repeats nothing through connection resets and a crash', async () => {
  const { add, redis, master } = await startRecipe();
  const totals: number[] = [];
  const stop = new AbortController();
  let started = 0;
  const writers = Array.from({ length: 20 }, async () => {
    while (!stop.signal.aborted) totals.push(await add('sold', 1, `order-${started++}`));
  });
  const progress = async (): Promise<void> => {
    const target = totals.length + 200;
    await Promise.race([until(() => totals.length >= target, wait), ...writers]);
  };

  try {
    // Some resets must hit a script that has run, so that a plain `INCR` would be repeated.
    for (let resets = 0; resets < 10 || (await scriptRuns(master)) <= started; resets++) {
      expect(resets).toBeLessThan(100);
      await progress();
      await resetConnections(master);
    }
    await progress();
    master.process.kill('SIGKILL');
    await progress();
  } finally {
    stop.abort();
  }
  await Promise.all(writers);

  expect(totals.toSorted((a, b) => a - b)).toEqual(Array.from({ length: started }, (_, i) => i + 1));
  expect(await add('sold', 1, 'order-0')).toBeLessThanOrEqual(20);
  expect(await redis.get('sold')).toBe(String(started));
}, 120_000);

test('a retry that finds its first run only on the master waits for a replica, and survives a crash', async () => {
  const { add, redis, master, replicas } = await startRecipe();
  expect(await add('stock', 10, 'delivery')).toBe(10);
  await untilReplicated(master, 2);
  for (const replica of replicas) replica.process.kill('SIGSTOP');
  // This fills the sockets' buffers, so that later writes stay on the master.
  await master.command('SET', 'filler', 'x'.repeat(32 * 2 ** 20));

  const acknowledged = vi.fn<(total: number) => number>((total) => total);
  const result = add('stock', -1, 'order').then(acknowledged);
  await until(async () => (await scriptRuns(master)) === 2, wait);
  await resetConnections(master);
  await until(async () => (await scriptRuns(master)) === 3, wait);
  await eventually(async () =>
    expect(await master.command('INFO', 'clients')).toContain('blocked_clients:1'),
  );
  expect(await master.command('GET', 'stock')).toBe('9');
  expect(acknowledged).not.toHaveBeenCalled();

  master.process.kill('SIGKILL');
  for (const replica of replicas) replica.process.kill('SIGCONT');
  for (const replica of replicas) expect(await replica.command('GET', 'stock')).toBe('10');
  expect(await result).toBe(9);
  expect(await redis.get('stock')).toBe('9');
}, 120_000);
