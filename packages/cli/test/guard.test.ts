import { type Cluster, expectNoLeaks, snapshotHandles, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli, flagsOf } from './switchover-support.ts';

const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

test('guard needs sentinels', async () => {
  const { exitCode, stderr } = await cli(['guard', '--url', 'redis://127.0.0.1:1'], {
    signal: AbortSignal.timeout(10_000),
  });
  expect(exitCode).toBe(2);
  expect(stderr).toContain('--url: expected sentinels');
});

describe('guard', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ downAfterMs: 30_000, replicas: 1 });
  });
  afterAll(() => cluster.stop());

  test('only says what it would do with --dry-run', async () => {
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
    expect(stdout).toContain(`mymaster: ${master.address} was lost`);
    await cluster.restart(master);
    await cluster.settled();
  });

  test('has a master that is gone replaced, on lines of JSON that nobody reads, until it is ended', async () => {
    const abort = new AbortController();
    const old = await cluster.master();
    let killed: Promise<void> | undefined;
    let asked: Promise<string[]> | undefined;
    const ask = async (port = ''): Promise<string[]> => {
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
        if (text.includes('"reason":"promotion"'))
          asked ??= ask(/"listening".*?"port":(\d+)/.exec(text)?.[1]);
      },
    });
    await killed;
    expect(exitCode).toBe(0);
    const [readiness, metrics] = (await asked) ?? [];
    expect(readiness).toBe('ok\n');
    expect(metrics).toContain('switchmaster_guard_orders_total{master_name="mymaster"} 1');
    expect(metrics).toContain('switchmaster_quorum{master_name="mymaster"} 2');
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const ordered = lines.find(({ action }) => action === 'order');
    expect(ordered).toMatchObject({ type: 'guard', name: 'mymaster', master: { port: old.port } });
    expect(lines).toContainEqual(expect.objectContaining({ type: 'switch', reason: 'promotion' }));
  });

  test('needs rights that the doctor checks when asked', async () => {
    const [sentinel] = cluster.sentinelHandles;
    const rights = ['+@all', '-sentinel', '+sentinel|master', '+sentinel|is-master-down-by-addr'];
    await sentinel?.command('ACL', 'SETUSER', 'app', 'on', '>secret', '&*', ...rights);
    const env = { SWITCHMASTER_SENTINEL_USERNAME: 'app', SWITCHMASTER_SENTINEL_PASSWORD: 'secret' };
    const flags = ['doctor', '--rule', 'tilt', '--name', 'mymaster', '--sentinel', `${sentinel?.address}`];
    const { stdout } = await cli([...flags, '--guard'], { env });
    expect(stdout).toContain('+sentinel|failover');
    expect((await cli(flags, { env })).exitCode).toBe(0);
  });

  test.each([
    [['--grace', '0'], 'Expected a number of milliseconds'],
    [['--silence', 'never'], 'Expected a number of milliseconds'],
    [['--status', 'here:there'], '--status'],
  ])('says what is wrong with %j', async (flags, message) => {
    const { exitCode, stderr } = await cli(['guard', ...flags, ...flagsOf(cluster)]);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(message);
  });
});
