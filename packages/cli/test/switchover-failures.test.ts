import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import {
  type Cluster,
  type ClusterNode,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, describe, expect, test } from 'vitest';
import { pollOften, cli, flagsOf, Load, priorities, stepsOf, switchover } from './switchover-support.ts';

const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

async function start(options: Parameters<typeof startCluster>[0] = {}): Promise<Cluster> {
  // With the default a busy machine has too little time for the pause, which is called off then.
  const cluster = await startCluster({ downAfterMs: 3000, ...options });
  await pollOften(cluster);
  return cluster;
}

/** The one replica of a cluster that has no more. */
function onlyReplica({ nodes }: Cluster): ClusterNode {
  const [, replica] = nodes;
  if (!replica) throw new Error('the cluster has no replica');
  return replica;
}

describe.concurrent('a switchover in trouble', () => {
  test('is called off when the replica dies in the middle, and loses nothing', async () => {
    await using cluster = await start({ replicas: 1 });
    using load = await Load.start(cluster, 'ioredis');
    const master = await cluster.master();
    const replica = onlyReplica(cluster);
    let refuses: Promise<unknown> | undefined;
    let killed: Promise<void> | undefined;
    const { exitCode, stdout } = await cli(
      ['switchover', '--yes', '--max-pause-ms', '3000', ...flagsOf(cluster)],
      {
        onOutput: (text) => {
          // On a busy machine it would be promoted before it is dead.
          if (text.includes('✓ choose'))
            refuses ??= replica.command('ACL', 'SETUSER', 'default', '-replicaof', '-slaveof');
          if (text.includes('✓ fail over')) killed ??= cluster.kill(replica);
        },
      },
    );
    await Promise.all([refuses, killed]);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(/✗ promote[^\n]+did not come in time[^]*✓ call off[^]*✓ resume[^]*Rolled back/);
    await load.writer.more(200);
    expect(await load.finish(master)).toMatchObject({ lost: 0, failed: 0, hung: 0 });
    for (const { host, port } of cluster.sentinels) {
      const fields = await cluster.sentinelCommand(`${host}:${port}`, 'SENTINEL', 'MASTER', cluster.name);
      expect(fields).toContain('master');
      expect(fields).not.toContain('failover-state');
    }
  });

  test('goes back to the old master once every sentinel knows that it is a replica', async () => {
    // At their usual pace sentinels learn it up to ten seconds later, and demote whoever they take for an old master.
    await using cluster = await startCluster({ downAfterMs: 3000, replicas: 1 });
    const old = await cluster.master();
    const rolesOfOld = async (): Promise<unknown[]> => {
      const ask = cluster.sentinelHandles.map((one) => one.command('SENTINEL', 'REPLICAS', cluster.name));
      const lists = (await Promise.all(ask)) as string[][][];
      return lists.map(([row = []]) => row[row.indexOf('role-reported') + 1]);
    };
    await cluster.failover();
    const master = await cluster.masterAfter(old);
    await eventually(async () => expect(await rolesOfOld()).toContain('master'), { intervalMs: 5 });
    await old.command('REPLICAOF', master.host, master.port);
    await eventually(async () => expect(await old.command('ROLE')).toContain('connected'));
    let roles: Promise<unknown[]> | undefined;
    const { exitCode, stdout } = await cli(['switchover', '--yes', ...flagsOf(cluster)], {
      onOutput: (text) => {
        if (text.includes('✓ wait for the moment')) roles ??= rolesOfOld();
      },
    });
    expect(stdout).toContain('Switched');
    expect(await roles).toEqual(['slave', 'slave', 'slave']);
    expect(exitCode).toBe(0);
    expect(await old.role()).toBe('master');
  });

  test('is finished by another sentinel when its leader dies after the promotion; with one left it is refused', async () => {
    await using cluster = await start();
    using load = await Load.start(cluster, 'ioredis');
    await cluster.sentinelCommand(0, 'SENTINEL', 'SIMULATE-FAILURE', 'crash-after-promotion');
    const { exitCode, report } = await switchover(cluster);
    expect(report.steps?.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
    expect(report).toMatchObject({ verdict: 'switched' });
    expect(exitCode).toBe(0);
    await load.writer.more(100);

    // The next one dies before it promotes anybody.
    await cluster.sentinelCommand(1, 'SENTINEL', 'SIMULATE-FAILURE', 'crash-after-election');
    const dead = await switchover(cluster, '--max-pause-ms', '3000');
    // It may be dead before it has answered.
    expect(stepsOf(dead.report, 'failed')).toEqual([
      expect.stringMatching(/^(fail-over|await-promotion)$/),
      'call-off',
    ]);
    expect(stepsOf(dead.report, 'done').slice(-2)).toEqual(['resume', 'restore']);
    expect(dead).toMatchObject({ exitCode: 1, report: { verdict: 'unfinished' } });
    await load.writer.more(100);
    expect(await priorities(cluster)).toEqual([100, 100, 100]);

    const { report: refused } = await switchover(cluster);
    expect(refused.reasons).toEqual(['only 1 of 3 sentinels answer, which is no majority']);
    const master = cluster.node(report.to ?? '');
    expect(await master.role()).toBe('master');
    expect(await load.finish(master)).toMatchObject({ lost: 0, failed: 0, hung: 0 });
  });

  test('is refused, or undone, where an ACL forbids to pause writes, and needs no more rights than the manual says', async () => {
    const rights = 'on >secret ~* &* +@all -client +client|unpause +client|kill';
    const enough =
      '+role +info +multi +exec +replicaof +client +config|get +config|set +config|rewrite +acl|whoami +acl|dryrun';
    await using cluster = await start({
      nodeUsers: [
        `user open ${rights}`,
        `user closed ${rights} -acl`,
        `user operator on >secret resetchannels ${enough}`,
      ],
    });
    const as = (user: string): Promise<Awaited<ReturnType<typeof cli>>> =>
      cli(['switchover', '--yes', '--node-username', user, ...flagsOf(cluster)], {
        env: { SWITCHMASTER_NODE_PASSWORD: 'secret' },
      });
    const master = await cluster.master();
    const told = await as('open');
    expect(told.exitCode).toBe(1);
    const foreseen = `the ACL forbids CLIENT PAUSE at ${master.address} to the user open`;
    expect(told.stdout).toContain(isRedis7OrLater ? foreseen : 'Rolled back');

    const met = await as('closed');
    expect(met.exitCode).toBe(1);
    expect(met.stdout).toMatch(/✗ pause writes[^\n]+NOPERM[^]*Rolled back/);
    expect(met.stdout).not.toContain('secret');
    expect(await priorities(cluster)).toEqual([100, 100, 100]);
    expect(await master.role()).toBe('master');

    const allowed = await as('operator');
    expect(allowed.stdout).toContain('Switched');
    expect(allowed.exitCode).toBe(0);
  });
});
