import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createResolver } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import {
  type Cluster,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { GuardLog } from '../src/commands/guard/log.ts';
import { SettingsPoller } from '../src/commands/guard/poller.ts';
import { createOutput } from '../src/terminal/output.ts';
import { aContext } from './program.ts';
import { cli, flagsOf, sentinelField, setInfoPeriod } from './switchover-support.ts';

const bin = await bundleProgram('packages/cli/src/bin.ts');
const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

let cluster: Cluster;
const run = (command: string, ...flags: string[]) => cli([command, ...flags, ...flagsOf(cluster)]);
const downAfter = (): Promise<number[]> => sentinelField(cluster, 'down-after-milliseconds');

async function expectOriginalSettings(downAfterMs = 1000): Promise<void> {
  expect(await downAfter()).toEqual(Array(3).fill(downAfterMs));
  expect(await sentinelField(cluster, 'parallel-syncs')).toEqual([2, 2, 2]);
}

async function start(options: Parameters<typeof startCluster>[0]): Promise<void> {
  cluster = await startCluster(options);
  for (const one of cluster.sentinelHandles)
    await one.command('SENTINEL', 'SET', cluster.name, 'parallel-syncs', 2);
}

/** Waits until every sentinel has had a `PING` to the master pending for `ms`. */
async function awaitSilence(ms: number): Promise<void> {
  await eventually(async () =>
    expect(Math.min(...(await sentinelField(cluster, 'last-ping-sent')))).toBeGreaterThan(ms),
  );
}

/** Runs the CLI in a process that kills itself right after it has sent its `count`th `SENTINEL SET`. */
async function killAfterSet(count: number, ...argv: string[]): Promise<unknown> {
  const script = `import { Socket } from 'node:net';
  const { write } = Socket.prototype;
  let sent = 0;
  Socket.prototype.write = function (...args) {
    const result = write.apply(this, args);
    if (String(args[0]).includes('down-after-milliseconds\\r\\n') && ++sent === ${count}) {
      while (this.writableCorked) this.uncork();
      process.kill(process.pid, 'SIGKILL');
    }
    return result;
  };`;
  const preload = `--import=data:text/javascript,${encodeURIComponent(script)}`;
  const child = spawn(process.execPath, [preload, bin, ...argv, ...flagsOf(cluster)], { stdio: 'ignore' });
  const [, signal] = (await once(child, 'exit')) as unknown[];
  return signal;
}

describe('pausing the sentinels', () => {
  beforeAll(async () => {
    await start({ downAfterMs: 1000, replicas: 1, proxied: true });
    // By default, a sentinel keeps each connection for at least 15 s.
    await setInfoPeriod(cluster.sentinelHandles, 'MIN-LINK-RECONNECT-PERIOD', 500);
  });
  afterAll(() => cluster.stop());

  /** Leaves the sentinels with dead connections to a live master, as after a power cut of its host. */
  async function dropMasterConnections(): Promise<void> {
    cluster.proxy(await cluster.master()).blackholeExisting();
    await awaitSilence(2500);
  }

  test('causes no failover, even if the connections to the master are dead at the resume', async () => {
    await using observer = await cluster.observe();
    const paused = await run('pause', '--for', '20m');
    expect(paused.exitCode).toBe(0);
    expect(paused.stdout).toContain('Without one, it lasts until you run "switchmaster resume"');
    expect(await downAfter()).toEqual(Array(3).fill(1_200_100));
    await dropMasterConnections();
    expect((await run('resume')).stdout).toContain('Resumed');
    await expectOriginalSettings();
    expect(observer.events.filter(({ channel }) => ['+odown', '+try-failover'].includes(channel))).toEqual(
      [],
    );
  });

  test.each([1, 2, 3])('is undone by repair if pause is killed after command %i', async (count) => {
    expect(await killAfterSet(count, 'pause')).toBe('SIGKILL');
    await eventually(async () => expect((await downAfter()).filter((ms) => ms !== 1000)).toHaveLength(count));
    expect((await run('repair', '--yes')).exitCode).toBe(0);
    await expectOriginalSettings();
  });

  // Each sentinel first gets a value that makes it reconnect, and then the original.
  test.each([1, 2, 3, 4, 5])('is undone by repair if resume is killed after command %i', async (count) => {
    await run('pause');
    await dropMasterConnections();
    expect(await killAfterSet(count, 'resume')).toBe('SIGKILL');
    expect((await run('repair', '--yes')).exitCode).toBe(0);
    await expectOriginalSettings();
  });

  test('is undone by repair if the original values were not saved in parallel-syncs', async () => {
    const [first, second] = cluster.sentinelHandles;
    await first?.command('SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', 1_800_100);
    await second?.command('SENTINEL', 'SET', cluster.name, 'down-after-milliseconds', 20_001);
    const replica = cluster.nodes[1];
    await replica?.command('CONFIG', 'SET', 'replica-priority', 1_000_100);
    expect((await run('repair', '--yes')).exitCode).toBe(0);
    await expectOriginalSettings();
    expect(await replica?.command('CONFIG', 'GET', 'replica-priority')).toEqual(['replica-priority', '100']);
  });

  test('with --wait survives a hangup, and ends on Ctrl-C', async () => {
    const child = spawn(process.execPath, [bin, 'pause', '--wait', ...flagsOf(cluster)]);
    const closed = once(child, 'close');
    let stdout = '';
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()));
    await eventually(() => expect(stdout).toContain('This command ends the pause'));
    child.kill('SIGHUP');
    expect((await run('switchover', '--dry-run')).stderr).toContain('The sentinels are paused');
    child.kill('SIGINT');
    expect(await closed).toEqual([0, null]);
    expect(stdout).toContain('Resumed');
    await expectOriginalSettings();
  });

  test('is ended by a guard when it expires, and a second pause gets its full length', async () => {
    await run('pause', '--for', '30m');
    const { name, sentinels } = cluster;
    await using resolver = createResolver({ name, sentinels });
    await resolver.master();
    const { context, written } = aContext();
    const log = new GuardLog(resolver, createOutput(context, {}));
    using poller = new SettingsPoller(createServers({ name, sentinels }), resolver, log, false);
    const lengthMs = 30 * 60_000;
    await poller.poll(0);
    await run('resume');
    await run('pause', '--for', '30m');
    for (const [at, expected] of [
      [lengthMs, 1_800_100],
      [2 * lengthMs - 1, 1_800_100],
      [2 * lengthMs, 1000],
    ] as const) {
      await poller.poll(at);
      expect(await downAfter()).toEqual(Array(3).fill(expected));
    }
    expect(written.stdout).toContain('The pause has expired');
  });

  test('is reported by switchover, drill and proxy, and ended by repair', async () => {
    await run('pause');
    const notice = 'The sentinels are paused: they wait 30 min';
    expect((await run('switchover', '--dry-run', '--to', '127.0.0.1:1')).stderr).toContain(notice);
    expect(await run('drill', '--fault', 'failover', '--yes')).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(notice) as string,
    });
    expect(await runUntil(notice, 'proxy', '--listen', '0')).toContain(notice);
    expect((await run('repair', '--yes')).exitCode).toBe(0);
    await expectOriginalSettings();
    expect((await run('resume')).stdout).toContain('were not paused');
  });

  test('does not make watch report a dead replica as healthy', async () => {
    await run('pause');
    const replica = String(cluster.nodes[1]?.address);
    await cluster.kill(replica);
    await eventually(async () =>
      expect((await run('watch', '--once')).stdout).toMatch(/^replica .* unhealthy /m),
    );
    expect(await runUntil('0 of 1 replicas healthy', 'watch')).toContain('0 of 1 replicas healthy');
    await cluster.restart(replica);
    await run('resume');
    await cluster.settled();
  });

  test('is not reported as ended while most sentinels are unreachable', async () => {
    await run('pause');
    const stopped = cluster.sentinelHandles.slice(1);
    for (const sentinel of stopped) await cluster.kill(sentinel);
    const { exitCode, stdout } = await run('resume', '--json');
    expect([exitCode, JSON.parse(stdout)]).toMatchObject([1, { verdict: 'unfinished' }]);
    for (const sentinel of stopped) await cluster.restart(sentinel);
    expect((await run('resume')).exitCode).toBe(0);
    await expectOriginalSettings();
  });
});

