import { expect, test } from 'vitest';
import { eventually } from '../eventually.ts';
import { toList, toText } from '../wire/resp.ts';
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

test('settled() does not abort a failover that has just begun', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1 });
  const old = await cluster.master();
  // Sentinel would not select a replica with such an old INFO reply if it polled every 100 ms.
  await eventually(async () => {
    const [replica] = toList(await cluster.sentinelCommand(0, 'SENTINEL', 'REPLICAS', cluster.name));
    const fields = toList(replica ?? null).map(toText);
    expect(Number(fields[fields.indexOf('info-refresh') + 1])).toBeGreaterThan(400);
  });
  await cluster.failover();
  expect(await cluster.settled()).not.toBe(old);
});
