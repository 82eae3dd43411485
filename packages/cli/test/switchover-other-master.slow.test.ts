import { createServers } from '@switchmaster/core/internal/cli';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { describe, expect, test } from 'vitest';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { type Report, reportOf } from '../src/commands/switchover/report.ts';
import { runSwitchover } from '../src/commands/switchover/run.ts';
import { assertNoLeaks, longTimeouts } from './doctor-support.ts';
import { Load, pollOften, stepsOf } from './switchover-support.ts';

assertNoLeaks();

type Roles = Readonly<Record<'old' | 'candidate' | 'other', ClusterNode>>;

/** Makes the sentinels skip the candidate, as they do if they lose their connection to it at the last moment. */
async function excludeCandidate(cluster: Cluster): Promise<Roles> {
  const [old, candidate, other] = cluster.nodes;
  if (!old || !candidate || !other) throw new Error('Expected three nodes.');
  await pollOften(cluster);
  await candidate.command('CONFIG', 'SET', 'replica-priority', 0);
  await eventually(
    async () => {
      const rows = (await cluster.sentinelCommand(0, 'SENTINEL', 'REPLICAS', cluster.name)) as string[][];
      expect(rows.map((row) => row[row.indexOf('slave-priority') + 1])).toContain('0');
    },
    { timeoutMs: 20_000 },
  );
  return { old, candidate, other };
}

/** Runs the steps without the preflight checks, which would refuse this candidate. */
async function switchOver(cluster: Cluster, { old, candidate }: Roles, maxPauseMs: number): Promise<Report> {
  const { name, sentinels } = cluster;
  const plan = {
    ...{ name, sentinels, master: old, candidate, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs: 20_000 },
  };
  const limits = { ...defaultLimits, maxPauseMs, timingMs: 0, promotionCheckMs: 20_000, verifyMs: 100 };
  using context = new SwitchoverContext(createServers({ name, sentinels, ...longTimeouts }), plan, limits);
  const ignore = (): void => {};
  const steps = await runSwitchover(context, new AbortController().signal, ignore, ignore);
  return reportOf(plan, context.progress, steps);
}

const options = { downAfterMs: 20_000, failoverTimeoutMs: 30_000 };

describe.concurrent('a switchover in which Sentinel promotes another node', () => {
  test.each([
    ['has ended', 15_000, '+slaveof'],
    // Sentinel waits 10 s for a replica to follow the new master.
    ['still waits for the candidate', 8000, '-slaveof'],
  ])('demotes the old master without loss if the failover %s', async (_, maxPauseMs, permission) => {
    await using cluster = await startCluster(options);
    const roles = await excludeCandidate(cluster);
    await roles.candidate.command('ACL', 'SETUSER', 'default', permission);
    using load = await Load.start(cluster, 'ioredis', { perSecond: 200 });

    const report = await switchOver(cluster, roles, maxPauseMs);

    await load.writer.more(50);
    expect(await load.finish(roles.other)).toMatchObject({ lost: 0, hung: 0 });
    expect(report).toMatchObject({ verdict: 'switched-with-trouble', to: roles.other.address });
    expect(await roles.old.role()).not.toBe('master');
  });

  test('keeps the old master paused, with its data, if an earlier failover has left writes on it', async () => {
    await using cluster = await startCluster(options);
    const roles = await excludeCandidate(cluster);
    const { old, candidate, other } = roles;
    // Otherwise the sentinels could demote it before a slow test has paused it.
    await old.command('ACL', 'SETUSER', 'default', '-slaveof');
    await cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', cluster.name);
    await eventually(async () => expect(await candidate.command('ROLE')).toContain(other.port));
    await old.command('SET', 'late', 'write');

    const report = await switchOver(cluster, roles, 1500);

    expect(report).toMatchObject({ verdict: 'unfinished', to: other.address });
    expect(stepsOf(report, 'done')).not.toContain('resume');
    expect(report.steps.find(({ action }) => action === 'demote')?.detail).toContain('may lack writes');
    expect(report.steps.at(-1)?.detail).toContain('was not demoted');
    expect(await old.command('BGSAVE')).toContain('started');
    expect(await old.command('GET', 'late')).toBe('write');
    using client = await old.client();
    client.command('SET', 'blocked', 'write').catch(() => {});
    // The write stays blocked for longer than the lease of one second.
    await eventually(async () =>
      expect(await old.command('CLIENT', 'LIST')).toMatch(/age=([3-9]|\d\d) .*flags=b .*cmd=set/),
    );
  });
});
