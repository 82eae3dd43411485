import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import type { Resolver } from '../resolver/resolver.ts';
import { createClientFactory } from './client-factory.ts';

const master = { host: '127.0.0.1', port: 1 };
const resolver = {
  topology: { phase: 'following', verified: true, master },
  master: async () => master,
  mapAddress: () => master,
  follow: () => () => {},
  on: () => () => {},
} as unknown as Resolver;

function heapAfterGc(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

it('a long-lived client retains no memory for the calls that were queued for it', async () => {
  await using clients = createClientFactory(resolver, { create: () => ({}), close() {}, maxPending: 1 });
  const runBatches = async (count: number): Promise<void> => {
    for (let batch = 0; batch < count; batch++)
      await Promise.all(Array.from({ length: 1000 }, () => clients.run(async () => 'OK')));
  };
  await runBatches(5);
  const before = heapAfterGc();
  await runBatches(40);
  const bytesPerCall = (heapAfterGc() - before) / 40_000;
  expect(bytesPerCall).toBeLessThan(50);
});
