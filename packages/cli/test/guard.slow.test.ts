import { closedAddress } from '@switchmaster/test-support/closed-port';
import {
  type Cluster,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli, flagsOf, sentinelField } from './switchover-support.ts';

const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

test('guard needs sentinels', async () => {
  const { exitCode, stderr } = await cli(['guard', '--url', `redis://${closedAddress}`], {
    signal: AbortSignal.timeout(10_000),
  });
  expect(exitCode).toBe(2);
  expect(stderr).toContain('--url: this command needs sentinels');
});

describe('guard', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ downAfterMs: 30_000, replicas: 1 });
  });
  afterAll(() => cluster.stop());

  test('only logs its decisions with --dry-run', async () => {
    const abort = new AbortController();
    const master = await cluster.master();
    let killed: Promise<void> | undefined;
    const { exitCode, stdout } = await cli(['guard', '--dry-run', ...flagsOf(cluster)], {
      signal: abort.signal,
      onOutput: (text) => {
        if (text.includes('the master is')) killed ??= cluster.kill(master);
        if (text.includes('without --dry-run')) abort.abort();
      },
    });
    await killed;
    expect(exitCode).toBe(0);
    expect(stdout).toContain(`mymaster: Master ${master.address} unreachable`);
    await cluster.restart(master);
    await cluster.settled();
  });

  test('waits for a restart as long as --grace-ms says', async () => {
    const abort = new AbortController();
    const master = await cluster.master();
    let restarted: Promise<void> | undefined;
    const restartSlowly = async (): Promise<void> => {
      await cluster.kill(master);
      await eventually(async () =>
        expect(Math.min(...(await sentinelField(cluster, 'last-ping-sent')))).toBeGreaterThan(500),
      );
      await cluster.restart(master);
    };
    const { stdout } = await cli(['guard', '--dry-run', '--grace-ms', '60000', ...flagsOf(cluster)], {
      signal: abort.signal,
      onOutput: (text) => {
        if (text.includes('the master is')) restarted ??= restartSlowly();
        if (text.includes('ended after')) abort.abort();
      },
    });
    await restarted;
    expect(stdout).toContain('may be restarting');
    expect(stdout).not.toContain('without --dry-run');
    await cluster.settled();
  });

  test('fails over a crashed master, logs JSON, serves metrics, and survives a closed stdout', async () => {
    const abort = new AbortController();
    const old = await cluster.master();
    let killed: Promise<void> | undefined;
    let fetched: Promise<string[]> | undefined;
    const fetchStatus = async (port = ''): Promise<string[]> => {
      const pages = ['readyz', 'metrics'].map((page) => fetch(`http://127.0.0.1:${port}/${page}`));
      const texts = (await Promise.all(pages)).map((page) => page.text());
      return await Promise.all(texts).finally(() => abort.abort());
    };
    const { exitCode, stdout } = await cli(['guard', '--json', '--status', '0', ...flagsOf(cluster)], {
      signal: abort.signal,
      stdoutClosed: AbortSignal.abort(),
      onOutput: (text) => {
        if (text.includes('"type":"switch"') && text.includes('"type":"listening"'))
          killed ??= cluster.kill(old);
        if (/"reason":"(promotion|announcement)"/.test(text))
          fetched ??= fetchStatus(/"listening".*?"port":(\d+)/.exec(text)?.[1]);
      },
    });
    await killed;
    expect(exitCode).toBe(0);
    const [readiness, metrics] = (await fetched) ?? [];
    expect(readiness).toBe('ok\n');
    expect(metrics).toContain('switchmaster_guard_orders_total{master_name="mymaster"} 1');
    expect(metrics).toContain('switchmaster_quorum{master_name="mymaster"} 2');
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const ordered = lines.find(({ action }) => action === 'order');
    expect(ordered).toMatchObject({ type: 'guard', name: 'mymaster', master: { port: old.port } });
    // On a busy machine, the outage can last too long for an early move.
    expect(lines.findLast(({ type }) => type === 'switch')).toMatchObject({ from: { port: old.port } });
  });

  test('needs ACL permissions, which doctor --guard checks', async () => {
    const [sentinel] = cluster.sentinelHandles;
    const rules = ['+@all', '-sentinel', '+sentinel|master', '+sentinel|is-master-down-by-addr'];
    await sentinel?.command('ACL', 'SETUSER', 'app', 'on', '>secret', '&*', ...rules);
    const env = { SWITCHMASTER_SENTINEL_USERNAME: 'app', SWITCHMASTER_SENTINEL_PASSWORD: 'secret' };
    const flags = ['doctor', '--rule', 'tilt', '--name', 'mymaster', '--sentinel', `${sentinel?.address}`];
    const { stdout } = await cli([...flags, '--guard'], { env });
    expect(stdout).toContain('+sentinel|failover');
    expect((await cli(flags, { env })).exitCode).toBe(0);
  });

  test.each([
    [['--grace-ms', '0'], 'Expected a number of milliseconds'],
    [['--silent-ms', 'never'], 'Expected a number of milliseconds'],
    [['--status', 'here:there'], '--status'],
  ])('rejects %j', async (flags, message) => {
    const { exitCode, stderr } = await cli(['guard', ...flags, ...flagsOf(cluster)]);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(message);
  });
});
