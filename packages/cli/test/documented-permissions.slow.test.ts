import { readFile } from 'node:fs/promises';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { type Cluster, startCluster } from '@switchmaster/testing';
import { describe, expect, test } from 'vitest';
import { longTimeoutFlag } from './doctor-support.ts';
import { cli, flagsOf, priorities } from './switchover-support.ts';

const manual = await readFile(new URL('../../../docs/reference/security.md', import.meta.url), 'utf8');

function rules(pattern: RegExp): string[] {
  const [, found] = pattern.exec(manual) ?? [];
  if (found === undefined) throw new Error(`docs/reference/security.md does not match ${pattern}`);
  return found.replaceAll('\\', '').split(/\s+/);
}

async function grant(cluster: Cluster, onSentinels: string[], onNodes: string[]): Promise<void> {
  const user = ['ACL', 'SETUSER', 'tool', 'on', '>secret'] as const;
  for (const sentinel of cluster.sentinelHandles) await sentinel.command(...user, ...onSentinels);
  for (const node of cluster.nodes) await node.command(...user, ...onNodes);
}

async function expectSuccess(cluster: Cluster, ...command: readonly string[]): Promise<void> {
  const flags = [...flagsOf(cluster), '--node-username=tool', '--sentinel-username=tool', longTimeoutFlag];
  const { exitCode, stdout, stderr } = await cli([...command, ...flags], {
    env: { REDISCLI_AUTH: 'secret' },
  });
  expect(stdout + stderr).not.toMatch(/NOPERM|permission|it is unknown/);
  expect(exitCode).toBe(0);
}

describe.runIf(isRedis7OrLater)('the documented permissions are enough for', () => {
  test('pause, resume and repair', async () => {
    await using cluster = await startCluster({ replicas: 1, downAfterMs: 30_000 });
    await grant(cluster, rules(/^\| `doctor`.*?`(\+.+?)`/m), rules(/^\| `doctor`.*`(.+)`/m));
    await expectSuccess(cluster, 'pause');
    await expectSuccess(cluster, 'resume');

    await grant(cluster, [], rules(/^\| `repair`.*`(.+)`/m));
    const [replica] = await cluster.replicas();
    await replica?.command('CONFIG', 'SET', 'replica-priority', 1_000_100);
    await replica?.command('REPLICAOF', 'NO', 'ONE');
    await expectSuccess(cluster, 'repair', '--yes');
    expect(await replica?.role()).not.toBe('master');
    expect(await priorities(cluster)).toEqual([100, 100]);
  });

  test('a switchover', { timeout: 120_000 }, async () => {
    await using cluster = await startCluster({ replicas: 1, downAfterMs: 30_000 });
    const former = await cluster.master();
    await grant(cluster, rules(/^\| `switchover`.*?`(\+.+?)`/m), rules(/^\| `switchover`.*`(.+)`/m));
    await expectSuccess(cluster, 'switchover', '--yes');
    expect(await former.role()).not.toBe('master');
  });

  test('every drill', { timeout: 120_000 }, async () => {
    await using cluster = await startCluster({ replicas: 1, downAfterMs: 30_000 });
    await grant(cluster, rules(/acl: sentinel[^]*?>secret (.*)/), rules(/acl: node[^]*?>secret (.*)/));
    await grant(cluster, rules(/^\| `drill`.*?`(\+.+?)`/m), rules(/^\| `drill`.*`(.+)`/m));
    for (const fault of ['kill-connection', 'pause', 'failover'])
      await expectSuccess(cluster, 'drill', '--yes', '--fault', fault);
    expect(await (await cluster.master()).command('DBSIZE')).toBe(0);
  });
});
