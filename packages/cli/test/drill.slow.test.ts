import {
  type Cluster,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { loadOptional } from '../src/commands/drill/clients/load.ts';
import { DrillKeys } from '../src/commands/drill/keys.ts';
import { cli, flagsOf, setInfoPeriod } from './switchover-support.ts';

const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

describe('a drill', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster();
    // Sentinel demotes an old master after four publish periods, eight seconds by default.
    await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500, 'PUBLISH-PERIOD', 500);
    const master = await cluster.master();
    await master.command('SET', 'theirs', 'value');
  });
  afterAll(() => cluster.stop());

  const drill = (...flags: readonly string[]): ReturnType<typeof cli> =>
    cli(['drill', '--fault', 'failover', '--yes', '--json', ...flagsOf(cluster), ...flags]);

  /** Only the key that existed before the drill is left. */
  async function expectClean(): Promise<void> {
    const master = await cluster.master();
    expect(await master.command('KEYS', '*')).toEqual(['theirs']);
  }

  test('requires --yes without a terminal, before it connects', async () => {
    const { exitCode, stderr } = await cli([
      'drill',
      '--fault',
      'pause',
      '--name',
      'm',
      '--sentinel',
      '127.0.0.1:1',
    ]);
    expect(exitCode).toBe(2);
    expect(stderr).toContain('Pass --yes');
  });

  test.each([
    [['--fault', 'fire'], 'Allowed choices are failover, kill-connection, pause'],
    [['--client', 'jedis'], 'Allowed choices are core, ioredis, node-redis'],
    [['--client-options', '[1]'], 'expected a JSON object'],
    [['--rate', '0'], 'Expected a whole number from 1 to 5000'],
    [['--prefix', 'a*'], 'Expected letters, digits'],
    [['--pause-ms', '60000'], 'Expected a whole number from 1 to 10000'],
  ])('rejects %s', async (flags, message) => {
    const { exitCode, stderr } = await drill(...flags);
    expect(exitCode).toBe(2);
    expect(stderr).toContain(message);
  });

  test('kills only its own connections, with every client, and cleans up', async () => {
    const master = await cluster.master();
    using theirs = await master.client();
    const clients = ['core', 'ioredis', 'node-redis', 'switchmaster-ioredis', 'switchmaster-node-redis'];
    const runs = clients.map((client) => drill('--fault', 'kill-connection', '--client', client));
    for (const [i, { exitCode, stdout, stderr }] of (await Promise.all(runs)).entries()) {
      expect(JSON.parse(stdout)).toMatchObject({
        ...{ fault: 'kill-connection', client: clients[i], lost: 0, hung: 0 },
      });
      expect(exitCode).toBe(0);
      expect(stderr).toMatch(/deleted all keys with the prefix switchmaster:drill:[0-9a-f]{12}: \(\d+\)/);
    }
    expect(await theirs.command('PING')).toBe('PONG');
    await expectClean();
  });

  test('refuses a pause that would cause a failover', async () => {
    const { exitCode, stderr } = await drill('--fault', 'pause', '--pause-ms', '1000');
    expect(exitCode).toBe(2);
    expect(stderr).toContain('--pause-ms: expected less than down-after-milliseconds (1000)');
  });

  test('measures how long writes waited in a pause', async () => {
    const { exitCode, stdout } = await drill('--fault', 'pause', '--prefix', 'ours:');
    expect(exitCode).toBe(0);
    const report = JSON.parse(stdout) as { readonly longestGapMs: number };
    expect(report).toMatchObject({ fault: 'pause', client: 'core', lost: 0, failed: 0, hung: 0 });
    // Half of down-after-milliseconds.
    expect(report.longestGapMs).toBeGreaterThanOrEqual(450);
    await expectClean();
  });

  test('cleans up after Ctrl-C', async () => {
    const abort = new AbortController();
    const running = cli(['drill', '--fault', 'failover', '--yes', ...flagsOf(cluster)], {
      signal: abort.signal,
    });
    const master = await cluster.master();
    await eventually(async () => expect(await master.command('DBSIZE')).toBeGreaterThan(20));
    abort.abort();
    const { exitCode, stdout, stderr } = await running;
    expect(exitCode).toBe(130);
    expect(stdout).toBe('');
    expect(stderr).toContain('deleted all keys');
    await expectClean();
  });

  test('reports no loss in a failover with core, and lost writes and exit code 1 with ioredis', async () => {
    const ours = await drill('--rate', '500');
    expect(JSON.parse(ours.stdout)).toMatchObject({
      fault: 'failover',
      client: 'core',
      lost: 0,
      failed: 0,
      hung: 0,
      leftBehindBytes: 0,
    });
    expect(ours.exitCode).toBe(0);

    const theirs = await cli([
      'drill',
      '--fault',
      'failover',
      '--yes',
      '--client',
      'ioredis',
      ...flagsOf(cluster),
    ]);
    expect(theirs.stdout).toMatch(/lost +[\d,]*[1-9][\d,]* {2}acknowledged to the drill, but missing/);
    expect(theirs.stdout).toContain('Other clients may have lost writes');
    expect(theirs.exitCode).toBe(1);
    await expectClean();
  });
});

test('a key outside the prefix is not written', () => {
  const keys = new DrillKeys('ours:1:');
  keys.track('ours:1:7');
  expect(() => keys.track('ours:7')).toThrow('ours:7 does not start with ours:1:');
  expect(keys.count).toBe(1);
});

test('a missing client package is reported with the command that installs it', async () => {
  const missing = (): Promise<never> =>
    Promise.reject(Object.assign(new Error('Cannot find package'), { code: 'ERR_MODULE_NOT_FOUND' }));
  await expect(loadOptional('no-such-redis', missing, '/somewhere')).rejects.toThrow(
    '--client: no-such-redis is not installed; run "npm install no-such-redis" in /somewhere',
  );
  await expect(loadOptional('no-such-redis', () => Promise.resolve('own'), '/somewhere')).resolves.toBe(
    'own',
  );
});
