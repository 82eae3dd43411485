import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, type ClusterNode } from '@switchmaster/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createClient, createClientPool, createSentinel } from '../src/index.ts';

// No `ready` would follow such an `error`, because the clients keep their connections.
test('no client emits `error` if the master hangs during a failover that aborts', async () => {
  allowWarning(waitingWarning);
  const timers = { downAfterMs: 60_000, failoverTimeoutMs: 60_000 };
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, ...timers });
  const { name, sentinels } = cluster;
  const master = await cluster.master();
  const [replica] = (await cluster.replicas()) as [ClusterNode];
  const clients = [
    createClient({ name, sentinels }),
    createClientPool({ name, sentinels }),
    createSentinel({ name, sentinelRootNodes: [...sentinels], passthroughClientErrorEvents: true }),
  ];
  const errors: unknown[] = [];
  for (const client of clients) {
    client.on('error', (error) => errors.push(error));
    onTestFinished(() => client.destroy());
    await client.connect();
  }

  await Promise.all([cluster.freeze(master), cluster.freeze(replica)]);
  await cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', name);
  await eventually(() => vi.mocked(process).emitWarning.mock.calls.length >= clients.length);
  await cluster.kill(replica);
  await cluster.thaw(master);
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', name, 'failover-timeout', 1);

  for (const client of clients) expect(await client.set('key', 'value')).toBe('OK');
  expect(errors).toEqual([]);
});
