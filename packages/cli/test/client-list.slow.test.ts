import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { type Cluster, eventually, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { assertNoLeaks, longTimeoutFlag } from './doctor-support.ts';
import { cli, type CliResult, flagsOf, type Server } from './switchover-support.ts';

assertNoLeaks();

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({
    names: ['first', 'second'],
    replicas: 1,
    sentinels: 1,
    downAfterMs: 60_000,
  });
  // On a busy machine, a reply of 64 MiB can stall the sentinel for 2 s. A switchover would then report only TILT mode.
  if (isRedis7OrLater) await cluster.sentinelCommand(0, 'SENTINEL', 'DEBUG', 'TILT-TRIGGER', 60_000);
});
afterAll(() => cluster.stop());

const run = (...argv: readonly string[]): Promise<CliResult> =>
  cli([...argv, longTimeoutFlag, ...flagsOf(cluster)]);

/** Counts the calls of `CLIENT LIST` from now on. */
async function countLists(server: Server): Promise<() => Promise<number>> {
  const total = async (): Promise<number> => {
    const stats = String(await server.command('INFO', 'commandstats'));
    return Number(/cmdstat_client\|list:calls=(\d+)/.exec(stats)?.[1] ?? 0);
  };
  const before = await total();
  return async () => (await total()) - before;
}

test('watch sends CLIENT LIST only to confirm a pause', async () => {
  const master = await cluster.master();
  const calls = await countLists(master);
  expect((await run('watch', '--once')).stdout).toContain('accepts writes');
  expect(await calls()).toBe(0);

  await master.command('CLIENT', 'PAUSE', 50_000, 'WRITE');
  onTestFinished(async () => void (await master.command('CLIENT', 'UNPAUSE')));
  await eventually(async () => expect((await run('watch', '--once')).stdout).toContain('(CLIENT'), {
    timeoutMs: 30_000,
  });
});

test('a reply above the limit is named, and the server does not count as down', async () => {
  const [master, sentinel] = [await cluster.master(), cluster.sentinelHandles[0]];
  using atMaster = await master.client({ timeoutMs: 30_000 });
  using atSentinel = await sentinel?.client({ timeoutMs: 30_000 });
  const limit = /exceeds\s+the\s+limit\s+of\s+64\s+MiB/;
  expect((await run('pause')).exitCode).toBe(0);
  for (const client of [atMaster, atSentinel])
    await client?.command('CLIENT', 'SETNAME', 'x'.repeat(2 ** 26));

  expect((await run('resume')).exitCode).toBe(0);
  const { stdout } = await run('doctor');
  expect(stdout).toContain(`Master ${master.address} accepts writes`);
  expect(stdout).toMatch(limit);
  for (const command of ['switchover', 'repair']) {
    const refused = await run(command, '--yes');
    expect(refused.exitCode).toBe(1);
    expect(refused.stdout + refused.stderr).toMatch(limit);
  }
  expect(await master.role()).toBe('master');
});
