import { startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { failOverUnder } from '../src/chaos/workloads.ts';
import { clientSpec } from '../src/clients/index.ts';

test('counts writes missing on the new master as lost, and rejected writes as failed', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1 });
  const set = (key: string) =>
    new Promise((resolve, reject) => setImmediate(Number(key) < 7 ? resolve : reject));
  const connect = async () => ({ set, get: set, close() {} });
  const lossyClient = { ...clientSpec('ioredis6'), connect };
  const outcome = await failOverUnder(cluster, cluster.name, lossyClient, { inFlight: 2, blockMs: 0 });
  expect(outcome).toMatchObject({ acked: 7, lost: 7, failed: 2 });
});
