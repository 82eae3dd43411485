import { createFailoverStream, createResolver, type LossEvent } from '@switchmaster/core';
import { type Cluster, expectNoLeaks, snapshotHandles, startCluster, until } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pollOften, cli, flagsOf, Load, priorities, stepsOf, switchover } from './switchover-support.ts';

const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

describe('a switchover', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ downAfterMs: 3000 });
    await pollOften(cluster);
  });
  afterAll(() => cluster.stop());

  test('requires --yes without a terminal, before it connects', async () => {
    const { exitCode, stderr } = await cli(['switchover', '--name', 'm', '--sentinel', '127.0.0.1:1']);
    expect(exitCode).toBe(2);
    expect(stderr).toContain('Pass --yes');
  });

  test.each([
    [['--to', 'nowhere:port'], "option '-t, --to <host:port>' argument 'nowhere:port' is invalid"],
    [['--max-pause-ms', '100'], 'Expected 1500 to 20000 milliseconds'],
    [['--max-lag-bytes', '-1'], 'Expected a number of bytes'],
  ])('rejects %s', async (flags, message) => {
    const { exitCode, stderr } = await cli(['switchover', '--yes', ...flagsOf(cluster), ...flags]);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(message);
  });

  test('refuses --to with an unknown replica or the master', async () => {
    const master = await cluster.master();
    const wrong = await switchover(cluster, '--to', '127.0.0.1:1');
    expect(wrong).toMatchObject({ exitCode: 1, report: { verdict: 'unsafe' } });
    expect(wrong.report.reasons).toEqual([
      expect.stringMatching(/^127\.0\.0\.1:1 is not a replica of mymaster; its replicas are: 127.*, 127/),
    ]);
    const same = await switchover(cluster, '--to', master.address);
    expect(same.report.reasons).toEqual([`${master.address} is already the master`]);
  });

  test('is refused without --force if the doctor finds a problem that affects failovers', async () => {
    const [, replica] = cluster.nodes;
    await replica?.command('CONFIG', 'SET', 'min-replicas-to-write', 9);
    const { exitCode, stdout } = await cli(['switchover', '--yes', ...flagsOf(cluster)]);
    expect(exitCode).toBe(1);
    expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
      /Not safe[^]*min-replicas-to-write[^]*CONFIG SET min-replicas-to-write 1[^]*Pass --force/,
    );
    const forced = await cli(['switchover', '--dry-run', '--force', ...flagsOf(cluster)]);
    await replica?.command('CONFIG', 'SET', 'min-replicas-to-write', 0);
    expect(forced.exitCode).toBe(0);
    expect(forced.stderr).toContain('min-replicas-to-write');
  });

  test('with --dry-run prints the plan and changes nothing', async () => {
    const master = await cluster.master();
    const { exitCode, stdout } = await cli(['switchover', '--dry-run', ...flagsOf(cluster)]);
    expect(exitCode).toBe(0);
    expect(stdout).toContain(`replaces ${master.address} as the master`);
    expect(await master.role()).toBe('master');
    expect(await priorities(cluster)).toEqual([100, 100, 100]);
  });

  test('with --dry-run --json prints the plan', async () => {
    const { report } = await switchover(cluster, '--dry-run');
    expect(report).toMatchObject({ plan: { withoutConfigFile: [] } });
  });

  test('is rolled back by Ctrl-C before writes are paused', async () => {
    const master = await cluster.master();
    const abort = new AbortController();
    const { exitCode, stdout } = await cli(['switchover', '--yes', ...flagsOf(cluster)], {
      signal: abort.signal,
      onOutput: (text) => {
        if (text.includes('✓ set priorities')) abort.abort();
      },
    });
    expect(exitCode).toBe(130);
    expect(stdout).toContain('Rolled back');
    expect(await master.role()).toBe('master');
    expect(await priorities(cluster)).toEqual([100, 100, 100]);
  });

  test('loses and fails no write of ioredis and node-redis, and promotes the replica given by --to', async () => {
    const old = await cluster.master();
    const wanted = cluster.nodes.findLast((node) => node !== old);
    using ioredis = await Load.start(cluster, 'ioredis');
    using nodeRedis = await Load.start(cluster, 'node-redis');
    using worker = await old.client({ timeoutMs: 0 });
    const popped = worker.command('BLPOP', 'queue', 0).catch(String);

    // Two operators start it at the same time.
    const runs = [1, 2].map(() => switchover(cluster, '--to', String(wanted?.address)));
    const [done, refused] = (await Promise.all(runs)).toSorted((a, b) => a.exitCode - b.exitCode);
    expect(done?.report).toMatchObject({ verdict: 'switched', from: old.address, to: wanted?.address });
    expect([done?.exitCode, refused?.exitCode]).toEqual([0, 1]);
    expect(JSON.stringify(refused?.report)).toContain('another switchover is in progress');
    const master = await cluster.masterAfter(old);
    expect(master).toBe(wanted);
    expect(await old.role()).toBe('replica');

    await Promise.all([ioredis, nodeRedis].map(({ writer }) => writer.more(200)));
    for (const load of [ioredis, nodeRedis]) {
      expect(await load.finish(master)).toMatchObject({ lost: 0, failed: 0, hung: 0 });
    }
    expect(await priorities(cluster)).toEqual([100, 100, 100]);
    // A blocked client is disconnected instead of getting `-UNBLOCKED`.
    expect(await popped).toBe(`Error: ${old.address} closed the connection`);
    // The old master is no longer paused.
    await expect(old.command('SET', 'key', 'value')).rejects.toThrow('READONLY');
  });

  test('rejects no write of a failover stream, and is reported as no loss', async () => {
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    const losses: LossEvent[] = [];
    resolver.on('loss', (event) => losses.push(event));
    const old = await cluster.settled();
    const stream = createFailoverStream(resolver);
    let replies = '';
    stream.on('data', (data) => (replies += String(data)));
    const writing = setInterval(() => stream.write('*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n'), 10);
    const { report } = await switchover(cluster).finally(() => clearInterval(writing));
    stream.write('*1\r\n$4\r\nPING\r\n');
    await until(() => replies.endsWith('+PONG\r\n') && losses.at(-1)?.final).finally(() => stream.destroy());

    expect(report.verdict).toBe('switched');
    const counts = replies.split('\r\n').slice(0, -2);
    expect(counts).toEqual(counts.map((_, at) => `:${at + 1}`));
    expect(await (await cluster.masterAfter(old)).command('GET', 'n')).toBe(String(counts.length));
    expect(losses.filter(({ bytes }) => bytes !== 0)).toEqual([]);
  });
});

