import { type ClusterNode, connectRedis, type RedisClient, startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import type { Diagnosis } from '../../src/diagnosis/run-rules.ts';
import { assertNoLeaks, findings, longTimeouts, ofRule } from '../doctor-support.ts';
import { pollOften } from '../switchover-support.ts';
import { type Nodes, runOn, slowSentinels, unwrapped } from './support.ts';

assertNoLeaks();

const options = { ...slowSentinels, nodeUsers: ['user app on >secret ~* &* +@all'] };
const credentials = { username: 'app', password: 'secret' };

const asApp = ({ host, port }: ClusterNode): Promise<RedisClient> =>
  connectRedis({ host, port, ...credentials });

async function writeAsApp(node: ClusterNode): Promise<unknown> {
  using client = await asApp(node);
  return await client.command('SET', 'key', 'value');
}

/** Follows the advice, with `source` as the operator's choice. */
async function copyRules(report: string, source: ClusterNode, others: readonly ClusterNode[]): Promise<void> {
  const advice =
    /Choose the node .* "(user \S+)" from its ACL LIST\. Run (.*?) with those rules at the other nodes/;
  expect(report).toMatch(advice);
  const [, prefix = '', command = ''] = advice.exec(report) ?? [];
  const lines = (await source.command('ACL', 'LIST')) as string[];
  const rules = lines.find((line) => line.startsWith(`${prefix} `))?.slice(prefix.length) ?? '';
  for (const node of others) await node.command(...`${command}${rules}`.split(' '));
}

it('a switchover is refused until a connected user that is disabled everywhere is enabled', async () => {
  await using cluster = await startCluster(options);
  await pollOften(cluster);
  const [master, candidate] = cluster.nodes as Nodes;
  using _ = await asApp(master);
  for (const node of cluster.nodes) await node.command('ACL', 'SETUSER', 'app', 'off');
  const switchover = () => runOn(cluster, 'switchover', '--yes', '--to', candidate.address);
  const refusal = await switchover();
  expect([refusal.exitCode, await master.role()]).toEqual([1, 'master']);

  const [, command = ''] = /run (ACL SETUSER .*?) at every node/.exec(unwrapped(refusal)) ?? [];
  for (const node of cluster.nodes) await node.command(...command.split(' '));
  expect(await switchover()).toMatchObject({ exitCode: 0 });
  expect(await writeAsApp(candidate)).toBe('OK');
});

it('a connection that has not logged in does not count as a client of the disabled default user', async () => {
  await using cluster = await startCluster(options);
  const [{ host, port }] = cluster.nodes as Nodes;
  const check = async (): Promise<Diagnosis[]> =>
    ofRule('client-users', await findings(cluster, { ...longTimeouts, node: credentials }));
  for (const node of cluster.nodes) await node.command('ACL', 'SETUSER', 'default', 'off');
  using _ = await connectRedis({ host, port });
  using rejected = await connectRedis({ host, port });
  await expect(rejected.command('AUTH', 'app', 'wrong')).rejects.toThrow('WRONGPASS');
  using healthCheck = await connectRedis({ host, port });
  await expect(healthCheck.command('PING')).rejects.toThrow('NOAUTH');
  expect(await check()).toEqual([]);
});

it('a sentinel does count as one', async () => {
  await using cluster = await startCluster({ ...slowSentinels, nodePassword: 'secret' });
  for (const node of cluster.nodes) {
    await node.command('ACL', 'SETUSER', 'app', 'on', '>secret', 'allkeys', 'allchannels', '+@all');
    await node.command('ACL', 'SETUSER', 'default', 'off');
  }
  const found = ofRule('client-users', await findings(cluster, { ...longTimeouts, node: credentials }));
  expect(found).toMatchObject([
    { severity: 'problem', what: expect.stringContaining("'default'") as string },
  ]);
});

it('a user with nopass is enabled only after it has got a password', async () => {
  await using cluster = await startCluster(options);
  const [master] = cluster.nodes as Nodes;
  using _ = await asApp(master);
  for (const node of cluster.nodes) await node.command('ACL', 'SETUSER', 'app', 'off', 'nopass');
  const doctor = async () => unwrapped(await runOn(cluster, 'doctor', '--rule', 'client-users'));
  const report = await doctor();
  expect(report).not.toContain('ACL SETUSER');
  expect(report).toMatch(/give it a password on every node.* run the doctor again/);

  for (const node of cluster.nodes) await node.command('ACL', 'SETUSER', 'app', '>secret');
  const [, command = ''] = /run (ACL SETUSER .*?) at every node/.exec(await doctor()) ?? [];
  for (const node of cluster.nodes) await node.command(...command.split(' '));
  expect(await writeAsApp(master)).toBe('OK');
  const { host, port } = master;
  await expect(connectRedis({ host, port, username: 'app', password: 'any' })).rejects.toThrow('WRONGPASS');
});

it('a user that is disabled on a replica with priority 0 is only a warning', async () => {
  await using cluster = await startCluster(options);
  const [master, backup] = cluster.nodes as Nodes;
  using _ = await asApp(master);
  await backup.command('ACL', 'SETUSER', 'app', 'off');
  const doctor = () => runOn(cluster, 'doctor', '--rule', 'client-users', '--fail-on', 'problem');
  expect(await doctor()).toMatchObject({ exitCode: 1 });
  await backup.command('CONFIG', 'SET', 'replica-priority', 0);
  const report = await doctor();
  expect(report.exitCode).toBe(0);
  expect(unwrapped(report)).toMatch(/warning client-users .*'app', but that user is disabled/);

  await copyRules(unwrapped(report), master, [backup]);
  expect((await doctor()).stdout).toContain('No findings.');
});

it('after a switchover to a replica with wrong rules, the right ones can come from the former master', async () => {
  await using cluster = await startCluster(options);
  await pollOften(cluster);
  const [former, promoted, other] = cluster.nodes as Nodes;
  for (const node of [promoted, other]) await node.command('ACL', 'SETUSER', 'app', '-set');
  expect(await runOn(cluster, 'switchover', '--yes', '--to', promoted.address)).toMatchObject({
    exitCode: 0,
  });
  using client = await asApp(promoted);
  await expect(client.command('SET', 'key', 'value')).rejects.toThrow('NOPERM');
  const doctor = () => runOn(cluster, 'doctor', '--rule', 'client-users');
  const report = unwrapped(await doctor());
  expect(report).toContain(`The master has -set, unlike ${former.address}.`);

  await copyRules(report, former, [promoted, other]);
  expect(await writeAsApp(promoted)).toBe('OK');
  expect(await doctor()).toMatchObject({ exitCode: 0 });
});
