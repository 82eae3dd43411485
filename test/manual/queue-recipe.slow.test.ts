import { readFile } from 'node:fs/promises';
import { isSwitchmasterError } from '@switchmaster/core';
import { joinFiles, runExample } from '@switchmaster/test-support/readme';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import type { Queue, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { libraries, type Library, loadRecipe } from './recipes.ts';

/** Starts the producer and the worker of recipes.md, without their logging. */
async function startRecipe({ sentinels }: Cluster): Promise<Queue> {
  const page = await readFile(new URL('../../docs/recipes.md', import.meta.url), 'utf8');
  const example = joinFiles(page, ['redis', 'queue']);
  const resolver = "const deployment = { name: 'mymaster', sentinels: ['s1:26379'] }, resolver = deployment;";
  const code = resolver + example.code.replaceAll(/console\.\w+/g, 'void ');
  const append = 'export { queue, worker, clients };';
  const { exports } = await runExample({ ...example, code }, { from: import.meta.url, sentinels, append });
  const { queue, worker, clients } = exports as { queue: Queue; worker: Worker; clients: Redis[] };
  onTestFinished(async () => {
    await Promise.all([worker.close(true), queue.close()]);
    for (const client of clients) client.disconnect();
  });
  return queue;
}

/** With a wrong password, the replicas cannot reconnect. Returns a function that lets them. */
async function cutOffReplicas(cluster: Cluster, master: ClusterNode): Promise<() => Promise<void>> {
  const replicas = await cluster.replicas();
  const setPassword = async (password: string): Promise<void> => {
    for (const replica of replicas) await replica.command('CONFIG', 'SET', 'masterauth', password);
  };
  await setPassword('wrong');
  await master.command('CLIENT', 'KILL', 'TYPE', 'replica');
  return () => setPassword('');
}

/** Kills the master when it has a job that no replica has. */
async function crashDuring(cluster: Cluster, jobId: string, add: () => Promise<unknown>): Promise<void> {
  const master = await cluster.master();
  const reconnect = await cutOffReplicas(cluster, master);
  const crash = async (): Promise<void> => {
    await eventually(async () => expect(await master.command('EXISTS', `bull:letters:${jobId}`)).toBe(1));
    await cluster.kill(master);
    await reconnect();
    await cluster.masterAfter(master);
  };
  await Promise.all([add(), crash()]);
}

/** Retries after the errors for which the page advises it. */
async function retrying(add: () => Promise<unknown>, retries = 3): Promise<void> {
  try {
    await add();
  } catch (error) {
    const mayRetry =
      (isSwitchmasterError(error) && error.code === 'IN_DOUBT') ||
      String(error).includes('Command timed out');
    if (!mayRetry || retries === 0) throw error;
    await retrying(add, retries - 1);
  }
}

test('the queue recipe rejects no job while a replica restarts, and loses none in a crash', async () => {
  const cluster = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 3000 });
  onTestFinished(() => cluster.stop());
  const queue = await startRecipe(cluster);
  const added: string[] = [];
  const add = async (jobId: string): Promise<void> => {
    await queue.add('letter', { to: 'Ada' }, { jobId });
    added.push(jobId);
  };
  const addAndComplete = async (phase: string): Promise<void> => {
    for (let i = 0; i < 20; i++) await add(`${phase}-${i}`);
    await eventually(
      async () => expect((await queue.getRanges(['completed'], 0, -1)).toSorted()).toEqual(added.toSorted()),
      { timeoutMs: 40_000, intervalMs: 100 },
    );
  };
  const [replica = ''] = await cluster.replicas();

  await addAndComplete('healthy');
  await Promise.all([addAndComplete('stopping'), cluster.kill(replica)]);
  await addAndComplete('stopped');
  await cluster.restart(replica);
  await addAndComplete('returning');
  await cluster.settled();
  await addAndComplete('returned');
  await crashDuring(cluster, 'crash', () => retrying(() => add('crash')));
  await addAndComplete('recovered');

  expect(await queue.getCompletedCount()).toBe(121);
}, 120_000);

interface Recipe {
  readonly sendLetter: (to: string, id: string) => Promise<unknown>;
  readonly resending: Pick<Redis, 'incr'>;
  readonly worker: Worker;
}

const letters = ['a', 'b', 'c', 'd'];
const lines = letters.map((letter) => `to ${letter}`);
const wait = { timeoutMs: 40_000, intervalMs: 100 };

const withIdleWorker = (code: string): string =>
  `${code.replace('connection: resending', '$&, autorun: false')}\nexport { worker };`;

/** Adds the letters, and starts the worker once no replica receives its writes. Each job passes its line to `run`. */
async function workWithoutReplicas(
  library: Library,
  run: (line: string) => unknown,
  client: 'new' | 'used' = 'used',
): Promise<{ cluster: Cluster; master: ClusterNode; reconnect: () => Promise<void> }> {
  const cluster = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 3000 });
  onTestFinished(() => cluster.stop());
  const master = await cluster.master();
  const { sendLetter, resending, worker } = (await loadRecipe(
    cluster,
    library,
    'queue',
    withIdleWorker,
  )) as Recipe;
  vi.spyOn(console, 'log').mockImplementation(run);
  onTestFinished(() => worker.close(true));
  for (const letter of letters) await sendLetter(letter, letter);
  // Only the first write of a connection checks the replicas.
  if (client === 'used') await resending.incr('first');
  const reconnect = await cutOffReplicas(cluster, master);
  void worker.run();
  return { cluster, master, reconnect };
}

/** Resolves when the master has given the worker a job, and the worker keeps waiting for a replica. */
async function untilFetched(master: ClusterNode): Promise<void> {
  await eventually(async () => expect(await master.command('LLEN', 'bull:letters:active')).toBe(1), wait);
  await untilWaiting(master);
}

async function untilWaiting(master: ClusterNode): Promise<void> {
  await master.command('CONFIG', 'RESETSTAT');
  await eventually(
    async () => expect(await master.command('INFO', 'commandstats')).toContain('cmdstat_wait'),
    wait,
  );
}

async function untilCompleted(master: ClusterNode): Promise<void> {
  const count = (): Promise<unknown> => master.command('ZCARD', 'bull:letters:completed');
  await eventually(async () => expect(await count()).toBe(letters.length), wait);
}

describe.each(libraries)("with %s, the recipe's worker", { timeout: 120_000 }, (library) => {
  test('runs no job whose start no replica has, and each job once when they are back', async () => {
    const started: string[] = [];
    const { master, reconnect } = await workWithoutReplicas(library, (line) => started.push(line));
    await untilFetched(master);
    expect(started).toEqual([]);

    await reconnect();
    await untilCompleted(master);
    expect(started).toEqual(lines);
  });

  test('takes no job if it starts without a replica, so that a restart stalls none', async () => {
    const { master, reconnect } = await workWithoutReplicas(library, () => {}, 'new');
    await untilWaiting(master);
    expect(await master.command('LLEN', 'bull:letters:active')).toBe(0);

    await reconnect();
    await untilCompleted(master);
  });

  test('runs each job once if a crash loses the start of the first', async () => {
    const started: string[] = [];
    const { cluster, master, reconnect } = await workWithoutReplicas(library, (line) => started.push(line));
    await untilFetched(master);

    await cluster.kill(master);
    await reconnect();
    await untilCompleted(await cluster.masterAfter(master));
    expect(started).toEqual(lines);
  });
});
