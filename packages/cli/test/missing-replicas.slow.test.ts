import { type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { assertNoLeaks, longTimeoutFlag } from './doctor-support.ts';
import { runProgram } from './program.ts';
import { flagsOf } from './switchover-support.ts';

assertNoLeaks();

const options = {
  sentinels: 1,
  downAfterMs: 60_000,
  failoverTimeoutMs: 180_000,
  nodeConfig: { 'min-replicas-to-write': '1' },
};

it('the doctor names a replica that follows a dead node, and repair fails until it follows the master', async () => {
  await using cluster = await startCluster({ ...options, replicas: 2 });
  const master = await cluster.master();
  const [dead, replica] = (await cluster.replicas()) as [ClusterNode, ClusterNode];
  const run = (...args: string[]) => runProgram([...args, ...flagsOf(cluster), longTimeoutFlag]);
  await cluster.kill(dead);
  await replica.command('REPLICAOF', dead.host, dead.port);
  await eventually(() => expect(master.command('DEL', 'key')).rejects.toThrow('NOREPLICAS'));
  const cause = `Replica ${replica.address} replicates ${dead.address}`;

  const { stdout } = await run('doctor');
  expect(/✗ problem +(\S+)/.exec(stdout)?.[1]).toBe('wrong-master');
  expect(stdout).toMatch(/REPLICAOF[^]*CONFIG SET min-replicas-to-write 0/);
  expect(stdout).not.toContain('masterauth');
  const named = await run('doctor', '--rule', 'wrong-master,persistence');
  expect(named.stdout).toMatch(/problem +wrong-master[^]*persistence\n/);

  const failed = await run('repair', '--yes', '--json');
  expect(JSON.parse(failed.stdout)).toEqual({
    verdict: 'unfinished',
    fixes: [],
    reasons: [expect.stringContaining(cause)],
  });
  expect(failed.code).toBe(1);

  await replica.command('REPLICAOF', master.host, master.port);
  expect(await run('repair', '--yes')).toMatchObject({ code: 0 });
  expect(await master.command('DBSIZE')).toBe(0);
  expect(await master.command('SET', 'key', 'value')).toBe('OK');
});

it('repair waits for the full synchronization of a node that it has demoted', async () => {
  await using cluster = await startCluster({ ...options, replicas: 1 });
  const master = await cluster.master();
  const [replica] = await cluster.replicas();
  await master.command('CONFIG', 'SET', 'repl-diskless-sync', 'yes');
  await master.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 6);
  await replica?.command('REPLICAOF', 'NO', 'ONE');
  const { code, stderr } = await runProgram(['repair', '--yes', ...flagsOf(cluster), longTimeoutFlag]);
  expect(await master.command('SET', 'key', 'value')).toBe('OK');
  expect([code, stderr]).toEqual([0, expect.stringContaining('Waiting: a full synchronization')]);
});
