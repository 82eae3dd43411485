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
import { pollOften, cli, flagsOf, Load, priorities, setInfoPeriod } from './switchover-support.ts';

const bin = await bundleProgram('packages/cli/src/bin.ts');
const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

const steps = [
  'choose',
  'wait for the moment',
  'pause writes',
  'catch up',
  'fail over',
  'promote',
  'announce',
  'demote',
  'resume',
  'restore priorities',
] as const;
const endings = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL', 'closed pipe'] as const;

type Ending = (typeof endings)[number];
type Case = readonly [after: (typeof steps)[number], ending: Ending];

/** One deployment for each `down-after-milliseconds`. Each step and each ending is among them once at least. */
const usual: readonly (readonly [downAfterMs: number, cases: readonly Case[]])[] = [
  [
    1000,
    [
      ['choose', 'SIGINT'],
      ['pause writes', 'SIGKILL'],
      ['fail over', 'closed pipe'],
      ['promote', 'SIGKILL'],
    ],
  ],
  [
    8000,
    [
      ['wait for the moment', 'closed pipe'],
      ['fail over', 'SIGKILL'],
      ['announce', 'SIGTERM'],
      ['resume', 'SIGKILL'],
    ],
  ],
  [
    30_000,
    [
      ['catch up', 'SIGHUP'],
      ['announce', 'SIGKILL'],
      ['demote', 'SIGHUP'],
      ['restore priorities', 'SIGKILL'],
    ],
  ],
];
/** Each ending after each step, dealt out to the deployments. */
const pairs = steps.flatMap((step) => endings.map((ending): Case => [step, ending]));
const whole = usual.map(([downAfterMs], i) => {
  return [downAfterMs, pairs.filter((_, number) => number % usual.length === i)] as const;
});

describe.concurrent('a switchover that is ended, under writes', () => {
  test.each(isFullRun ? whole : usual)(
    'with down-after-milliseconds %d',
    { timeout: 600_000 },
    async (downAfterMs, cases) => {
      await using cluster = await startCluster({ downAfterMs });
      await pollOften(cluster);
      using load = await Load.start(cluster, 'ioredis', { perSecond: 300 });
      for (const [step, ending] of cases) {
        const ended = await endAfter(cluster, step, ending);
        const repaired = ending === 'SIGKILL' ? await repair(cluster) : 'not needed';
        const master = await cluster.settled();
        expect({
          ...{ step, ending, ended, repaired },
          priorities: await priorities(cluster),
          patience: await patience(cluster),
        }).toEqual({
          ...{ step, ending, ended: 'well', repaired: ending === 'SIGKILL' ? 'well' : 'not needed' },
          priorities: [100, 100, 100],
          patience: [downAfterMs, downAfterMs, downAfterMs],
        });
        // Nobody waits any longer, at no node.
        await master.command('SET', 'key', step);
        await load.writer.more(50);
      }
      expect(await load.finish(await cluster.master())).toMatchObject({ lost: 0, hung: 0 });
    },
  );

  // The old master is demoted when its pause of 25 s is over.
  test(
    'and killed during the failover loses nothing where nobody repairs it',
    { timeout: 120_000 },
    async () => {
      // Sentinels that demote an old master by themselves do so before, or never.
      await using cluster = await startCluster({ downAfterMs: 8000 });
      await pollOften(cluster);
      using load = await Load.start(cluster, 'ioredis', { perSecond: 300 });
      const old = await cluster.master();
      await endAfter(cluster, 'fail over', 'SIGKILL');
      await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 10_000);
      const master: ClusterNode = await cluster.masterAfter(old);
      await until(async () => (await old.role()) === 'replica', { timeoutMs: 45_000 });
      await load.writer.more(200);
      expect(await load.finish(master)).toMatchObject({ lost: 0, hung: 0 });
    },
  );
});

/** `well`, or what it said. */
async function repair(cluster: Cluster): Promise<string> {
  const { exitCode, stdout, stderr } = await cli(['repair', '--yes', ...flagsOf(cluster)]);
  return exitCode === 0 ? 'well' : `${stdout}${stderr}`;
}

/** `down-after-milliseconds` of each sentinel. */
async function patience({ name, sentinelHandles }: Cluster): Promise<number[]> {
  const replies = await Promise.all(sentinelHandles.map((one) => one.command('SENTINEL', 'MASTER', name)));
  return (replies as string[][]).map((row) => Number(row[row.indexOf('down-after-milliseconds') + 1]));
}

/**
 * Runs the program, and ends it when it says that it has done `step`. It sends the signal to itself: nobody else would be
 * quick enough.
 *
 * @returns `well`, or what it said
 */
async function endAfter(cluster: Cluster, step: string, ending: Ending): Promise<string> {
  const said = JSON.stringify(`✓ ${step}`);
  const script = `const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = (text) => {
    if (text.includes(${said})) process.kill(process.pid, ${JSON.stringify(ending)});
    return write(text);
  };`;
  const preload =
    ending === 'closed pipe' ? [] : [`--import=data:text/javascript,${encodeURIComponent(script)}`];
  const argv = [...preload, bin, 'switchover', '--yes', ...flagsOf(cluster)];
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  child.stderr.on('data', (piece: Buffer) => (stderr += piece.toString()));
  child.stdout.on('data', (piece: Buffer) => {
    stdout += piece.toString();
    if (ending === 'closed pipe' && stdout.includes(`✓ ${step}`)) child.stdout.destroy();
  });
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null];
  const hasEnded = ending === 'SIGKILL' ? signal === 'SIGKILL' : code === 0 || code === 130;
  return hasEnded ? 'well' : `${code} ${signal} ${stdout}${stderr}`;
}
