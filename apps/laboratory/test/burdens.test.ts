import { startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { failOverUnder } from '../src/chaos/burdens.ts';
import { contestant } from '../src/contestants/index.ts';

test('writes that the new master lacks count as lost, and rejected ones as failed', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1 });
  const set = (key: string) =>
    new Promise((resolve, reject) => setImmediate(Number(key) < 7 ? resolve : reject));
  const connect = async () => ({ set, get: set, close() {} });
  const forgetful = { ...contestant('ioredis6'), connect };
  const outcome = await failOverUnder(cluster, cluster.name, forgetful, { inFlight: 2, turnMs: 0 });
  expect(outcome).toMatchObject({ acked: 7, lost: 7, failed: 2 });
});
