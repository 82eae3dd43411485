import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { cli, flagsOf, Load, pollOften, sentinelField, switchover } from './switchover-support.ts';

test('a switchover promotes a replica that knows its master by a host name', async () => {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 30_000 });
  const [master, replica] = cluster.nodes;
  if (!master || !replica) throw new Error('Expected two nodes.');
  await replica.command('REPLICAOF', 'localhost', master.port);
  await eventually(async () => expect(await replica.command('ROLE')).toContain('connected'));
  using load = await Load.start(cluster, 'switchmaster-ioredis', { perSecond: 100 });

  expect(await switchover(cluster)).toMatchObject({ exitCode: 0 });
  expect(await load.finish(replica)).toMatchObject({ lost: 0 });
});

/** The replicas in the order in which the first sentinel reconfigures them. */
async function listedReplicas(cluster: Cluster): Promise<ClusterNode[]> {
  const rows = (await cluster.sentinelCommand(0, 'SENTINEL', 'REPLICAS', cluster.name)) as string[][];
  return rows.flatMap((row) => cluster.nodes.filter(({ address }) => row.includes(address)));
}

test.each([false, true])(
  'a silent replica leaves no other behind the old master (paused: %s)',
  { timeout: 120_000 },
  async (isPaused) => {
    await using cluster = await startCluster({
      replicas: 3,
      sentinels: 1,
      downAfterMs: 5000,
      failoverTimeoutMs: 180_000,
    });
    await pollOften(cluster);
    await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'parallel-syncs', 1);
    const [silent, healthy, candidate] = await listedReplicas(cluster);
    if (!silent || !healthy || !candidate) throw new Error('Expected three replicas.');
    if (isPaused) await cli(['pause', ...flagsOf(cluster)]);
    const downAfter = await sentinelField(cluster, 'down-after-milliseconds');
    expect(downAfter[0] !== 5000).toBe(isPaused);
    await cluster.freeze(silent);

    const { exitCode, report } = await switchover(cluster, '--to', candidate.address);
    expect(report.steps?.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
    expect(exitCode).toBe(0);
    expect(await healthy.command('ROLE')).toEqual(expect.arrayContaining([candidate.port, 'connected']));
    expect(await sentinelField(cluster, 'parallel-syncs')).toEqual([1]);
    expect(await sentinelField(cluster, 'down-after-milliseconds')).toEqual(downAfter);
  },
);

test('repair restores parallel-syncs after a switchover was killed while it was raised', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 5000 });
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'parallel-syncs', 1_000_500_001);
  expect(await cli(['repair', '--yes', ...flagsOf(cluster)])).toMatchObject({ exitCode: 0 });
  expect(await sentinelField(cluster, 'parallel-syncs')).toEqual([1]);
  expect(await sentinelField(cluster, 'down-after-milliseconds')).toEqual([5000]);
});

test('the flag that a switchover advises for a renamed CONFIG works', async () => {
  await using cluster = await startCluster({
    replicas: 1,
    sentinels: 1,
    downAfterMs: 30_000,
    nodeConfig: { 'rename-command': 'CONFIG hidden' },
  });
  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'rename-command', 'CONFIG', 'hidden');
  expect((await switchover(cluster)).report.reasons?.join()).toContain('"switchover --force"');
  expect(await switchover(cluster, '--force')).toMatchObject({ exitCode: 0 });
});
