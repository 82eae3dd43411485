import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import {
  type Cluster,
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { render } from '../src/commands/watch/render.ts';
import { createColors } from '../src/terminal/output.ts';
import { cli, type CliResult, flagsOf, setInfoPeriod } from './switchover-support.ts';

const bin = await bundleProgram('packages/cli/src/bin.ts');
const before = snapshotHandles();
afterAll(() => expectNoLeaks(before));

describe('watch', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    // No automatic failover: it would race with the commands that look at a dead or slow master.
    cluster = await startCluster({ downAfterMs: 60_000 });
    // Sentinel demotes an old master after four publish periods, eight seconds by default.
    await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500, 'PUBLISH-PERIOD', 500);
  });
  afterAll(() => cluster.stop());

  /** Makes the first sentinel publish `+set` until `check` passes, because `watch` may not have subscribed yet. */
  const publishUntil = (check: () => boolean): Promise<boolean> =>
    eventually(
      async () => {
        await cluster.sentinelCommand(0, 'SENTINEL', 'SET', cluster.name, 'parallel-syncs', 1);
        return check();
      },
      { intervalMs: 50 },
    );

  test('shows the topology once', async () => {
    const master = await cluster.master();
    const { exitCode, stdout } = await cli(['watch', '--once', ...flagsOf(cluster)]);
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(
      /^mymaster: Master \S+ accepts writes\.\n\nmymaster {2}following {2}config epoch 0/,
    );
    expect(stdout).toContain(`master    ${master.address.padEnd(22)} role verified`);
    expect(stdout.match(/^replica .* healthy /gm)).toHaveLength(2);
    expect(stdout.match(/^sentinel .* connected {2}epoch 0$/gm)).toHaveLength(3);
    // No colors without a terminal.
    expect(stdout).not.toContain('\u001B');
  });

  test('lists the other servers when the master is down', async () => {
    const master = await cluster.master();
    await cluster.kill(master);
    onTestFinished(async () => {
      await cluster.restart(master);
      await cluster.settled();
    });
    const { exitCode, stdout } = await cli(['watch', '--once', ...flagsOf(cluster)]);
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`mymaster: No writes are possible. Master ${master.address} is down`);
    expect(stdout).toMatch(/replica .*\n(.*\n)*.*sentinel /);
  });

  test('exits after --for', async () => {
    const { exitCode, stdout } = await cli(['watch', '--for', '2', ...flagsOf(cluster)]);
    expect(exitCode).toBe(0);
    // A sentinel's event about the previous test's restart can come first.
    expect(stdout).toMatch(/^[-\d]+T[:.\d]+Z topology /m);
  });

  test('exits when stdout is closed, as with | head -1', async () => {
    const child = spawn(process.execPath, [bin, 'watch', '--json', ...flagsOf(cluster)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => void child.kill());
    await once(child.stdout, 'data');
    child.stdout.destroy();
    // watch notices the closed pipe when it prints an event.
    await publishUntil(() => (child.exitCode ?? child.signalCode) !== null);
    expect([child.exitCode, child.signalCode]).toEqual([0, null]);
  });

  test('fails immediately if no sentinel knows the name', async () => {
    const [sentinel] = cluster.sentinels;
    const where = `${sentinel?.host}:${sentinel?.port}`;
    const { exitCode, stderr } = await cli(['watch', '--name', 'mistake', '--sentinel', where]);
    expect(exitCode).toBe(3);
    expect(stderr).toContain("'mistake'");
  });

  test('rejects an invalid --for', async () => {
    const { exitCode, stderr } = await cli(['watch', '--for', 'ever', ...flagsOf(cluster)]);
    expect(exitCode).toBe(2);
    expect(stderr).toContain('Expected a number of seconds');
  });

  test('times each phase of a failover, in JSON and text, until Ctrl-C', async () => {
    const old = await cluster.master();
    const abort = new AbortController();
    onTestFinished(() => abort.abort());
    const printed = { json: '', text: '' };
    const watch = (format: keyof typeof printed, ...flags: string[]): Promise<CliResult> =>
      cli(['watch', ...flags, ...flagsOf(cluster)], {
        signal: abort.signal,
        onOutput: (soFar) => (printed[format] = soFar),
      });
    const json = watch('json', '--json');
    const text = watch('text');
    await eventually(() => expect(printed.text).toMatch(/topology following, .* 3 of 3 sentinels connected/));
    await eventually(() => expect(printed.json).toMatch(/"phase":"following"(.*"state":"connected"){3}/));
    await publishUntil(() => printed.json.includes('+set') && printed.text.includes('+set'));
    await cluster.failover(cluster.name, { via: 0 });
    const master = await cluster.masterAfter(old);
    await eventually(() => expect(printed.json).toMatch(/"type":"failover".*"demoted":/), {
      timeoutMs: 40_000,
    });
    abort.abort();

    const lines = (await json).stdout.trim().split('\n');
    const objects = lines.map((line) => JSON.parse(line) as Record<string, unknown>);
    const failovers = objects.filter(({ type }) => type === 'failover');
    expect(failovers.at(-1)).toMatchObject({ from: old.address, to: master.address, state: 'done' });
    const phases = failovers.at(-1)?.['phasesMs'];
    const known = ['elected', 'selected', 'hold', 'promoted', 'moved', 'announced', 'demoted'];
    expect(Object.keys(phases as object)).toEqual(known);
    const types = objects.map(({ type }) => type);
    expect(types).toEqual(
      expect.arrayContaining(['demoted', 'event', 'failover', 'hold', 'loss', 'switch', 'topology']),
    );

    const result = await text;
    expect(result.exitCode).toBe(130);
    // Times count from the first event that was read. After a stall that can be the hold, which has another connection.
    expect(result.stdout).toMatch(
      /failover \S+ → \S+ \(done\): elected \+(0|\d+, .*hold \+0), .*announced \+\d+ ms/,
    );
    expect((await json).exitCode).toBe(130);
  });

  test('withdraws its status line when no sentinel is reachable', async () => {
    const abort = new AbortController();
    let killed: Promise<unknown> | undefined;
    const { stdout } = await cli(['watch', '--json', ...flagsOf(cluster)], {
      signal: abort.signal,
      onOutput: (text) => {
        if (text.includes('"type":"headline"'))
          killed ??= Promise.all(cluster.sentinelHandles.map((one) => cluster.kill(one)));
        if (text.includes('No sentinel reports a master')) abort.abort();
      },
    });
    await killed;
    expect(stdout).toMatch(/It is unknown whether writes work.*"writable":null/);
  });
});

