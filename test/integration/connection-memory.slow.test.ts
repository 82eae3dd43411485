import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { heapUsed } from '@switchmaster/bench/util/heap';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

type Send = (name: string, ...args: string[]) => Promise<unknown>;

const listener = (): void => {};

const clients: Record<string, () => Promise<Send>> = {
  async ioredis() {
    const client = createRedis({ name: cluster.name, sentinels: cluster.sentinels });
    onTestFinished(() => client.disconnect());
    await client.ping();
    return (name, ...args) => client.call(name, ...args);
  },
  async 'node-redis'() {
    const client = createClient({ name: cluster.name, sentinels: cluster.sentinels });
    onTestFinished(() => client.destroy());
    await client.connect();
    return (name, ...args) =>
      name === 'subscribe' || name === 'unsubscribe'
        ? client[name](args, listener)
        : client.sendCommand([name, ...args]);
  },
};

/** The server's memory does not grow when one of these is repeated. `#` stands for a new number each time. */
const sequences = [
  'watch key',
  'watch key#, unwatch',
  'watch key#, multi, select 1, exec',
  'multi, discard',
  'select 1, client setname name#, auth default password#',
  'hello 3, client tracking on, client tracking off',
  'subscribe news',
  'subscribe news#, unsubscribe news#',
  'reset',
  'multi',
];

const batches = 30;
const batchSize = 100;
/** Less than the smallest object for each repetition. */
const maxBytes = 16 * batches * batchSize;

describe.each(Object.entries(clients))('%s', (_, connect) => {
  test.each(sequences)('repeating "%s" retains no memory', async (sequence) => {
    const send = await connect();
    let count = 0;
    const sendOnce = (): Promise<unknown>[] =>
      sequence
        .replaceAll('#', String(count++))
        .split(', ')
        .map((line) => send(...(line.split(' ') as [string])));
    const repeat = async (): Promise<number> => {
      for (let batch = 0; batch < batches; batch++)
        await Promise.allSettled(Array.from({ length: batchSize }, sendOnce).flat());
      return heapUsed();
    };
    await Promise.all(sendOnce());
    // Compiled code grows the heap in the first rounds, and a leak in all of them.
    let [heap, growth] = [await repeat(), Infinity];
    for (let round = 0; round < 8 && growth >= maxBytes; round++) {
      growth = (await repeat()) - heap;
      heap += growth;
    }
    expect(growth).toBeLessThan(maxBytes);
  });
});
