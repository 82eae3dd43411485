import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { isFullRun } from '@switchmaster/test-support/test-level';
import {
  type Cluster,
  type ClusterNode,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  until,
} from '@switchmaster/testing';
import { afterAll, describe, expect, test } from 'vitest';
import {
  pollOften,
  cli,
  flagsOf,
  Load,
  priorities,
  sentinelField,
  setInfoPeriod,
} from './switchover-support.ts';

const bin = await bundleProgram('packages/cli/src/bin.ts');
const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

const steps = [
  'lock',
  'set priorities',
  'wait for poll',
  'pause writes',
  'catch up',
  'fail over',
  'promote',
  'announce',
  'demote',
  'resume',
  'restore settings',
] as const;
const endings = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL', 'closed pipe'] as const;

type Ending = (typeof endings)[number];
type Case = readonly [after: (typeof steps)[number], ending: Ending];

/**
 * One cluster per `down-after-milliseconds`. Every step gets a `SIGKILL`, and every other ending appears once or
 * more.
 */
const defaultCases: readonly (readonly [downAfterMs: number, cases: readonly Case[]])[] = [
  [
    1000,
    [
      ['lock', 'SIGKILL'],
      ['set priorities', 'SIGINT'],
      ['pause writes', 'SIGKILL'],
      ['fail over', 'closed pipe'],
      ['promote', 'SIGKILL'],
      ['demote', 'SIGKILL'],
    ],
  ],
  [
    8000,
    [
      ['set priorities', 'SIGKILL'],
      ['wait for poll', 'closed pipe'],
      ['catch up', 'SIGKILL'],
      ['fail over', 'SIGKILL'],
      ['announce', 'SIGTERM'],
      ['resume', 'SIGKILL'],
    ],
  ],
  [
    30_000,
    [
      ['wait for poll', 'SIGKILL'],
      ['catch up', 'SIGHUP'],
      ['announce', 'SIGKILL'],
      ['demote', 'SIGHUP'],
      ['restore settings', 'SIGKILL'],
    ],
  ],
];
/** Every combination of step and ending, distributed over the clusters. */
const pairs = steps.flatMap((step) => endings.map((ending): Case => [step, ending]));
const allCases = defaultCases.map(([downAfterMs], i) => {
  return [downAfterMs, pairs.filter((_, number) => number % defaultCases.length === i)] as const;
});

describe.concurrent('a switchover that is interrupted under load', () => {
  test.each(isFullRun ? allCases : defaultCases)(
    'with down-after-milliseconds %d',
    { timeout: 600_000 },
    async (downAfterMs, cases) => {
      await using cluster = await startCluster({ downAfterMs });
      await pollOften(cluster);
      // The sentinels differ, so repair cannot copy the original value from another one.
      const original = [downAfterMs, downAfterMs + 100, downAfterMs + 200];
      for (const [i, ms] of original.entries())
        await cluster.sentinelCommand(i, 'SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', ms);
      const parallelSyncs = await sentinelField(cluster, 'parallel-syncs');
      using load = await Load.start(cluster, 'ioredis', { perSecond: 300 });
      for (const [step, ending] of cases) {
        const ended = await interruptAfter(cluster, step, ending);
        const repaired = ending === 'SIGKILL' ? await repair(cluster) : 'not needed';
        const master = await cluster.settled();
        expect({
          ...{ step, ending, ended, repaired },
          priorities: await priorities(cluster),
          downAfter: await sentinelField(cluster, 'down-after-milliseconds'),
          parallelSyncs: await sentinelField(cluster, 'parallel-syncs'),
        }).toEqual({
          ...{ step, ending, ended: 'ok', repaired: ending === 'SIGKILL' ? 'ok' : 'not needed' },
          priorities: [100, 100, 100],
          downAfter: original,
          parallelSyncs,
        });
        // Hangs if writes are still paused.
        await master.command('SET', 'key', step);
        await load.writer.more(50);
      }
      expect(await load.finish(await cluster.master())).toMatchObject({ lost: 0, hung: 0 });
    },
  );

  // The old master is demoted when its 25 s write pause expires.
  test(
    'loses no writes if it is killed during the failover and never repaired',
    { timeout: 120_000 },
    async () => {
      // With this value, the sentinels demote the old master only thanks to the switchover's temporary setting.
      await using cluster = await startCluster({ downAfterMs: 8000 });
      await pollOften(cluster);
      using load = await Load.start(cluster, 'ioredis', { perSecond: 300 });
      const old = await cluster.master();
      await interruptAfter(cluster, 'fail over', 'SIGKILL');
      await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 10_000);
      const master: ClusterNode = await cluster.masterAfter(old);
      await until(async () => (await old.role()) === 'replica', { timeoutMs: 45_000 });
      await load.writer.more(200);
      expect(await load.finish(master)).toMatchObject({ lost: 0, hung: 0 });
    },
  );
});

/** Returns `ok`, or the output of a failed run. */
async function repair(cluster: Cluster): Promise<string> {
  const { exitCode, stdout, stderr } = await cli(['repair', '--yes', ...flagsOf(cluster)]);
  return exitCode === 0 ? 'ok' : `${stdout}${stderr}`;
}

/**
 * Runs a switchover and interrupts it as soon as it prints that `step` is done. The process signals itself,
 * because a signal from outside would arrive too late. Returns `ok`, or the output of a failed run.
 */
async function interruptAfter(cluster: Cluster, step: string, ending: Ending): Promise<string> {
  const marker = JSON.stringify(`✓ ${step}`);
  const script = `const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = (text) => {
    if (text.includes(${marker})) process.kill(process.pid, ${JSON.stringify(ending)});
    return write(text);
  };`;
  const preload =
    ending === 'closed pipe' ? [] : [`--import=data:text/javascript,${encodeURIComponent(script)}`];
  const argv = [...preload, bin, 'switchover', '--yes', ...flagsOf(cluster)];
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  child.stdout.on('data', (chunk: Buffer) => {
    stdout += chunk.toString();
    if (ending === 'closed pipe' && stdout.includes(`✓ ${step}`)) child.stdout.destroy();
  });
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  const hasEnded = ending === 'SIGKILL' ? signal === 'SIGKILL' : code === 0 || code === 130;
  return hasEnded ? 'ok' : `${code} ${signal} ${stdout}${stderr}`;
}