test('with several masters, the text has an event only under its own master', async () => {
  await using cluster = await startCluster({ names: ['a', 'b'], replicas: 0, sentinels: 1 });
  const abort = new AbortController();
  onTestFinished(() => abort.abort());
  let printed = '';
  const watching = cli(['watch', '--sentinel', cluster.sentinelHandles[0]?.address ?? ''], {
    signal: abort.signal,
    onOutput: (soFar) => (printed = soFar),
  });
  // The first round waits for both subscriptions.
  for (const value of [2, 3])
    for (const name of ['a', 'b'])
      await eventually(async () => {
        await cluster.sentinelCommand(0, 'SENTINEL', 'SET', name, 'parallel-syncs', value);
        expect(printed).toMatch(new RegExp(` ${name}: .* master ${name} .* parallel-syncs ${value}`));
      });
  abort.abort();
  const lines = (await watching).stdout.split('\n').filter((line) => line.includes('+set'));
  for (const line of lines) expect(line).toMatch(/ (\w): \S+ \+set master \1 /);
});

describe('the live view', () => {
  const master = { host: '10.0.0.1', port: 6379 };
  const topology = {
    ...({ name: 'mymaster', phase: 'following', master, verified: true, candidate: undefined } as const),
    replicas: [
      {
        host: '10.0.0.2',
        port: 6379,
        healthy: false,
        masterLinkDownMs: 4000,
        offset: 1,
        lagBytes: 9,
        priority: 100,
      },
    ],
    sentinels: [
      { host: 's1', port: 26_379, state: 'connected', origin: 'configured', master, configEpoch: 7 } as const,
      {
        host: 's2',
        port: 26_379,
        state: 'lost',
        origin: 'learnt',
        master: undefined,
        configEpoch: undefined,
      } as const,
    ],
    ...{ configEpoch: 7, minority: false },
  };
  const event = { type: 'event', at: 0, sentinel: { host: 's1', port: 26_379 }, channel: '+reboot' } as const;
  const recent = Array.from({ length: 30 }, (_, i) => ({
    ...event,
    payload: `number ${i} ${'x'.repeat(200)}`,
  }));
  const state = { topology, failover: undefined, recent };

  test.each([
    [80, 24],
    [40, 12],
    [20, 5],
    [10, 1],
  ])('fits into %d columns and %d rows, with or without colors', (width, height) => {
    const plain = render(state, 0, { width, height, colors: createColors(false) }).split('\n');
    expect(plain.length).toBeLessThanOrEqual(height);
    expect(Math.max(...plain.map(({ length }) => length))).toBeLessThanOrEqual(width);
    const colored = render(state, 0, { width, height, colors: createColors(true) });
    expect(stripVTControlCharacters(colored).split('\n')).toEqual(plain);
  });

  test('shows unhealthy servers and the latest events', () => {
    const text = render(state, 0, { width: 100, height: 20, colors: createColors(false) });
    expect(text).toContain('replica   10.0.0.2:6379          unhealthy  priority 100  link down for 4 s');
    expect(text).toContain('sentinel  s2:26379               lost');
    expect(text).toContain('number 29');
    expect(text).not.toContain('number 3 ');
  });
});
