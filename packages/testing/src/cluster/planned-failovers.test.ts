import { expect, test } from 'vitest';
import { startCluster } from './start-cluster.ts';

test('retries a failover that the sentinels aborted', async () => {
  await using cluster = await startCluster({ replicas: 2, sentinels: 1, failoverTimeoutMs: 500 });
  await using observer = await cluster.observe();
  const old = await cluster.master();
  const replicas = cluster.nodes.filter((node) => node !== old);
  // The selected replica never receives `REPLICAOF NO ONE`.
  await Promise.all(replicas.map((replica) => cluster.freeze(replica)));
  await cluster.failover();
  const waitForEvent = (channel: string): Promise<unknown> =>
    observer.waitFor((seen) => seen.kind === 'event' && seen.channel.startsWith(channel));
  const selected = JSON.stringify(await waitForEvent('+selected-slave'));
  await waitForEvent('-failover-abort');
  const [lost, other] = replicas.toSorted(
    (a, b) => selected.indexOf(`:${b.port} `) - selected.indexOf(`:${a.port} `),
  );
  if (!lost || !other) throw new Error('expected two replicas');
  await cluster.kill(lost);
  await cluster.thaw(other);
  expect(await cluster.masterAfter(old)).toBe(other);
});
