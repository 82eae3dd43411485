import { setTimeout as sleep } from 'node:timers/promises';
import type { ReadMany } from '@switchmaster/testing';
import { clientSpec } from '../clients/index.ts';
import type { Client, ClientSpec, Deployment } from '../clients/types.ts';

/** How a client writes and reads. Each write has a key of its own. */
export interface Workload {
  write(key: string): Promise<unknown>;
  read(): Promise<unknown>;
  /** How often each write took effect. */
  count(keys: readonly string[], onMaster: ReadMany): Promise<Effect[]>;
}

export interface Effect {
  readonly runs: number;
  /** What was found, if `runs` does not say it all. */
  readonly detail?: string;
}

/** The name of a producer and a worker that blocks in `BLPOP`. All other workloads have the name of their client. */
export const blockedWorker = 'blocked-worker';

export function specOf(workload: string): ClientSpec {
  return clientSpec(workload === blockedWorker ? 'switchmaster-ioredis6' : workload);
}

export async function connectWorkload(
  name: string,
  deployment: Deployment,
  onClosed: () => void,
): Promise<Workload> {
  const connect = (): Promise<Client> => specOf(name).connect(deployment, { onClosed });
  const client = await connect();
  if (name === blockedWorker) return queue(client, await connect());
  return client.readBack ? await cache(client, client.readBack) : counters(client, await connect());
}

/** Increments, so that a duplicate shows. Reads have their own connection, because replies keep their order. */
function counters(writing: Client, reading: Client): Workload {
  return {
    write: async (key) => await writing.incr?.(key),
    read: () => reading.get('data:1'),
    count: async (keys, onMaster) => (await onMaster(keys)).map((value) => ({ runs: Number(value) })),
  };
}

async function cache(store: Client, readBack: ReadMany): Promise<Workload> {
  const constant = `constant:${process.pid}`;
  const write = async (key: string): Promise<void> => {
    if ((await store.set(key, 'value')) === false) throw new Error('The cache did not store the value.');
  };
  await write(constant);
  return {
    write,
    read: async () => {
      if (!(await store.get(constant))) throw new Error('A read missed.');
    },
    count: async (keys) => {
      const values = await readBack(keys);
      // A read that times out is a miss too, so an entry is lost only if it also misses on its own.
      const counts: Effect[] = [];
      for (const [i, key] of keys.entries())
        counts.push({ runs: (values[i] ?? (await store.get(key))) ? 1 : 0 });
      return counts;
    },
  };
}

const pushScript = "redis.call('INCR', KEYS[2]) redis.call('RPUSH', KEYS[1], KEYS[2])";

/** A job that was pushed but never received counts as a duplicate: `BLPOP` took it, and then ran again. */
function effectOfJob(pushed: number, received: number): Effect {
  const runs = pushed > 0 && received === 0 ? 2 : Math.max(pushed, received);
  return { runs, detail: `pushes: ${pushed}, deliveries: ${received}` };
}

function queue({ redis: producer }: Client, { redis: worker }: Client): Workload {
  if (!producer || !worker) throw new Error('The blocked worker needs ioredis.');
  const list = `jobs:${process.pid}`;
  const received = new Map<string, number>();
  const errors: unknown[] = [];
  const work = async (): Promise<void> => {
    while (worker.status !== 'end') {
      try {
        const [, job = ''] = (await worker.blpop(list, 0)) ?? [];
        received.set(job, (received.get(job) ?? 0) + 1);
      } catch (error) {
        errors.push(error);
        await sleep(100);
      }
    }
  };
  void work();
  return {
    write: (key) => producer.eval(pushScript, 2, list, key),
    // A rejected `BLPOP` counts as a failed read.
    read: async () => {
      if (errors.length > 0) throw errors.shift();
    },
    count: async (keys, onMaster) => {
      // Jobs keep their order, so the worker has all others once it has this one.
      const last = `last:${keys[0]}`;
      await producer.rpush(list, last);
      for (let waits = 0; waits < 1000 && !received.has(last); waits++) await sleep(10);
      if (!received.has(last)) throw new Error('The blocked worker receives no more jobs.');
      const pushed = await onMaster(keys);
      return keys.map((key, i) => effectOfJob(Number(pushed[i]), received.get(key) ?? 0));
    },
  };
}
