import {
  type Cluster,
  type ClusterNode,
  type ClusterSentinel,
  eventually,
  startCluster,
} from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { headlineOf } from '../src/diagnosis/headline.ts';
import type { Diagnosis } from '../src/diagnosis/run-rules.ts';
import { Operator } from './advice/operator.ts';
import { assertNoLeaks, findings, longTimeouts, optionsFor, takeSnapshot } from './doctor-support.ts';
import { cli, flagsOf, pollOften } from './switchover-support.ts';

assertNoLeaks();

const slowly = { timeoutMs: 60_000, intervalMs: 250 };

/** With the stock `failover-timeout`, no advice can rely on its expiry. */
const start = (): Promise<Cluster> => startCluster({ downAfterMs: 5000, failoverTimeoutMs: 180_000 });

interface Stuck {
  readonly old: ClusterNode;
  readonly promoted: ClusterNode;
  readonly leader: ClusterSentinel;
}

/** Runs a switchover whose new master dies before the other replica follows it. */
async function killNewMaster(cluster: Cluster, alsoKill: 'a sentinel' | 'nothing'): Promise<Stuck> {
  const [old, promoted, other] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode];
  // This leaves the old master as the only candidate for the next failover.
  await other.command('CONFIG', 'SET', 'replica-priority', 0);
  await pollOften(cluster);
  await cluster.settled();
  let output = '';
  const step = (title: string) =>
    eventually(() => expect(output).toContain(`✓ ${title}`), { timeoutMs: 60_000, intervalMs: 5 });
  // A wrong password keeps it from following the new master, as a long synchronization would. Its present link stays up.
  await other.command('CONFIG', 'SET', 'masterauth', 'wrong');
  const running = cli(['switchover', '--yes', '--force', '--to', promoted.address, ...flagsOf(cluster)], {
    onOutput: (soFar) => (output = soFar),
  });
  await step('restore settings');
  await promoted.command('SET', 'before', 'value');
  await eventually(async () => expect(await old.command('GET', 'before')).toBe('value'));
  const leader = await leaderOf(cluster);
  const bystander = cluster.sentinelHandles.find((one) => one !== leader) as ClusterSentinel;
  if (alsoKill === 'a sentinel') await cluster.kill(bystander);
  await cluster.kill(promoted);
  await other.command('CONFIG', 'SET', 'masterauth', '');

  const { exitCode, stdout } = await running;
  expect(stdout.trimEnd().split('\n').at(-1)).toContain(`The new master ${promoted.address} is down`);
  expect(exitCode).toBe(1);
  return { old, promoted, leader };
}

async function leaderOf({ sentinelHandles, name }: Cluster): Promise<ClusterSentinel> {
  for (const sentinel of sentinelHandles)
    if (JSON.stringify(await sentinel.command('SENTINEL', 'MASTER', name)).includes('reconf_slaves'))
      return sentinel;
  throw new Error('The failover has already ended.');
}

/** Waits for the doctor's finding, and checks that `repair` prints it without waiting. */
async function diagnose(cluster: Cluster, { leader }: Stuck): Promise<Diagnosis> {
  const [finding, ...others] = await eventually(async () => {
    const found = await findings(cluster, longTimeouts);
    expect(found[0]).toMatchObject({ rule: 'stuck-failover', severity: 'problem' });
    return found as [Diagnosis, ...Diagnosis[]];
  }, slowly);
  expect(finding.what).toContain(`Sentinel ${leader.address}`);
  expect(
    others.filter(
      ({ todo, commands = [] }) => /Wait|RESET|Restart|bring back/.test(todo) || commands.length > 0,
    ),
  ).toEqual([]);

  const { exitCode, stdout, stderr } = await cli(['repair', '--yes', ...flagsOf(cluster)]);
  expect(stdout).toContain(`Nothing was changed: ${finding.what} ${finding.todo}`);
  expect(stderr).not.toContain('Waiting');
  expect(exitCode).toBe(1);
  return finding;
}

/** Writes to the old master, and starts the dead servers, which have no data, once all sentinels report it. */
async function expectRecovery(cluster: Cluster, { old }: Stuck): Promise<void> {
  await eventually(async () => {
    const snapshot = await takeSnapshot(optionsFor(cluster, longTimeouts));
    expect(headlineOf(snapshot).text).toBe(`Master ${old.address} accepts writes.`);
  }, slowly);
  await old.command('SET', 'after', 'value');
  for (const server of [...cluster.nodes, ...cluster.sentinelHandles])
    if (server.state === 'stopped') await cluster.restart(server);
  await eventually(async () => {
    for (const node of cluster.nodes) expect(await node.command('EXISTS', 'before', 'after')).toBe(2);
  }, slowly);
  expect(await cluster.settled()).toBe(old);
}

test.concurrent('a restart of the leader lets the sentinels fail over', { timeout: 180_000 }, async () => {
  await using cluster = await start();
  const stuck = await killNewMaster(cluster, 'a sentinel');
  const { todo } = await diagnose(cluster, stuck);
  expect(todo).toContain(`Restart sentinel ${stuck.leader.address},`);
  await cluster.restart(stuck.leader);
  await expectRecovery(cluster, stuck);
});

test.concurrent(
  'a reset of the leader keeps the writes to the old master',
  { timeout: 180_000 },
  async () => {
    await using cluster = await start();
    const stuck = await killNewMaster(cluster, 'nothing');
    const sent = await new Operator().follow(await diagnose(cluster, stuck));
    expect(sent).toEqual([`SENTINEL RESET ${cluster.name} at ${stuck.leader.address}`]);
    await expectRecovery(cluster, stuck);
  },
);
