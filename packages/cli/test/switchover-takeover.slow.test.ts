import { describe } from '@switchmaster/test-support/loopbacks';
import { type Cluster, type ClusterSentinel, eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { assertNoLeaks } from './doctor-support.ts';
import { awaitReconnection, cli, flagsOf, Load } from './switchover-support.ts';

assertNoLeaks();

const timers = { downAfterMs: 5000, failoverTimeoutMs: 30_000 };

/** Sentinels poll every ten seconds, and a switchover waits for that twice. */
const timeout = 120_000;

/** The first sentinel leads, because all servers share a host. */
function leaderOf({ sentinelHandles: [leader] }: Cluster): ClusterSentinel {
  if (!leader) throw new Error('the cluster has no sentinel');
  return leader;
}

/** Makes the leader connect to every node as `user`. */
async function authenticateLeader(cluster: Cluster, user: string, password: string): Promise<void> {
  const leader = leaderOf(cluster);
  await leader.command('SENTINEL', 'SET', cluster.name, 'auth-user', user, 'auth-pass', password);
  const id = (await leader.command('SENTINEL', 'MYID')) as string;
  const connection = new RegExp(`^id=(\\d+) .* name=sentinel-${id.slice(0, 8)}-cmd .* user=(\\S+)`, 'm');
  for (const node of cluster.nodes) {
    await eventually(async () => {
      const [, client, current] = connection.exec((await node.command('CLIENT', 'LIST')) as string) ?? [];
      // Before Redis 7.0, a sentinel keeps its connections when its credentials change.
      if (client && current !== user) await node.command('CLIENT', 'KILL', 'ID', client);
      expect(current).toBe(user);
    });
  }
  await awaitReconnection(cluster, 0);
}

/** Runs a switchover in which `fault` begins after `step`, and returns the output. */
async function switchOver(cluster: Cluster, step: string, fault: () => Promise<unknown>): Promise<string> {
  let injected: Promise<unknown> | undefined;
  const onOutput = (text: string): void => {
    if (text.includes(`✓ ${step}`)) injected ??= fault();
  };
  const { stdout } = await cli(['switchover', '--yes', ...flagsOf(cluster)], { onOutput });
  await injected;
  return stdout;
}

/** Ends the fault, after which the first leader can continue its failover, and counts the lost writes. */
async function lostAfter(heal: () => Promise<unknown>, cluster: Cluster, load: Load): Promise<number> {
  await load.writer.more(50);
  await heal();
  const master = await cluster.settled();
  await load.writer.more(50);
  return (await load.finish(master)).lost;
}

describe('another sentinel takes over, and no write is lost, if the leader', () => {
  test.concurrent('goes silent before the promotion', { timeout }, async () => {
    await using cluster = await startCluster({ ...timers, proxied: true });
    using load = await Load.start(cluster, 'ioredis', { perSecond: 100 });
    const leader = leaderOf(cluster);
    const output = await switchOver(cluster, 'fail over', () => cluster.isolate(leader));
    expect(await lostAfter(() => cluster.heal(), cluster, load)).toBe(0);
    expect(output.split(`took over from sentinel ${leader.address};`)).toHaveLength(2);
    expect(output).toContain('No acknowledged write was lost');
  });

  test.concurrent('promotes the replica, but cannot see the result', { timeout }, async () => {
    await using cluster = await startCluster({
      ...timers,
      nodeUsers: ['user leader on >secret ~* &* +@all'],
    });
    const leader = leaderOf(cluster);
    await authenticateLeader(cluster, 'leader', 'secret');
    using load = await Load.start(cluster, 'switchmaster-ioredis', { perSecond: 100 });
    // This has the effect of a link that is cut at the promotion, but does not depend on timing.
    const setRule = (rule: string): Promise<unknown> =>
      Promise.all(cluster.nodes.map((node) => node.command('ACL', 'SETUSER', 'leader', rule)));
    const output = await switchOver(cluster, 'wait for poll', () => setRule('-info'));
    expect(await lostAfter(() => setRule('+info'), cluster, load)).toBe(0);
    expect(output).toMatch(new RegExp(`✓ announce.*took over from sentinel ${leader.address};`));
    expect(output).toContain('No acknowledged write was lost');
  });
});
