import { execFileSync, spawnSync } from 'node:child_process';
import { mkdir, mkdtempDisposable, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import {
  type Cluster,
  type ClusterNode,
  eventually,
  serverBinary,
  startCluster,
} from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { quote } from '../../src/terminal/quote.ts';
import { assertNoLeaks } from '../doctor-support.ts';
import { paste } from './paste.ts';
import { type Nodes, runOn, slowSentinels, snapshotFile, unwrapped } from './support.ts';

assertNoLeaks();

const write = (master: ClusterNode): Promise<unknown> => master.command('SET', 'key', 'value');

/** What the doctor and `watch` say about writes, and the exit codes of the commands that check them. */
async function answers(cluster: Cluster): Promise<object> {
  const doctor = await runOn(cluster, 'doctor', '--json', '--rule', 'refuses-writes');
  const watch = await runOn(cluster, 'watch', '--once', '--json');
  const repair = await runOn(cluster, 'repair', '--yes');
  return {
    writable: [doctor, watch].map(({ stdout }) => (JSON.parse(stdout) as { writable: unknown }).writable),
    exitCodes: [doctor, watch, repair].map(({ exitCode }) => exitCode),
  };
}

const acceptsWrites = { writable: [true, true], exitCodes: [0, 0, 0] };

/** Puts a folder in the place of the node's snapshot, and returns its path. */
async function failSnapshot(node: ClusterNode): Promise<string> {
  const file = await snapshotFile(node);
  await rm(file, { force: true });
  await mkdir(file);
  await eventually(() => node.command('BGSAVE'));
  await eventually(async () => expect(await node.command('INFO')).toContain('rdb_last_bgsave_status:err'));
  return file;
}

const saving = { save: '3600 1', 'stop-writes-on-bgsave-error': 'yes' };

it.each([
  ['are idle', false],
  ['are already saving again', true],
])(
  'no replica crashes when writes resume after every snapshot has failed, if they %s',
  async (_, isSaving) => {
    await using cluster = await startCluster({ ...slowSentinels, nodeConfig: saving });
    const [master, ...replicas] = cluster.nodes as Nodes;
    await write(master);
    await master.command('WAIT', 2, 0);
    const obstacles = await Promise.all(cluster.nodes.map(failSnapshot));
    await expect(write(master)).rejects.toThrow('MISCONF');
    const { stdout } = await runOn(cluster, 'doctor');

    for (const path of obstacles) await rm(path, { recursive: true });
    // The master would finish first, unless the commands wait for the replicas.
    for (const replica of replicas) await replica.command('CONFIG', 'SET', 'rdb-key-save-delay', 2_000_000);
    // A server retries by itself once a save point is due.
    if (isSaving) for (const replica of replicas) await replica.command('BGSAVE');
    await paste(stdout);
    await eventually(() => master.command('SET', 'key', 'afterwards'));
    for (const replica of replicas)
      await eventually(async () => expect(await replica.command('GET', 'key')).toBe('afterwards'));
    expect(stdout.match(/^ {2}(master|replica) .* cannot write to disk$/gm)).toHaveLength(3);
  },
);

it.runIf(isRedis7OrLater)('the only replica keeps confirming writes while it saves', async () => {
  const nodeConfig = { ...saving, 'replica-ignore-disk-write-errors': 'yes' };
  await using cluster = await startCluster({ ...slowSentinels, replicas: 1, nodeConfig });
  const [master, replica] = cluster.nodes as Nodes;
  await write(master);
  await master.command('WAIT', 1, 0);
  const obstacle = await failSnapshot(replica);
  const { stdout } = await runOn(cluster, 'doctor', '--rule', 'refuses-writes');

  await rm(obstacle, { recursive: true });
  await replica.command('CONFIG', 'SET', 'rdb-key-save-delay', 60_000_000);
  const pasted = paste(stdout);
  await eventually(async () => expect(await replica.command('INFO')).toContain('rdb_bgsave_in_progress:1'));
  await write(master);
  expect(await master.command('WAIT', 1, 0)).toBe(1);

  // FLUSHALL ends the slow snapshot, and saves an empty one.
  await master.command('FLUSHALL');
  expect(await pasted).toContain('PONG');
});

const hasPrlimit = spawnSync('prlimit', ['--version']).status === 0;

it.runIf(hasPrlimit)(
  'writes resume after both the append-only file and the snapshot have failed',
  async () => {
    // A server that ignores SIGXFSZ gets an error at the limit of a file's size, as on a full disk.
    await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-server-'));
    const server = join(folder.path, 'server');
    const script = `#!/bin/sh\ntrap '' XFSZ\nexec ${quote(serverBinary(), 'shell')} "$@"\n`;
    await writeFile(server, script, { mode: 0o700 });
    const nodeConfig = { ...saving, appendonly: 'yes', appendfsync: 'everysec' };
    await using cluster = await startCluster({ ...slowSentinels, replicas: 0, server, nodeConfig });
    const [master] = cluster.nodes as Nodes;
    const limitFiles = (size: string) => execFileSync('prlimit', [`--pid=${master.pid}`, `--fsize=${size}:`]);
    limitFiles('1');
    await write(master);
    await master.command('BGSAVE');
    await eventually(async () =>
      expect(await master.command('INFO')).toMatch(/rdb_last_bgsave_status:err[^]*aof_last_write_status:err/),
    );
    const { stdout } = await runOn(cluster, 'doctor');

    limitFiles('unlimited');
    await paste(stdout);
    expect(await eventually(() => write(master))).toBe('OK');
  },
);

it('a cache whose backlog has displaced every key is in an outage', async () => {
  const nodeConfig = { 'maxmemory-policy': 'allkeys-lru', 'repl-backlog-size': '64mb' };
  await using cluster = await startCluster({ ...slowSentinels, nodeConfig });
  const [master] = cluster.nodes as Nodes;
  for (let i = 0; i < 20; i++) await master.command('SET', 'key', 'x'.repeat(2 ** 20));
  await master.command('WAIT', 2, 0);
  await master.command('CONFIG', 'SET', 'maxmemory', '16mb');
  await expect(write(master)).rejects.toThrow('OOM');
  expect(await answers(cluster)).toEqual({ writable: [false, false], exitCodes: [1, 1, 1] });

  expect(unwrapped(await runOn(cluster, 'doctor'))).toMatch(/no key to evict.* or lower repl-backlog-size\./);
  await master.command('CONFIG', 'SET', 'repl-backlog-size', '1mb');
  await eventually(() => write(master));
  expect(await answers(cluster)).toEqual(acceptsWrites);
});

it('if a replica is down and CONFIG is denied, it is unknown whether writes work', async () => {
  await using cluster = await startCluster({
    ...slowSentinels,
    nodeConfig: { 'min-replicas-to-write': '2' },
  });
  const [master, replica] = cluster.nodes as Nodes;
  await master.command('ACL', 'SETUSER', 'default', '-config');
  await cluster.kill(replica);
  await eventually(() => expect(write(master)).rejects.toThrow('NOREPLICAS'));
  expect(await answers(cluster)).toEqual({ writable: [null, null], exitCodes: [1, 1, 1] });

  expect(unwrapped(await runOn(cluster, 'doctor'))).toContain('or bring the replicas back.');
  await cluster.restart(replica);
  await eventually(() => write(master));
  expect(await answers(cluster)).toEqual(acceptsWrites);
});

it('a stopped replica is restarted, although the other one has no link', async () => {
  await using cluster = await startCluster({
    ...slowSentinels,
    nodeConfig: { 'min-replicas-to-write': '1' },
  });
  const [master, unlinked, stopped] = cluster.nodes as Nodes;
  await unlinked.command('CONFIG', 'SET', 'masterauth', 'wrong');
  await unlinked.command('CLIENT', 'KILL', 'TYPE', 'master');
  await cluster.kill(stopped);
  await eventually(() => expect(write(master)).rejects.toThrow('NOREPLICAS'));
  const report = await eventually(async () => {
    const text = unwrapped(await runOn(cluster, 'doctor'));
    expect(text).toContain(`Replica ${stopped.address} is down`);
    return text;
  });
  expect(report).toMatch(/node-down [^✗]* do Restart it/);
  expect(report).not.toMatch(/redis-cli [^✗]* SENTINEL RESET/);

  await cluster.restart(stopped);
  expect(await eventually(() => write(master))).toBe('OK');
});