describe('a master that goes down during a pause', () => {
  // Sentinel skips replicas that have been disconnected for ten times this value.
  const downAfterMs = 400;
  const tooLateMs = 10 * downAfterMs + 1500;
  beforeAll(() => start({ downAfterMs, replicas: 2 }));
  afterAll(() => cluster.stop());

  test('is replaced only by a confirmed resume, however late', async () => {
    const master = await cluster.master();
    const interrupt = new AbortController();
    let killed: Promise<void> | undefined;
    const waited = await cli(['pause', '--wait', ...flagsOf(cluster)], {
      signal: interrupt.signal,
      onOutput: () =>
        void (killed ??= cluster
          .kill(master)
          .then(() => awaitSilence(tooLateMs))
          .finally(() => interrupt.abort())),
    });
    await killed;
    expect(waited).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('Still paused') as string });
    expect(await runUntil('The sentinels are paused', 'guard')).toContain('The sentinels are paused');
    expect((await run('resume')).stderr).toContain('--yes');
    const { exitCode, stdout } = await run('resume', '--yes');
    const promoted = await cluster.masterAfter(master);
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining(`a failover to ${promoted.address}`)]);
    await expectOriginalSettings(downAfterMs);
  });

  test('is replaced if resume is killed halfway, and repair restores the settings', async () => {
    await cluster.stop();
    await start({ downAfterMs, replicas: 1 });
    const master = await cluster.master();
    await run('pause');
    await cluster.kill(master);
    await awaitSilence(tooLateMs);
    expect(await killAfterSet(3, 'resume', '--yes')).toBe('SIGKILL');
    await cluster.masterAfter(master);
    expect((await run('repair', '--yes')).exitCode).toBe(0);
    await expectOriginalSettings(downAfterMs);
  });
});

/** Runs a long-running command until it prints `text`, and returns its output. */
async function runUntil(text: string, ...argv: string[]): Promise<string> {
  const stop = new AbortController();
  const onOutput = (soFar: string): void => void (soFar.includes(text) && stop.abort());
  return (await cli([...argv, ...flagsOf(cluster)], { signal: stop.signal, onOutput })).stdout;
}
