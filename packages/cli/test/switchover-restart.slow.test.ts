import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { describe, expect, test } from 'vitest';
import { runPrintedCommands } from './advice/printed-commands.ts';
import { assertNoLeaks } from './doctor-support.ts';
import { cli, flagsOf, pollOften } from './switchover-support.ts';

assertNoLeaks();

async function start(downAfterMs = 5000): Promise<Cluster> {
  const cluster = await startCluster({ downAfterMs, failoverTimeoutMs: 10_000 });
  await pollOften(cluster);
  await (await cluster.settled()).command('SET', 'key', 'value');
  return cluster;
}

/** Runs a switchover in which `fault` hits the new master after `step`. */
async function switchOver(
  cluster: Cluster,
  step: string,
  fault: (promoted: ClusterNode) => Promise<void>,
): ReturnType<typeof cli> {
  let injected: Promise<void> | undefined;
  const onOutput = (text: string): void => {
    const promoted = cluster.nodes.find(({ address }) => text.includes(`${address} is now a master`));
    if (promoted && text.includes(`✓ ${step}`)) injected ??= fault(promoted);
  };
  const result = await cli(['switchover', '--yes', ...flagsOf(cluster)], { onOutput });
  await injected;
  return result;
}

/** Returns the output of a switchover that must fail. */
async function failAfter(...args: Parameters<typeof switchOver>): Promise<string> {
  const { exitCode, stdout } = await switchOver(...args);
  expect(stdout).not.toMatch(/Switched|No acknowledged write was lost|may still be a master/);
  expect(exitCode).toBe(1);
  return stdout;
}

test.concurrent('a switchover waits for a busy new master, and restores the priorities meanwhile', async () => {
  await using cluster = await start(30_000);
  const { exitCode, stdout } = await switchOver(cluster, 'announce', async (promoted) => {
    await cluster.freeze(promoted);
    for (const node of cluster.nodes.filter((one) => one !== promoted))
      await eventually(async () =>
        expect(await node.command('CONFIG', 'GET', 'replica-priority')).toContain('100'),
      );
    await cluster.thaw(promoted);
  });
  expect(stdout).toContain('100 → 1000100');
  expect(stdout).toContain('No acknowledged write was lost');
  expect(exitCode).toBe(0);
});

test.concurrent('a switchover fails, and warns in its last line, if the old master accepts a write after the promotion', async () => {
  await using cluster = await start(30_000);
  const old = await cluster.master();
  const output = await failAfter(cluster, 'promote', async (promoted) => {
    // The demotion waits for the new master.
    await cluster.freeze(promoted);
    await old.command('CLIENT', 'UNPAUSE');
    await old.command('SET', 'key', 'lost');
    await cluster.thaw(promoted);
  });
  expect(output.trimEnd().split('\n').at(-1)).toContain('writes that it has acknowledged may be lost');
  expect(output).not.toContain('Writes were paused');
});

describe.concurrent('a switchover fails if the new master', () => {
  test('restarts before the demotion, and its advice keeps the data', async () => {
    await using cluster = await start();
    const output = await failAfter(cluster, 'announce', (node) => cluster.restart(node));
    expect(output).toMatch(/✗ demote[^]*has restarted, and may/);
    expect(output).toMatch(/discard every write since the promotion, so use them only if \S+ has lost data/);
    expect(output).toMatch(/without an append-only file .* lower DBSIZE/);
    const [first = '', later = ''] = output.slice(output.indexOf('Unfinished:')).split('When its INFO');
    await runPrintedCommands(cluster, first);
    const promoted = cluster.nodes.find(({ address }) => later.includes(address));
    await eventually(async () => expect(await promoted?.command('INFO')).toContain('master_link_status:up'));
    await runPrintedCommands(cluster, later);
    // If the other replica followed the new master before the restart, it is ahead until it reconnects, and repair refuses.
    for (const node of cluster.nodes)
      await eventually(async () =>
        expect(await node.command('INFO')).not.toContain('master_link_status:down'),
      );
    const { stdout } = await cli(['repair', '--yes', ...flagsOf(cluster)]);
    expect(stdout).toContain('Repaired');
    await cluster.settled();
    for (const node of cluster.nodes) expect(await node.command('GET', 'key')).toBe('value');
  });

  test('is down at the demotion, and disconnects the clients of the old one', async () => {
    await using cluster = await start();
    using client = await (await cluster.master()).client();
    const output = await failAfter(cluster, 'announce', (node) => cluster.kill(node));
    expect(output).toMatch(/✗ demote.*timed out/);
    expect(output).toMatch(/Unfinished: The new master \S+ is down/);
    // The wait has used five of the 20 seconds, and the verification ten more.
    expect(Number(/in about (\d+) s/.exec(output)?.[1])).toBeLessThanOrEqual(15);
    expect(Number(/Unfinished:.*in about (\d+) s/.exec(output)?.[1])).toBeLessThanOrEqual(5);
    await expect(client.command('PING')).rejects.toThrow(/closed/);
  });

  test('is replaced while it is busy', async () => {
    await using cluster = await start(30_000);
    const old = await cluster.master();
    const output = await failAfter(cluster, 'announce', async (promoted) => {
      await cluster.freeze(promoted);
      // The hello message of a leader that has promoted the third node, because the time of a real election varies.
      const { host, port } = cluster.nodes.find((node) => node !== old && node !== promoted) as ClusterNode;
      const [leader] = cluster.sentinels;
      const id = (await cluster.sentinelCommand(0, 'SENTINEL', 'MYID')) as string;
      const hello = [leader?.host, leader?.port, id, 99, cluster.name, host, port, 99].join();
      await cluster.sentinelCommand(2, 'PUBLISH', '__sentinel__:hello', hello);
      await cluster.thaw(promoted);
    });
    expect(output).toMatch(/✗ verify.*in another failover/);
  });

  test('restarts after the demotion', async () => {
    await using cluster = await start();
    const output = await failAfter(cluster, 'demote', (node) => cluster.restart(node));
    expect(output).toMatch(/✗ verify.*has restarted/);
    expect(output).not.toContain('is down or unreachable');
  });
});