describe('a switchover to a replica that does not catch up', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    // The test pauses the replica, which also blocks the sentinels' PUBLISH. They must not mark it as down.
    cluster = await startCluster({ replicas: 1, downAfterMs: 30_000 });
    await pollOften(cluster);
  });
  afterAll(() => cluster.stop());

  test('is refused while it is too far behind', async () => {
    const [master, replica] = cluster.nodes;
    // Stops the replica from applying the replication stream.
    await replica?.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    await master?.command('SET', 'large', 'x'.repeat(10_000));
    const { exitCode, report } = await switchover(cluster, '--max-lag-bytes', '5000');
    expect(exitCode).toBe(1);
    expect(report.reasons).toEqual([
      expect.stringMatching(/is \d+ bytes behind, more than --max-lag-bytes 5000$/),
    ]);
  });

  test('is rolled back when the replica does not catch up in time, and writes resume', async () => {
    const [master, replica] = cluster.nodes;
    using load = await Load.start(cluster, 'ioredis');
    // Lets the sentinels' pings through once: a replica that has been silent for 5 s is refused up front.
    await replica?.command('CLIENT', 'UNPAUSE');
    await replica?.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
    const { exitCode, report } = await switchover(cluster, '--max-pause-ms', '1500');
    expect(report).toMatchObject({ verdict: 'rolled-back' });
    expect(exitCode).toBe(1);
    expect(stepsOf(report, 'failed')).toEqual(['catch-up']);
    await load.writer.more(100);
    await replica?.command('CLIENT', 'UNPAUSE');
    expect(await master?.role()).toBe('master');
  });
});

test("the master's replication pings cause no full synchronization, and are restored", async () => {
  const setting = 'repl-ping-replica-period';
  await using cluster = await startCluster({ downAfterMs: 4000, nodeConfig: { [setting]: '1' } });
  await pollOften(cluster);
  const old = await cluster.settled();
  let duringPause: Promise<unknown> | undefined;
  const { exitCode } = await cli(['switchover', '--yes', ...flagsOf(cluster)], {
    onOutput: (text) => {
      if (text.includes('✓ pause writes')) duringPause ??= old.command('CONFIG', 'GET', setting);
    },
  });
  expect(exitCode).toBe(0);
  expect(await duringPause).toEqual([setting, '1000001']);
  const master = await cluster.master();
  expect(await master.command('INFO', 'stats')).toContain('sync_full:0');
  await cluster.restart(old);
  expect(await old.command('CONFIG', 'GET', setting)).toEqual([setting, '1']);
});
