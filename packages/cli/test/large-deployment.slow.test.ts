import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { NodeAddress } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { loopback, requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { type Cluster, connectRedis, eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { assertNoLeaks, longTimeoutFlag } from './doctor-support.ts';
import { cli, flagsOf, Load, sentinelField, setInfoPeriod } from './switchover-support.ts';

assertNoLeaks();

const connections = 5000;
const deadReplicas = 30;
const downAfterMs = 10_000;
const neededFiles = 2 * connections + 1000;
const waiting = { timeoutMs: 60_000 };

function maxOpenFiles(): number {
  const report = process.report.getReport() as { userLimits?: { open_files?: { soft: number | string } } };
  const limit = report.userLimits?.open_files?.soft;
  return typeof limit === 'number' ? limit : Infinity;
}

/** Connections that each send one command, and then stay idle. */
async function open(
  { host, port }: NodeAddress,
  count: number,
  command: (index: number) => string = () => 'PING',
): Promise<Disposable & { readonly sockets: readonly Socket[] }> {
  const sockets: Socket[] = [];
  while (sockets.length < count) {
    const batch = Array.from({ length: Math.min(100, count - sockets.length) }, () => connect(port, host));
    for (const socket of batch) socket.on('error', () => {}).write(`${command(sockets.push(socket))}\r\n`);
    await Promise.all(batch.map((socket) => once(socket, 'data')));
  }
  return { sockets, [Symbol.dispose]: () => sockets.forEach((socket) => socket.destroy()) };
}

/** Each connection announces itself as a replica, at an address on which nothing listens. */
async function addDeadReplicas(cluster: Cluster): Promise<void> {
  const announce = (index: number): string =>
    `REPLCONF ip-address ${loopback.replace(/\d+$/, String(100 + index))} listening-port ${closedPort}`;
  using replicas = await open(await cluster.master(), deadReplicas, announce);
  for (const socket of replicas.sockets) socket.write('PSYNC ? -1\r\n');
  const isListed = (count: number): boolean => count === deadReplicas + 2;
  await eventually(async () => (await sentinelField(cluster, 'num-slaves')).every(isListed), waiting);
}

/** A failover resets what the sentinels know about the replicas. */
async function awaitMarkedDown({ name, sentinelHandles }: Cluster): Promise<void> {
  for (const sentinel of sentinelHandles) {
    const flags = async (): Promise<string> =>
      JSON.stringify(await sentinel.command('SENTINEL', 'REPLICAS', name));
    await eventually(async () => (await flags()).match(/s_down/g)?.length === deadReplicas, waiting);
  }
}

/** Runs a command that does not end by itself, until it has printed `text` and `use` has finished. */
async function runUntil(
  argv: readonly string[],
  text: string,
  use: (stdout: string) => Promise<void> = async () => {},
): Promise<void> {
  const stop = new AbortController();
  let used: Promise<void> | undefined;
  const onOutput = (stdout: string): void => {
    if (stdout.includes(text)) used ??= use(stdout).finally(() => stop.abort());
  };
  expect((await cli(argv, { signal: stop.signal, onOutput })).stdout).toContain(text);
  await used;
}

async function writeThroughProxy(stdout: string): Promise<void> {
  const { address } = JSON.parse(stdout.split('\n')[0] ?? '') as { address: NodeAddress };
  using client = await connectRedis(address);
  expect(await client.command('SET', 'key', 'value')).toBe('OK');
}

test(
  'every command works beside 5,000 connections and 30 dead replicas',
  { timeout: 400_000 },
  async (context) => {
    requireLoopbacks(context);
    context.skip(maxOpenFiles() < neededFiles, `needs ${neededFiles} open files (ulimit -n)`);
    await using cluster = await startCluster({
      downAfterMs,
      failoverTimeoutMs: 60_000,
      sentinelConfig: { 'sentinel parallel-syncs mymaster': '50' },
    });
    await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 1000, 'PUBLISH-PERIOD', 500);
    const flags = [longTimeoutFlag, ...flagsOf(cluster)];
    const succeed = async (...argv: readonly string[]): Promise<string> => {
      const { exitCode, stdout, stderr } = await cli([...argv, ...flags]);
      expect(exitCode, `${argv.join(' ')}: ${stdout}${stderr}`).toBe(0);
      return stdout;
    };
    await addDeadReplicas(cluster);
    await awaitMarkedDown(cluster);
    const first = await cluster.master();
    using atSentinel = await open(cluster.sentinels[0] ?? first, connections);
    {
      using _ = await open(first, connections);
      const { headline, findings } = JSON.parse(
        await succeed('doctor', '--json', '--fail-on', 'problem'),
      ) as {
        headline: string;
        findings: { rule: string }[];
      };
      expect(headline).toBe(`Master ${first.address} accepts writes.`);
      expect(findings.filter(({ rule }) => rule === 'node-down')).toHaveLength(deadReplicas);
      expect(findings.filter(({ rule }) => rule === 'own-rights')).toEqual([]);
      expect(await succeed('watch', '--once')).toContain('accepts writes');
      await succeed('pause');
      await succeed('resume');
      expect(await sentinelField(cluster, 'down-after-milliseconds')).toEqual(Array(3).fill(downAfterMs));
      await awaitMarkedDown(cluster);
      await succeed('repair', '--yes');
      await runUntil(['guard', ...flags], `the master is ${first.address}`);
      await runUntil(['proxy', '--listen', '0', '--json', ...flags], 'listening', writeThroughProxy);
      await succeed('drill', '--yes', '--fault', 'kill-connection');

      using load = await Load.start(cluster, 'ioredis', { perSecond: 100 });
      await succeed('switchover', '--yes');
      await load.writer.more(50, waiting);
      expect(await load.finish(await cluster.masterAfter(first))).toMatchObject({ lost: 0 });
    }

    await awaitMarkedDown(cluster);
    using _ = await open(await cluster.master(), connections);
    expect(JSON.parse(await succeed('drill', '--fault', 'failover', '--yes', '--json'))).toMatchObject({
      fault: 'failover',
      lost: 0,
    });
    expect(atSentinel.sockets.filter(({ destroyed }) => destroyed)).toEqual([]);
  },
);
