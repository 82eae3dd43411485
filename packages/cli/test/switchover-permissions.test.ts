import { createServers } from '@switchmaster/core/internal/cli';
import { type Cluster, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findMissingPermissions } from '../src/commands/switchover/permissions.ts';
import { assertNoLeaks, longTimeoutFlag, longTimeouts } from './doctor-support.ts';
import { switchover } from './switchover-support.ts';

assertNoLeaks();

const options = { replicas: 1, sentinels: 1, downAfterMs: 30_000 };

describe('a user without ACL DRYRUN', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster(options);
  });
  afterAll(() => cluster.stop());

  async function reasonsFor(rules: string): Promise<string[]> {
    const { name, sentinels, nodes } = cluster;
    const [master, candidate] = nodes;
    if (!master || !candidate) throw new Error('Expected two nodes.');
    await master.command('ACL', 'SETUSER', 'ops', 'reset', 'on', '>secret', ...rules.split(' '));
    const node = { username: 'ops', password: 'secret' };
    return await findMissingPermissions(createServers({ name, sentinels, ...longTimeouts, node }), {
      ...{ name, sentinels, master, candidate, preferences: [], withoutConfigFile: [] },
      ...{ downAfterOverride: undefined, downAfterMs: 30_000 },
    });
  }

  it.each([
    ['REPLICAOF', '-replicaof'],
    ['CLIENT KILL', '-client +client|pause +client|unpause'],
    ['MULTI', '-multi'],
    ['EXEC', '-exec'],
  ])('is refused without %s', async (command, rules) => {
    expect(await reasonsFor(`+@all -acl ${rules}`)).toEqual([
      `the user lacks the ACL permission for ${command} on ${cluster.nodes[0]?.address}`,
    ]);
  });

  it('passes with the permissions, and the check changes nothing', async () => {
    const master = await cluster.master();
    using client = await master.client();
    const state = async () => [
      await client.command('CLIENT', 'ID'),
      ((await client.command('INFO', 'replication')) as string).match(/^(role|connected_|master_replid).*/gm),
    ];
    const before = await state();
    expect(await reasonsFor('+@all -acl')).toEqual([]);
    expect(await state()).toEqual(before);
  });
});

it('reports a disabled REPLICAOF once, also if COMMAND is denied', async () => {
  await using cluster = await startCluster({ ...options, nodeConfig: { 'rename-command': 'REPLICAOF ""' } });
  const master = await cluster.master();
  for (const rule of ['+command', '-command']) {
    await master.command('ACL', 'SETUSER', 'default', rule);
    const { report } = await switchover(cluster, '--dry-run', '--force', longTimeoutFlag);
    expect(report.reasons?.filter((reason) => reason.includes(master.address))).toEqual([
      expect.stringContaining('does not accept REPLICAOF'),
    ]);
  }
});
