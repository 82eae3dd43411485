import type { Client } from '../../clients/types.ts';

export type OperationName = 'set' | 'read' | 'get' | 'wrap' | 'jobs';

/** Runs one operation. Each call in a process has a different `n`. */
export type Operation = (n: number) => Promise<unknown>;

/** Returns the operation for a number in flight. */
export type Workload = (inFlight: number) => Operation;

type Connect = () => Promise<Client>;

const value = 'x'.repeat(32);
const keys = 1000;

export const workloads: Readonly<Record<OperationName, (connect: Connect) => Promise<Workload>>> = {
  set: async (connect) => {
    const client = await connect();
    return () => (n) => client.set(`key${n % keys}`, value);
  },
  read: async (connect) => {
    // A client with `readReplicas` reads from the master after its own writes, so a second client writes.
    await fill(await connect());
    const client = await connect();
    return () => (n) => client.get(`key${n % keys}`);
  },
  get: async (connect) => {
    const cache = await connect();
    await fill(cache);
    return () => async (n) => {
      if ((await cache.get(`key${n % keys}`)) !== value)
        throw new Error('The cache missed, so its rate would be wrong. Measure on a quiet machine.');
    };
  },
  /** The store calls that `wrap()` makes on a cache miss. */
  wrap: async (connect) => {
    const cache = await connect();
    return () => async (n) => {
      await cache.get(`${process.pid}-${n}`);
      await cache.set(`${process.pid}-${n}`, value);
    };
  },
  jobs,
};

async function fill(client: Client): Promise<void> {
  const batch = 50;
  for (let first = 0; first < keys; first += batch)
    await Promise.all(Array.from({ length: batch }, (_, i) => client.set(`key${first + i}`, value)));
}

/** Each BullMQ job is added, and then completed by a worker in this process. */
async function jobs(connect: Connect): Promise<Workload> {
  const { Queue, Worker } = await import('bullmq');
  const connection = (await connect()).redis?.duplicate({ maxRetriesPerRequest: null });
  if (!connection) throw new Error('BullMQ needs an ioredis client.');
  return (inFlight) => {
    const queue = new Queue(`jobs-${process.pid}-${inFlight}`, { connection });
    const waiting = new Map<string, () => void>();
    const worker = new Worker(queue.name, async () => {}, { connection, concurrency: inFlight });
    worker.on('completed', (job) => waiting.get(job.name)?.());
    return async (n) => {
      const name = String(n);
      const completed = new Promise<void>((resolve) => waiting.set(name, resolve));
      await Promise.all([queue.add(name, { value }, { removeOnComplete: true }), completed]);
      waiting.delete(name);
    };
  };
}
