import { createRedis } from '@switchmaster/ioredis';
import * as v6 from 'bullmq';
import * as v5 from 'bullmq5';
import { Redis } from 'ioredis';
import { batchSize, ignore, Tally, type Setup, type Start, type Workload } from '../workload.ts';

function start(library: unknown, connection: object, { name, work, wrong }: Setup): Workload {
  // The two versions have the same interface, as far as it is used here.
  const { Queue, Worker } = library as typeof v6;
  const options = { connection: connection as v6.ConnectionOptions };
  const queue = new Queue(name, options).on('error', ignore);
  const runs = new Tally();
  const jobIds = new Map<string, string | undefined>();
  const processor = ({ name: item }: v6.Job): Promise<void> => work(item).then(() => runs.add(item));
  new Worker(name, processor, { ...options, concurrency: batchSize })
    .on('error', ignore)
    .on('failed', (job, error) => wrong(`${job?.name} failed: ${error.message}`));
  return {
    run: async (item) => jobIds.set(item, (await queue.add(item, {})).id),
    count: async (item) =>
      (await queue.getJobState(jobIds.get(item) ?? '')) === 'completed' ? runs.count(item) : 0,
  };
}

function clientFor({ isPlain, deployment, options }: Setup): Redis {
  const required = { maxRetriesPerRequest: null };
  const client = isPlain ? new Redis({ ...options(), ...required }) : createRedis(deployment, required);
  return client.on('error', ignore);
}

export const v5WithOptions: Start = (setup) => start(v5, setup.options(), setup);
export const v5WithClient: Start = (setup) => start(v5, clientFor(setup), setup);
export const v6WithOptions: Start = (setup) => start(v6, setup.options(), setup);
export const v6WithClient: Start = (setup) => start(v6, clientFor(setup), setup);
