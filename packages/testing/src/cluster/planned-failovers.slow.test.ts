import { expect, test, vi } from 'vitest';
import { eventually } from '../eventually.ts';
import { blockEventLoop } from '../stalls/stall.ts';
import { toList, toText } from '../wire/resp.ts';
import type { Cluster } from './cluster.ts';
import type { ClusterNode, ClusterSentinel } from './member.ts';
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

/** Blocks the event loop between the first `SENTINEL FAILOVER` and its reply, for longer than a poll's timeout. */
function stallAfterFirstRequest(leader: ClusterSentinel): void {
  const connect = leader.client.bind(leader);
  vi.spyOn(leader, 'client').mockImplementationOnce(async (options) => {
    const client = await connect(options);
    const send = client.command.bind(client);
    client.command = (...args) => {
      const reply = send(...args);
      if (args[1] === 'FAILOVER') blockEventLoop(1200);
      return reply;
    };
    return client;
  });
}

test.for([undefined, Infinity])(
  'starts one failover if the process stalls before it reads the reply (timeoutMs: %s)',
  async (timeoutMs) => {
    await using cluster = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 60_000 });
    const leader = cluster.sentinelHandles[0];
    if (!leader) throw new Error('expected a sentinel');
    stallAfterFirstRequest(leader);
    await cluster.failover(cluster.name, { timeoutMs });
    expect(leader.process.logTail(Infinity).match(/\+try-failover/g)).toHaveLength(1);
  },
);

async function retriesInMasterAfter(cluster: Cluster, old: ClusterNode): Promise<number> {
  const attempts = (): number =>
    cluster.sentinelHandles[0]?.process.logTail(Infinity).split('+try-failover').length ?? NaN;
  const before = attempts();
  await expect(cluster.masterAfter(old, { timeoutMs: 300 })).rejects.toThrow('other than');
  return attempts() - before;
}

test('does not repeat a finished failover when its old master is the master again', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const first = await cluster.master();
  await cluster.failover();
  const second = await cluster.masterAfter(first);
  await cluster.settled();
  await eventually(() => cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', cluster.name));
  await cluster.masterAfter(second);
  await cluster.settled();
  expect(await retriesInMasterAfter(cluster, first)).toBe(0);
  await cluster.kill(first);
  expect(await retriesInMasterAfter(cluster, first)).toBe(0);
});

test.for(['kill', 'freeze', 'isolate'] as const)(
  'does not retry an aborted failover after %s()',
  async (fault) => {
    const timers = { downAfterMs: 60_000, failoverTimeoutMs: 200 };
    await using cluster = await startCluster({ replicas: 1, sentinels: 1, proxied: true, ...timers });
    await using observer = await cluster.observe();
    const old = await cluster.master();
    for (const replica of await cluster.replicas())
      await replica.command('ACL', 'SETUSER', 'default', '-slaveof', '-replicaof');
    await cluster.failover();
    await observer.waitFor((seen) => seen.kind === 'event' && seen.channel.startsWith('-failover-abort'));
    await cluster[fault](old);
    expect(await retriesInMasterAfter(cluster, old)).toBe(0);
  },
);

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
