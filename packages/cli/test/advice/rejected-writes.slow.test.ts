import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { assertNoLeaks } from '../doctor-support.ts';
import { paste } from './paste.ts';
import { type Nodes, runOn, slowSentinels } from './support.ts';

assertNoLeaks();

const write = (master: ClusterNode): Promise<unknown> => master.command('SET', 'key', 'value');

/** Puts a folder in the place of the node's snapshot, and returns its path. */
async function failSnapshot(node: ClusterNode): Promise<string> {
  const setting = async (name: string): Promise<string> =>
    ((await node.command('CONFIG', 'GET', name)) as string[])[1] ?? '';
  const file = join(await setting('dir'), await setting('dbfilename'));
  await rm(file, { force: true });
  await mkdir(file);
  await eventually(() => node.command('BGSAVE'));
  await eventually(async () => expect(await node.command('INFO')).toContain('rdb_last_bgsave_status:err'));
  return file;
}

it('no replica crashes when writes resume after every snapshot has failed', async () => {
  const nodeConfig = { save: '3600 1', 'stop-writes-on-bgsave-error': 'yes' };
  await using cluster = await startCluster({ ...slowSentinels, nodeConfig });
  const [master, ...replicas] = cluster.nodes as Nodes;
  await write(master);
  await master.command('WAIT', 2, 0);
  const obstacles = await Promise.all(cluster.nodes.map(failSnapshot));
  await expect(write(master)).rejects.toThrow('MISCONF');
  const { stdout } = await runOn(cluster, 'doctor');

  for (const path of obstacles) await rm(path, { recursive: true });
  // The master would finish first, unless the commands wait for the replicas.
  for (const replica of replicas) await replica.command('CONFIG', 'SET', 'rdb-key-save-delay', 900_000);
  await paste(stdout);
  await eventually(() => master.command('SET', 'key', 'afterwards'));
  for (const replica of replicas)
    await eventually(async () => expect(await replica.command('GET', 'key')).toBe('afterwards'));
  expect(stdout.match(/^ {2}(master|replica) .* cannot write to disk$/gm)).toHaveLength(3);
});
