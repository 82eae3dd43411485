import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, until } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { expect, test, vi } from 'vitest';
import { type Server, startDocumentedServers, untilReplicated } from './documented-servers.ts';
import { libraries, type Library, loadRecipe } from './recipes.ts';

const wait = { timeoutMs: 30_000, intervalMs: 5 };

interface Recipe {
  readonly add: (key: string, amount: number, operationId: string) => Promise<number>;
  readonly redis: Pick<Redis, 'get'>;
}

/** Runs the page's counter on the page's servers. */
async function startRecipe(library: Library): Promise<Recipe & { master: Server; replicas: Server[] }> {
  const servers = await startDocumentedServers();
  const [master, ...replicas] = servers.nodes as [Server, ...Server[]];
  await eventually(() => master.command('SET', 'accepts-writes', 1), wait);
  return { ...((await loadRecipe(servers, library, 'counter')) as Recipe), master, replicas };
}

const resetConnections = (node: Server): Promise<unknown> => node.command('CLIENT', 'KILL', 'USER', 'app');

async function scriptRuns(node: Server): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/cmdstat_eval:calls=(\d+)/.exec(stats)?.[1] ?? 0);
}

test.each(clientsForLevel(libraries))(
  '%s: the counter loses and repeats nothing through connection resets and a crash',
  async (library) => {
    const { add, redis, master } = await startRecipe(library);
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
  },
  120_000,
);

test.each(clientsForLevel(libraries))(
  '%s: the retry of a run that only the master has waits for a replica, and survives a crash',
  async (library) => {
    const { add, redis, master, replicas } = await startRecipe(library);
    expect(await add('stock', 10, 'delivery')).toBe(10);
    await untilReplicated(master, 2);
    for (const replica of replicas) replica.process.kill('SIGSTOP');
    // This fills the sockets' buffers, so that later writes stay on the master.
    await master.command('SET', 'filler', 'x'.repeat(32 * 2 ** 20));

    const acknowledged = vi.fn<(total: number) => number>((total) => total);
    const result = add('stock', -1, 'order').then(acknowledged);
    await until(async () => (await scriptRuns(master)) === 2, wait);
    await resetConnections(master);
    await eventually(async () =>
      expect(await master.command('INFO', 'clients')).toContain('blocked_clients:1'),
    );
    expect([await master.command('GET', 'stock'), await scriptRuns(master)]).toEqual(['9', 2]);
    expect(acknowledged).not.toHaveBeenCalled();

    master.process.kill('SIGKILL');
    for (const replica of replicas) replica.process.kill('SIGCONT');
    for (const replica of replicas) expect(await replica.command('GET', 'stock')).toBe('10');
    expect(await result).toBe(9);
    expect(await redis.get('stock')).toBe('9');
  },
  120_000,
);
