import { copyFile, mkdtempDisposable, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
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

const options = { replicas: 1, downAfterMs: 60_000, nodeUsers: ['user default on nopass ~* &* +@all'] };

const backupFolder = () => mkdtempDisposable(join(tmpdir(), 'switchmaster-backup-'));

/** Leaves the first node a master with a write of its own, and returns the doctor's report. */
async function replaceMaster(cluster: Cluster): Promise<string> {
  const [former, promoted] = cluster.nodes as Nodes;
  // The sentinels cannot demote it, so the test does not depend on their 10 s.
  await former.command('ACL', 'SETUSER', 'switchmaster', '-slaveof', '-replicaof');
  await promoted.command('CONFIG', 'SET', 'min-replicas-to-write', 1);
  await cluster.failover();
  await cluster.masterAfter(former);
  await former.command('SET', 'key', 'only on the former master');
  return await eventually(async () => {
    const { stdout } = await runOn(cluster, 'doctor');
    // It is left out until every sentinel reports the new master.
    expect(stdout).toContain('REPLICAOF');
    return stdout;
  });
}

/** The two steps of the advice about the former master. */
function stepsOf(report: string): { backup: string; demotion: string } {
  const finding = report.split('\n\n').find((paragraph) => paragraph.includes('stale-master')) ?? '';
  const [backup = '', demotion = ''] = finding.split(/^ {2}then /m);
  return { backup, demotion };
}

it('the writes that only a former master has survive its demotion in a backup', async () => {
  await using folder = await backupFolder();
  await using cluster = await startCluster(options);
  const [former] = cluster.nodes as Nodes;
  const report = await replaceMaster(cluster);
  const plan = unwrapped(await runOn(cluster, 'repair', '--dry-run'));
  expect.soft(plan).toContain(`This deletes every write that only ${former.address} has.`);
  const [headline = ''] = report.split('\n\n');
  expect.soft(unwrapped({ stdout: headline })).toMatch(/No writes are possible\..* Back it up now/);

  const { backup, demotion } = stepsOf(report);
  expect.soft(await paste(backup, {}, folder.path)).toMatch(/^master$/m);
  await paste(demotion);
  await eventually(() => isLinked(former));
  expect(await former.command('GET', 'key')).toBeNull();
  const files = await readdir(folder.path);
  expect(files).toHaveLength(1);
  expect(await readFrom(join(folder.path, files.join()), 'key')).toBe('only on the former master');
});

it('a backup that comes after the demotion shows that it is too late', async () => {
  await using folder = await backupFolder();
  await using cluster = await startCluster(options);
  const [former] = cluster.nodes as Nodes;
  const { backup, demotion } = stepsOf(await replaceMaster(cluster));
  await paste(demotion);
  await eventually(() => isLinked(former));

  const output = await paste(backup, {}, folder.path);
  expect(output).toMatch(/^slave$/m);
  expect(output).not.toMatch(/^master$/m);
  expect(unwrapped({ stdout: backup })).toContain('in time if ROLE still shows "master" afterwards');
});

it('a former master that denies SYNC is backed up with BGSAVE', async () => {
  await using folder = await backupFolder();
  await using cluster = await startCluster(options);
  const [former] = cluster.nodes as Nodes;
  await former.command('ACL', 'SETUSER', 'default', '-sync');
  const { backup, demotion } = stepsOf(await replaceMaster(cluster));
  const alternative = /If SYNC is denied or renamed, run (\w+) there, and copy the file/;
  expect(unwrapped({ stdout: backup })).toMatch(alternative);
  expect(await paste(backup, {}, folder.path)).toContain('NOPERM');

  const [, command = ''] = alternative.exec(unwrapped({ stdout: backup })) ?? [];
  await eventually(() => former.command(command));
  await eventually(async () => expect(await former.command('INFO')).toContain('rdb_bgsave_in_progress:0'));
  const copy = join(folder.path, 'copy.rdb');
  await copyFile(await snapshotFile(former), copy);
  await paste(demotion);
  await eventually(() => isLinked(former));
  expect(await readFrom(copy, 'key')).toBe('only on the former master');
});
