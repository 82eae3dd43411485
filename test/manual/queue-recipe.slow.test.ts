import { readFile } from 'node:fs/promises';
import { isSwitchmasterError } from '@switchmaster/core';
import { joinFiles, runExample } from '@switchmaster/test-support/readme';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import type { Queue, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';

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

/** Kills the master when it has a job that no replica has. */
async function crashDuring(cluster: Cluster, jobId: string, add: () => Promise<unknown>): Promise<void> {
  const [master, replicas] = [await cluster.master(), await cluster.replicas()];
  // With a wrong password, the replicas cannot reconnect.
  for (const replica of replicas) await replica.command('CONFIG', 'SET', 'masterauth', 'wrong');
  await master.command('CLIENT', 'KILL', 'TYPE', 'replica');
  const crash = async (): Promise<void> => {
    await eventually(async () => expect(await master.command('EXISTS', `bull:letters:${jobId}`)).toBe(1));
    await cluster.kill(master);
    for (const replica of replicas) await replica.command('CONFIG', 'SET', 'masterauth', '');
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
