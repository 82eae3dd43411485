import { setTimeout as sleep } from 'node:timers/promises';
import { createRedis } from '@switchmaster/ioredis';
import { type Cluster, type ClusterNode, startCluster } from '@switchmaster/testing';
import { Queue } from 'bullmq';
import { formatCount, sumOf } from '../util/numbers.ts';
import { resultOf, type ScenarioResult } from './results.ts';

interface BulkOutcome {
  readonly jobs: number;
  readonly duplicated: number;
  readonly lost: number;
  readonly rejected: number;
}

/** The promotion comes 100 to 300 ms after `SENTINEL FAILOVER`. */
const afterCommandMs = 500;
const jobsPerRead = 5000;
const readPayloads = `
  local payloads = {}
  for i, id in ipairs(redis.call('LRANGE', 'bull:bulk:wait', ARGV[1], ARGV[2])) do
    payloads[i] = redis.call('HGET', 'bull:bulk:' .. id, 'data')
  end
  return payloads`;

/** Totals over planned failovers, during which one producer calls BullMQ's `addBulk()` without a pause. */
export async function measureAddBulk(size: number, failovers: number): Promise<ScenarioResult> {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 10_000, failoverTimeoutMs: 60_000 });
  const outcomes: BulkOutcome[] = [];
  while (outcomes.length < failovers) outcomes.push(await failOverWhileAdding(cluster, size));
  const total = (key: keyof BulkOutcome): number => sumOf(outcomes, (outcome) => outcome[key]);
  const affected = (key: keyof BulkOutcome): number => outcomes.filter((outcome) => outcome[key] > 0).length;
  const figures = {
    failovers,
    jobs: total('jobs'),
    'failovers with duplicates': affected('duplicated'),
    duplicates: total('duplicated'),
    'failovers with a loss': affected('lost'),
    'lost jobs': total('lost'),
    'rejected calls': total('rejected'),
  };
  return {
    scenario: `bulk-${size}`,
    title: `${formatCount(size)} jobs`,
    figures: Object.keys(figures).map((name) => ({ name, title: name, unit: 'count' })),
    clients: [resultOf({ name: 'switchmaster', kind: 'ours' }, [{ run: 1, figures }])],
  };
}

async function failOverWhileAdding(cluster: Cluster, size: number): Promise<BulkOutcome> {
  const old = await cluster.settled();
  await old.command('FLUSHALL');
  const connection = createRedis({ name: cluster.name, sentinels: cluster.sentinels }).on('error', () => {});
  const queue = new Queue('bulk', { connection }).on('error', () => {});
  try {
    const added: number[] = [];
    let calls = 0;
    const addBatch = async (): Promise<void> => {
      const first = calls++ * size;
      const numbers = Array.from({ length: size }, (_, i) => first + i);
      await queue.addBulk(numbers.map((number) => ({ name: 'job', data: { number } })));
      added.push(...numbers);
    };
    await addBatch();
    const state = { isDone: false };
    const produce = async (): Promise<void> => {
      while (!state.isDone) await addBatch().catch(() => sleep(10));
    };
    const failOver = async (): Promise<void> => {
      await sleep(Math.random() * 200);
      await cluster.failover();
      await sleep(afterCommandMs);
    };
    await Promise.all([produce(), failOver().finally(() => (state.isDone = true))]);
    const stored = await storedNumbers(await cluster.masterAfter(old));
    const distinct = new Set(stored);
    return {
      jobs: added.length,
      duplicated: stored.length - distinct.size,
      lost: added.filter((number) => !distinct.has(number)).length,
      rejected: calls - added.length / size,
    };
  } finally {
    await queue.close();
    connection.disconnect();
  }
}

async function storedNumbers(master: ClusterNode): Promise<number[]> {
  using client = await master.client({ timeoutMs: 30_000 });
  const numbers: number[] = [];
  for (let from = 0; from === numbers.length; from += jobsPerRead) {
    const payloads = (await client.command(
      'EVAL',
      readPayloads,
      0,
      from,
      from + jobsPerRead - 1,
    )) as string[];
    numbers.push(...payloads.map((payload) => (JSON.parse(payload) as { number: number }).number));
  }
  return numbers;
}
