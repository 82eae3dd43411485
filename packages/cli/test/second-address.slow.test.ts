import { createServers } from '@switchmaster/core/internal/cli';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { awaitBestTiming } from '../src/commands/switchover/timing.ts';
import { Operator } from './advice/operator.ts';
import { assertNoLeaks, findings, longTimeoutFlag, longTimeouts, ofRule } from './doctor-support.ts';
import { cli, flagsOf, pollOften, switchover } from './switchover-support.ts';

assertNoLeaks();

test("a replica that gets a second address is not promoted until the doctor's commands have run", async () => {
  await using cluster = await startCluster({
    hostname: 'localhost',
    replicas: 1,
    sentinels: 1,
    downAfterMs: 20_000,
  });
  await pollOften(cluster);
  const [master, replica] = cluster.nodes;
  if (!master || !replica) throw new Error('Expected two nodes.');
  const diagnose = async () => ofRule('second-address', await findings(cluster, longTimeouts));
  expect(await diagnose()).toEqual([]);

  await master.command('CONFIG', 'SET', 'replica-announce-ip', '');
  expect(await diagnose()).toMatchObject([{ severity: 'warning', about: [master.address] }]);
  const warned = await cli(['switchover', '--dry-run', longTimeoutFlag, ...flagsOf(cluster)]);
  expect(warned.exitCode).toBe(0);
  expect(warned.stderr).toMatch(/Warning: .* they will list it twice/);
  await master.command('CONFIG', 'SET', 'replica-announce-ip', 'localhost');

  await replica.command('CONFIG', 'SET', 'replica-announce-ip', '127.0.0.1');
  await replica.command('CLIENT', 'KILL', 'TYPE', 'master');
  const refusal = expect.arrayContaining([expect.stringContaining('a replica of itself')]) as unknown;
  await eventually(
    async () => expect((await switchover(cluster, '--force', '--dry-run')).report.reasons).toEqual(refusal),
    { timeoutMs: 20_000 },
  );

  // A plan that was made before the second address appeared.
  const { name, sentinels } = cluster;
  const plan = {
    ...{ name, sentinels, master, candidate: replica, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs: 20_000 },
  };
  using context = new SwitchoverContext(createServers({ name, sentinels, ...longTimeouts }), plan, {
    ...defaultLimits,
    maxPauseMs: 5000,
  });
  await expect(awaitBestTiming(context, new AbortController().signal)).rejects.toThrow('a replica of itself');

  const [finding] = await diagnose();
  if (!finding) throw new Error('Expected a finding.');
  expect(finding).toMatchObject({
    severity: 'problem',
    about: [`127.0.0.1:${replica.port}`, replica.address],
  });
  await new Operator({}).follow(finding);
  await eventually(async () => expect((await switchover(cluster, '--dry-run')).exitCode).toBe(0), {
    timeoutMs: 20_000,
  });
  expect(await diagnose()).toEqual([]);

  await replica.command('CONFIG', 'SET', 'maxmemory', '100mb');
  const { stdout, stderr } = await cli(['switchover', '--yes', longTimeoutFlag, ...flagsOf(cluster)]);
  expect(stderr).toContain('Warning: maxmemory is 0 at the master');
  expect(stdout).toContain('Switched');
});
