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
import { type Row, toRow, toRows } from '../src/servers/replies.ts';
import { hasFlag } from '../src/snapshot/snapshot.ts';
import { Operator } from './advice/operator.ts';
import { assertNoLeaks, findings, longTimeouts, optionsFor, takeSnapshot, titles } from './doctor-support.ts';
import { cli, flagsOf, pollOften } from './switchover-support.ts';

assertNoLeaks();

const slowly = { timeoutMs: 60_000, intervalMs: 250 };

/** Adds the sentinels' logs to a failure, before the cluster removes them. */
async function withCluster(run: (cluster: Cluster) => Promise<void>): Promise<void> {
  // With the stock `failover-timeout`, no advice can rely on its expiry.
  await using cluster = await startCluster({ downAfterMs: 5000, failoverTimeoutMs: 180_000 });
  try {
    await run(cluster);
  } catch (cause) {
    const logs = cluster.sentinelHandles.map(
      ({ address, state, process }) => `Log of sentinel ${address} (${state}):\n${process.logTail(100)}`,
    );
    throw new Error([(cause as Error).message, ...logs].join('\n\n'), { cause });
  }
}

interface Stuck {
  readonly old: ClusterNode;
  readonly promoted: ClusterNode;
  readonly leader: ClusterSentinel;
}

/** What happens to the two sentinels that do not lead the switchover. */
type Others = 'one is killed' | 'one is elected' | 'neither is elected';

/** Runs a switchover whose new master dies before the other replica follows it. */
async function killNewMaster(cluster: Cluster, others: Others): Promise<Stuck> {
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
  const [first, second] = cluster.sentinelHandles.filter((one) => one !== leader) as [
    ClusterSentinel,
    ClusterSentinel,
  ];
  // Only two sentinels can vote in the next election. If both started it at once, neither would win.
  await castVote(cluster, second, others === 'one is killed' ? leader : first, promoted);
  if (others === 'neither is elected') await castVote(cluster, first, second, promoted);
  if (others === 'one is killed') await cluster.kill(first);
  await cluster.kill(promoted);
  await other.command('CONFIG', 'SET', 'masterauth', '');

  const { exitCode, stdout } = await running;
  expect(stdout.trimEnd().split('\n').at(-1)).toContain(`The new master ${promoted.address} is down`);
  expect(exitCode).toBe(1);
  return { old, promoted, leader };
}

async function masterRowOf({ name }: Cluster, sentinel: ClusterSentinel): Promise<Row> {
  return toRow((await sentinel.command('SENTINEL', 'MASTER', name)) as string[]);
}

async function leaderOf(cluster: Cluster): Promise<ClusterSentinel> {
  for (const sentinel of cluster.sentinelHandles)
    if ((await masterRowOf(cluster, sentinel)).get('failover-state') === 'reconf_slaves') return sentinel;
  throw new Error('The failover has already ended.');
}

/** After a vote for another sentinel, `voter` starts no election for twice `failover-timeout`, but still votes. */
async function castVote(
  cluster: Cluster,
  voter: ClusterSentinel,
  { id }: ClusterSentinel,
  { host, port }: ClusterNode,
): Promise<void> {
  const epoch = Number((await masterRowOf(cluster, voter)).get('config-epoch')) + 1;
  const reply = await voter.command('SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, port, epoch, id);
  expect(reply, `the vote of sentinel ${voter.address}`).toEqual([0, id, epoch]);
}

/** Queries the leader directly, so that a failure shows whether the setup or the doctor is at fault. */
async function expectStuck(cluster: Cluster, { leader, promoted }: Stuck): Promise<void> {
  const state = (await masterRowOf(cluster, leader)).get('failover-state');
  expect(state, `Leader ${leader.address} has ended its failover`).toBe('reconf_slaves');
  const replicas = toRows((await leader.command('SENTINEL', 'REPLICAS', cluster.name)) as string[][]);
  const down = replicas.filter((row) => hasFlag(row, 'promoted') && hasFlag(row, 's_down'));
  expect(
    down.map((row) => row.get('name')),
    `Leader ${leader.address} does not mark the promoted replica as down`,
  ).toEqual([promoted.address]);
}

/** Waits for the doctor's finding, and checks that `repair` prints it without waiting. */
async function diagnose(cluster: Cluster, stuck: Stuck): Promise<Diagnosis> {
  const { leader } = stuck;
  const [finding, ...others] = await eventually(async () => {
    const found = await findings(cluster, longTimeouts);
    await expectStuck(cluster, stuck);
    expect(
      found[0],
      `Leader ${leader.address} is stuck, but the doctor reports ${titles(found).join(', ')}`,
    ).toMatchObject({ rule: 'stuck-failover', severity: 'problem' });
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

test.concurrent.each<[string, Others]>([
  ['lets the sentinels fail over', 'one is killed'],
  ['ends the wait after a failed election', 'neither is elected'],
])('a restart of the leader %s', { timeout: 180_000 }, (_, others) =>
  withCluster(async (cluster) => {
    const stuck = await killNewMaster(cluster, others);
    const { todo } = await diagnose(cluster, stuck);
    expect(todo).toContain(`Restart sentinel ${stuck.leader.address},`);
    await cluster.restart(stuck.leader);
    await expectRecovery(cluster, stuck);
  }),
);

test.concurrent('a reset of the leader keeps the writes to the old master', { timeout: 180_000 }, () =>
  withCluster(async (cluster) => {
    const stuck = await killNewMaster(cluster, 'one is elected');
    const sent = await new Operator().follow(await diagnose(cluster, stuck));
    expect(sent).toEqual([`SENTINEL RESET ${cluster.name} at ${stuck.leader.address}`]);
    await expectRecovery(cluster, stuck);
  }),
);
