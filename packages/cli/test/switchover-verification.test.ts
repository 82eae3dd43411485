import { createServers } from '@switchmaster/core/internal/cli';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { verify } from '../src/commands/switchover/verification.ts';
import { longTimeouts } from './doctor-support.ts';

test('a running full synchronization passes the verification, but hides no other fault', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const { name, sentinels } = cluster;
  const [candidate, old] = cluster.nodes;
  if (!candidate || !old) throw new Error('Expected two nodes.');
  const plan = {
    ...{ name, sentinels, master: old, candidate, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs: 30_000 },
  };
  const limits = { ...defaultLimits, maxPauseMs: 5000, verifyMs: 100 };
  using context = new SwitchoverContext(createServers({ name, sentinels, ...longTimeouts }), plan, limits);
  Object.assign(context.progress, { offset: 0n, offsetAtDemotion: 0n, demotedAt: 1, pausedUntil: 2 });
  await candidate.command('CONFIG', 'SET', 'repl-diskless-sync', 'yes');
  await candidate.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 60);
  const startFullSync = async (): Promise<void> => {
    await old.command('REPLICAOF', 'NO', 'ONE');
    await old.command('REPLICAOF', candidate.host, candidate.port);
  };

  await startFullSync();
  await eventually(async () =>
    expect(await verify(context)).toContain(`synchronization of ${old.address} is still running`),
  );

  Object.assign(context.progress, { masterRunId: 'before a restart', demotedRunId: 'after it' });
  await expect(verify(context)).rejects.toThrow(`${old.address} has restarted`);

  await cluster.sentinelCommand(0, 'SENTINEL', 'SET', name, 'quorum', 2);
  await expect(verify(context)).rejects.toThrow('CKQUORUM fails');
  await cluster.sentinelCommand(0, 'ACL', 'SETUSER', 'default', '-sentinel');
  await expect(verify(context)).rejects.toThrow('no sentinel confirms');

  await old.command('CONFIG', 'SET', 'masterauth', 'wrong');
  await startFullSync();
  await expect(verify(context)).rejects.toThrow('timed out');
});
