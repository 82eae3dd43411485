import { eventually, startCluster } from '@switchmaster/testing';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { expect, test } from 'vitest';
import { formatCommand } from '../src/doctor/advice.ts';
import { runRules } from '../src/doctor/run-rules.ts';
import { Operator } from './advice/operator.ts';
import { findings, ofRule } from './doctor-support.ts';
import { config, healthySnapshot, nodes } from './healthy-snapshot.ts';

test.each([
  ['yes', true],
  ['no', false],
])('with appendonly %s, a sync delay of 0 is advised: %s', (appendonly, isAdvised) => {
  const settings = config({ appendonly, 'repl-diskless-sync': 'yes', 'repl-diskless-sync-delay': 5 });
  const [finding] = ofRule(
    'min-replicas',
    runRules(healthySnapshot(nodes({ '10.0.0.2': { config: settings } }))),
  );
  expect(finding?.todo.includes('repl-diskless-sync-delay 0')).toBe(isAdvised);
});

// Earlier versions do not report the position of a snapshot.
test.runIf(isRedis7OrLater)(
  "after a restart from an old snapshot, the only advice is a failover, which keeps the replicas' data",
  async () => {
    await using cluster = await startCluster({
      downAfterMs: 30_000,
      nodeConfig: { 'min-replicas-to-write': '1' },
    });
    const old = await cluster.settled();
    await old.command('CONFIG', 'SET', 'repl-diskless-sync', 'yes');
    await old.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 60);
    await old.command('CONFIG', 'REWRITE');
    await old.command('SET', 'key', 'old');
    await old.command('SAVE');
    await old.command('SET', 'key', 'new');
    for (const node of cluster.nodes)
      await eventually(async () => expect(await node.command('GET', 'key')).toBe('new'));
    await cluster.restart(old);

    const found = await eventually(async () => {
      const all = await findings(cluster);
      const commands = all.flatMap((one) => one.commands ?? []).map(formatCommand);
      expect([...new Set(commands)]).toEqual([`SENTINEL FAILOVER ${cluster.name}`]);
      return all;
    });
    expect(found.map(({ todo }) => todo).join()).not.toMatch(/Bring the replicas back|masterauth/);
    for (const finding of ofRule('replica-link', found)) await new Operator({}).follow(finding);
    const master = await cluster.masterAfter(old);
    expect(await master.command('GET', 'key')).toBe('new');
  },
);
