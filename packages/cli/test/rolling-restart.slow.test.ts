import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { cli, type CliResult, Load } from './switchover-support.ts';

const manual = await readFile(new URL('../../../docs/operations.md', import.meta.url), 'utf8');
const steps =
  manual.split('\n## ').find((section) => section.startsWith('Restart or upgrade all hosts')) ?? '';
const commands = steps.replaceAll(/\s+/g, ' ').match(/(?<=switchmaster )[^`]+/g) ?? [];
const [check = '', switchover = ''] = commands.map((command) => command.trim());

/** Runs a command of the manual, with flags in place of the operator's settings. */
function runLine(line: string, { name, sentinelHandles }: Cluster): Promise<CliResult> {
  const sentinels = sentinelHandles.map(({ address }) => address).join();
  return cli([...line.split(' '), '--sentinel', sentinels, '--name', name]);
}

function runCheck(cluster: Cluster): Promise<CliResult> {
  return runLine(check, cluster);
}

async function awaitCheck(cluster: Cluster): Promise<void> {
  await eventually(async () => expect(await runCheck(cluster)).toMatchObject({ exitCode: 0 }), {
    timeoutMs: 60_000,
  });
}

/** Restarts a node without its data, together with the sentinel of its host. */
async function restartHost(cluster: Cluster, node: ClusterNode): Promise<void> {
  const sentinel = cluster.nodes.indexOf(node);
  const [, folder = ''] = (await node.command('CONFIG', 'GET', 'dir')) as string[];
  const [, file = ''] = (await node.command('CONFIG', 'GET', 'dbfilename')) as string[];
  await cluster.kill(node);
  await cluster.stopSentinel(sentinel);
  await rm(join(folder, file), { force: true });
  expect(await runCheck(cluster)).toMatchObject({ exitCode: 1 });
  await cluster.startSentinel(sentinel);
  expect(await runCheck(cluster)).toMatchObject({ exitCode: 1 });
  await cluster.restart(node);
}

test.each([1, 2])(
  'the steps for restarting all hosts lose nothing with %i replica(s)',
  { timeout: 240_000 },
  async (replicas) => {
    await using cluster = await startCluster({
      replicas,
      downAfterMs: 5000,
      failoverTimeoutMs: 60_000,
      // The delay keeps a restarted node empty for long enough that a premature step would find it so.
      nodeConfig: { 'repl-diskless-sync': 'yes', 'repl-diskless-sync-delay': '2' },
    });
    const former = await cluster.master();
    using load = await Load.start(cluster, 'switchmaster-ioredis', { perSecond: 100 });

    await awaitCheck(cluster);
    for (const replica of await cluster.replicas()) {
      await restartHost(cluster, replica);
      await awaitCheck(cluster);
    }
    const { exitCode, stdout } = await runLine(`${switchover} --yes`, cluster);
    expect(stdout).toContain('✓ verify');
    expect(exitCode).toBe(0);
    await awaitCheck(cluster);
    await restartHost(cluster, former);
    await awaitCheck(cluster);

    await load.writer.more(50);
    const master = await cluster.master();
    expect(master.port).not.toBe(former.port);
    expect(await load.finish(master)).toMatchObject({ lost: 0 });
    const keys = await master.command('DBSIZE');
    for (const node of cluster.nodes)
      await eventually(async () => expect(await node.command('DBSIZE')).toBe(keys));
  },
);

test.each([
  { priorities: [100, 0], exitCode: 0 },
  { priorities: [100, 10], exitCode: 0 },
  { priorities: [0, 0], exitCode: 1 },
])('the check exits with $exitCode for the priorities $priorities', async ({ priorities, exitCode }) => {
  await using cluster = await startCluster({ downAfterMs: 30_000 });
  await awaitCheck(cluster);
  for (const [index, replica] of (await cluster.replicas()).entries())
    await replica.command('CONFIG', 'SET', 'replica-priority', String(priorities[index]));
  const result = await runCheck(cluster);
  expect(result.stdout).toContain('replica-priority');
  expect(result).toMatchObject({ exitCode });
});

test('the check fails if most sentinels no longer monitor the master', async () => {
  await using cluster = await startCluster({ downAfterMs: 30_000 });
  await awaitCheck(cluster);
  for (const index of [1, 2]) await cluster.sentinelCommand(index, 'SENTINEL', 'REMOVE', cluster.name);
  expect(await runCheck(cluster)).toMatchObject({ exitCode: 1 });
});
