// Takes one measurement of one client in a fresh process, and prints the value.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Deployment } from '../clients/types.ts';
import { clientSpec } from '../clients/index.ts';
import { cpuMsOf } from '../util/cpu-time.ts';
import type { Measure, Sample } from './loads.ts';

// tsx enables source maps, which can take up a third of the heap.
process.setSourceMapsEnabled(false);

const value = 'x'.repeat(32);
const keys = 1000;
const warmUpMs = 600;
const rateDurationMs = 1000;
const latencyDurationMs = 3000;
const clients = 100;

const measures: Readonly<Record<Measure, (level: number) => Promise<Sample>>> = {
  set: async (inFlight) => {
    const client = await connect();
    return await rate(inFlight, (n) => client.set(`key${n % keys}`, value));
  },
  get: async (inFlight) => {
    // Write through a second client, because a client with `readReplicas` reads from the master after its own
    // writes.
    const [writer, client] = [await connect(), await connect()];
    for (let n = 0; n < keys; n++) await writer.set(`key${n}`, value);
    return await rate(inFlight, (n) => client.get(`key${n % keys}`));
  },
  /** The store calls that `wrap()` makes on a cache miss. */
  wrap: async (inFlight) => {
    const client = await connect();
    return await rate(inFlight, async (n) => {
      await client.get(`${process.pid}-${n}`);
      await client.set(`${process.pid}-${n}`, value);
    });
  },
  jobs,
  latency: async (blockMs) => ({ value: await latency(blockMs) }),
  heap: async () => ({ value: await heap() }),
};

const [measure = '', level = '', name = '', deployment = '', proxyPid = ''] = process.argv.slice(2);
process.stdout.write(`${JSON.stringify(await measures[measure as Measure](Number(level)))}\n`);
process.exit();

function connect(): Promise<Client> {
  return clientSpec(name).connect(JSON.parse(deployment) as Deployment);
}

/** Operations per second with a constant number in flight. */
async function rate(
  inFlight: number,
  operation: (n: number) => Promise<unknown>,
  warmMs = warmUpMs,
): Promise<Sample> {
  let done = 0;
  const stop = new AbortController();
  const worker = async (): Promise<void> => {
    while (!stop.signal.aborted) {
      await operation(done);
      done++;
    }
  };
  const workers = Array.from({ length: inFlight }, worker);
  await sleep(warmMs);
  const [before, at, cpuBefore] = [done, performance.now(), cpuUs()];
  await sleep(rateDurationMs);
  const perSecond = ((done - before) * 1000) / (performance.now() - at);
  const sample = { value: perSecond, cpuUs: (cpuUs() - cpuBefore) / (done - before) };
  stop.abort();
  await Promise.all(workers);
  return sample;
}

/** The CPU time of all threads of this process, and of the proxy if there is one. */
function cpuUs(): number {
  const { user, system } = process.cpuUsage();
  return user + system + (proxyPid ? cpuMsOf(Number(proxyPid)) * 1000 : 0);
}

/** BullMQ jobs per second. Each is added, and then completed by a worker in this process. */
async function jobs(inFlight: number): Promise<Sample> {
  const { Queue, Worker } = await import('bullmq');
  const connection = (await connect()).redis?.duplicate({ maxRetriesPerRequest: null });
  if (!connection) throw new Error(`BullMQ needs an ioredis client, and ${name} is none.`);
  const queue = new Queue(`jobs-${process.pid}`, { connection });
  const waiting = new Map<string, () => void>();
  const worker = new Worker(queue.name, async () => {}, { connection, concurrency: inFlight });
  worker.on('completed', (job) => waiting.get(job.name)?.());
  let added = 0;
  const runJob = async (): Promise<void> => {
    const jobName = String(added++);
    const completed = new Promise<void>((resolve) => waiting.set(jobName, resolve));
    await Promise.all([queue.add(jobName, { value }, { removeOnComplete: true }), completed]);
    waiting.delete(jobName);
  };
  await runJob();
  // BullMQ has much more code to compile than a `SET`.
  return await rate(inFlight, runJob, 3 * warmUpMs);
}

/** The p99 write latency when each event-loop iteration blocks for `blockMs`. */
async function latency(blockMs: number): Promise<number> {
  const client = await connect();
  await client.set('key', value);
  await sleep(warmUpMs);
  const latenciesMs: number[] = [];
  const pending: Promise<unknown>[] = [];
  const writeAndBlock = (): void => {
    const at = performance.now();
    pending.push(client.set('key', value).then(() => latenciesMs.push(performance.now() - at)));
    while (performance.now() < at + blockMs);
  };
  // Block inside the timer callback. After `await sleep(1)`, Node.js 20 may skip a poll phase if the process
  // has any other timer.
  for (const end = performance.now() + latencyDurationMs; performance.now() < end;)
    await new Promise((resolve) => setTimeout(() => resolve(writeAndBlock()), 1));
  await Promise.all(pending);
  return latenciesMs.toSorted((a, b) => a - b)[Math.floor(latenciesMs.length * 0.99)] ?? NaN;
}

/** Heap bytes per additional client. */
async function heap(): Promise<number> {
  const { heapUsed } = await import('../util/heap.ts');
  const all = [await connect()];
  await sleep(warmUpMs);
  const before = heapUsed();
  while (all.length <= clients) all.push(await connect());
  await sleep(warmUpMs);
  return (heapUsed() - before) / clients;
}
