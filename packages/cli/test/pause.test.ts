import { createResolver, createServers } from '@switchmaster/core';
import {
  type Cluster,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { GuardLog } from '../src/guard/log.ts';
import { SettingsPoller } from '../src/guard/poller.ts';
import { createOutput } from '../src/output.ts';
import { aContext } from './program.ts';
import { cli, flagsOf, setInfoPeriod } from './switchover-support.ts';

const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

describe('a pause of the sentinels', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ downAfterMs: 1000, replicas: 1, proxied: true });
    // Otherwise a sentinel keeps each connection for 15 s.
    await setInfoPeriod(cluster.sentinelHandles, 'MIN-LINK-RECONNECT-PERIOD', 500);
  });
  afterAll(() => cluster.stop());

  const run = (command: string, ...flags: string[]) => cli([command, ...flags, ...flagsOf(cluster)]);
  const downAfter = async (): Promise<string[]> => {
    const rows = await Promise.all(
      cluster.sentinelHandles.map((sentinel) => sentinel.command('SENTINEL', 'MASTER', cluster.name)),
    );
    return rows.map((row) => {
      const fields = row as string[];
      return String(fields[fields.indexOf('down-after-milliseconds') + 1]);
    });
  };

  test('lets the master be away, and is ended from anywhere', async () => {
    await using observer = await cluster.observe();
    expect(await run('pause', '--for', '20m')).toMatchObject({ exitCode: 0 });
    expect(await downAfter()).toEqual(Array(3).fill('1200100'));

    // The sentinels hear nothing on the connections that they have, as after a power cut.
    const master = await cluster.master();
    cluster.proxy(master).blackholeExisting();
    await eventually(async () => {
      const row = (await cluster.sentinelCommand(0, 'SENTINEL', 'MASTER', cluster.name)) as string[];
      expect(Number(row[row.indexOf('last-ping-sent') + 1])).toBeGreaterThan(2500);
    });
    expect((await run('resume')).stdout).toContain('Resumed');
    expect(await downAfter()).toEqual(Array(3).fill('1000'));
    expect(observer.events.filter(({ channel }) => ['+odown', '+try-failover'].includes(channel))).toEqual(
      [],
    );
  });

  test('ends with the command at Ctrl-C where that waits', async () => {
    const interrupt = new AbortController();
    const { exitCode, stdout } = await cli(['pause', '--wait', ...flagsOf(cluster)], {
      signal: interrupt.signal,
      onOutput: (text) => {
        if (text.includes('Paused until')) interrupt.abort();
      },
    });
    expect(exitCode).toBe(0);
    expect(stdout).toContain('Resumed');
    expect(await downAfter()).toEqual(Array(3).fill('1000'));
  });

  test('is ended by a guard when it is over', async () => {
    await run('pause', '--for', '30m');
    const { name, sentinels } = cluster;
    await using resolver = createResolver({ name, sentinels });
    await resolver.master();
    const { context, written } = aContext();
    const journal = new GuardLog(resolver, createOutput(context, {}));
    const rounds = new SettingsPoller(createServers({ name, sentinels }), resolver, journal, false);
    const lengthMs = 30 * 60_000;
    for (const [at, expected] of [
      [0, '1800100'],
      [lengthMs - 1, '1800100'],
      [lengthMs, '1000'],
    ] as const) {
      await rounds.poll(at);
      expect(await downAfter()).toEqual(Array(3).fill(expected));
    }
    expect(written.stdout).toContain('the pause is over');
  });

  test('is told by a switchover, stops a drill, and is put right by a repair', async () => {
    await run('pause');
    expect((await run('switchover', '--dry-run')).stderr).toContain(
      'The sentinels are paused: they wait 30 min',
    );
    expect(await run('drill', '--yes')).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('are paused') as string,
    });
    expect((await run('repair', '--yes')).exitCode).toBe(0);
    expect(await downAfter()).toEqual(Array(3).fill('1000'));
    expect((await run('resume')).stdout).toContain('were not paused');
  });

  test('that is over lets a master be replaced that is gone', async () => {
    await run('pause');
    const master = await cluster.master();
    await cluster.kill(master);
    expect((await run('resume')).stderr).toContain('expected --yes');
    expect(await run('resume', '--yes')).toMatchObject({ exitCode: 0 });
    expect((await cluster.masterAfter(master)).address).not.toBe(master.address);
  });
});
