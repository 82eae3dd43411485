import { copyFile, mkdtempDisposable, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { assertNoLeaks } from '../doctor-support.ts';
import { paste } from './paste.ts';
import { type Nodes, runOn, snapshotFile, unwrapped } from './support.ts';

assertNoLeaks();

/** Starts a new server from a snapshot, and reads a key. */
async function readFrom(backup: string, key: string): Promise<unknown> {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, nodeConfig: { appendonly: 'no' } });
  const node = await cluster.master();
  const file = await snapshotFile(node);
  await cluster.kill(node);
  await copyFile(backup, file);
  await cluster.restart(node);
  return await eventually(() => node.command('GET', key));
}

/** Whether the node has synchronized with a master. */
async function isLinked(node: ClusterNode): Promise<boolean> {
  return ((await node.command('INFO', 'replication')) as string).includes('master_link_status:up');
}

it('the writes that only a former master has survive its demotion in a backup', async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-backup-'));
  await using cluster = await startCluster({
    ...{ replicas: 1, downAfterMs: 60_000 },
    nodeUsers: ['user default on nopass ~* &* +@all'],
  });
  const [former, promoted] = cluster.nodes as Nodes;
  // The sentinels cannot demote it, so the test does not depend on their 10 s.
  await former.command('ACL', 'SETUSER', 'switchmaster', '-slaveof', '-replicaof');
  await promoted.command('CONFIG', 'SET', 'min-replicas-to-write', 1);
  await cluster.failover();
  await cluster.masterAfter(former);
  await former.command('SET', 'key', 'only on the former master');

  const plan = unwrapped(await runOn(cluster, 'repair', '--dry-run'));
  expect.soft(plan).toContain(`This deletes every write that only ${former.address} has.`);
  const { stdout } = await eventually(async () => {
    const report = await runOn(cluster, 'doctor');
    // It is left out until every sentinel reports the new master.
    expect(report.stdout).toContain('REPLICAOF');
    return report;
  });
  const [headline = ''] = stdout.split('\n\n');
  expect.soft(unwrapped({ stdout: headline })).toMatch(/No writes are possible\..* Back it up now/);

  const findings = stdout.split('\n\n').filter((paragraph) => paragraph.includes('stale-master'));
  await paste(findings.join('\n'), {}, folder.path);
  await eventually(() => isLinked(former));
  expect(await former.command('GET', 'key')).toBeNull();
  const files = await readdir(folder.path);
  expect(files).toHaveLength(1);
  expect(await readFrom(join(folder.path, files.join()), 'key')).toBe('only on the former master');
});
