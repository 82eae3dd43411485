import { startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { assertNoLeaks, findings, longTimeoutFlag, longTimeouts, ofRule } from './doctor-support.ts';
import { cli, flagsOf, setInfoPeriod } from './switchover-support.ts';

assertNoLeaks();

test('a drill warns of a second address before it starts, and of a full synchronization when it ends', async () => {
  await using cluster = await startCluster({
    hostname: 'localhost',
    replicas: 1,
    sentinels: 1,
    downAfterMs: 20_000,
  });
  await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500, 'PUBLISH-PERIOD', 500);
  const master = await cluster.master();
  await master.command('CONFIG', 'SET', 'replica-announce-ip', '');
  // The old master's synchronization outlasts the test.
  for (const node of cluster.nodes) {
    await node.command('CONFIG', 'SET', 'repl-diskless-sync', 'yes');
    await node.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 600);
  }

  const { exitCode, stderr } = await cli([
    'drill',
    '--fault',
    'failover',
    '--yes',
    longTimeoutFlag,
    ...flagsOf(cluster),
  ]);
  expect(exitCode).toBe(0);
  expect(stderr).toMatch(/Warning: .* they will list it twice.*\nwriting\n/s);
  expect(stderr).toContain(`Warning: a full synchronization of 127.0.0.1:${master.port} is still running`);
  const found = ofRule('replica-link', await findings(cluster, longTimeouts));
  expect(found.map(({ what }) => what)).toEqual([
    expect.stringMatching(/^A full synchronization .* is running/),
  ]);
});
