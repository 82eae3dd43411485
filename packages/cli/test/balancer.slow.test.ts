import { createResolver, formatAddress, type NodeAddress } from '@switchmaster/core';
import { parseAddress, sameAddress } from '@switchmaster/core/internal';
import { createServers } from '@switchmaster/core/internal/cli';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { GuardLog } from '../src/commands/guard/log.ts';
import { SettingsPoller } from '../src/commands/guard/poller.ts';
import { createOutput } from '../src/terminal/output.ts';
import { type Balancer, startBalancer } from './balancer.ts';
import { assertNoLeaks, longTimeoutFlag, longTimeouts, optionsFor } from './doctor-support.ts';
import { aContext } from './program.ts';
import { cli, flagsOf, sentinelField, setInfoPeriod } from './switchover-support.ts';

assertNoLeaks();

const downAfterMs = 10_000;
const pausedMs = 1_801_000;

let cluster: Cluster;
let balancer: Balancer;

beforeEach(async () => {
  cluster = await startCluster({ replicas: 1, downAfterMs, nodeConfig: { appendonly: 'yes' } });
  await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500, 'PUBLISH-PERIOD', 500);
  balancer = await startBalancer(cluster.sentinels);
  // Discovery begins with `PING`, and finds the first sentinel. Only a check of the ID can reach that one again.
  let checks = 0;
  balancer.routeBy((request) => {
    // A resolver begins with `HELLO`. The drill's client must reach the leader, or it can lose writes.
    if (/PING|HELLO/.test(request)) return 0;
    return request.includes('MYID') ? checks++ % 3 : 2;
  });
});
afterEach(async () => {
  await balancer[Symbol.asyncDispose]();
  await cluster.stop();
});

const first = (): NodeAddress => cluster.sentinels[0] as NodeAddress;

async function succeed(...argv: string[]): Promise<void> {
  const { exitCode, stdout, stderr } = await cli([...argv, longTimeoutFlag]);
  expect(exitCode, `${stdout}${stderr}`).toBe(0);
}

const pauseDirectly = (): Promise<void> => succeed('pause', ...flagsOf(cluster));

describe.each([
  ['reachable', false],
  ['unreachable', true],
])('behind a load balancer, with the announced address of the first sentinel %s', (_, isHidden) => {
  function flags(): string[] {
    const mapping = isHidden ? ['--map-address', `${formatAddress(first())}=${closedAddress}`] : [];
    return ['--sentinel', formatAddress(balancer), '--name', cluster.name, ...mapping];
  }
  const run = (...argv: string[]): Promise<void> => succeed(...argv, ...flags());

  async function pauseAndInterrupt(): Promise<void> {
    const interrupt = new AbortController();
    const onOutput = (): void => interrupt.abort();
    const { stdout } = await cli(['pause', '--wait', longTimeoutFlag, ...flags()], {
      signal: interrupt.signal,
      onOutput,
    });
    expect(stdout).toContain('Resumed');
  }

  async function guardUntilExpiry(): Promise<void> {
    const mapAddress = (at: NodeAddress): NodeAddress =>
      isHidden && sameAddress(at, first()) ? parseAddress(closedAddress, 1) : at;
    const options = optionsFor(
      { name: cluster.name, sentinels: [balancer] },
      { ...longTimeouts, mapAddress },
    );
    await using resolver = createResolver(options);
    await resolver.master();
    const log = new GuardLog(resolver, createOutput(aContext().context, {}));
    using poller = new SettingsPoller(createServers(options), resolver, log, false);
    for (const now of [0, pausedMs]) await poller.poll(now);
  }

  /** The sentinels do not list the new master, so `repair` must reconfigure each of them. */
  async function promoteByHand(): Promise<void> {
    const [master, replica] = cluster.nodes as [ClusterNode, ClusterNode];
    await replica.command('CONFIG', 'SET', 'replica-announced', 'no');
    for (const one of cluster.sentinelHandles)
      await eventually(async () =>
        expect(await one.command('SENTINEL', 'REPLICAS', cluster.name)).toEqual([]),
      );
    await replica.command('REPLICAOF', 'NO', 'ONE');
    await master.command('REPLICAOF', replica.host, replica.port);
  }

  /** Only the first sentinel may lead, so the command fails if its request reaches another. */
  async function denyFailoverOnOthers(): Promise<void> {
    const queries = [
      'myid',
      'master',
      'replicas',
      'sentinels',
      'ckquorum',
      'set',
      'get-master-addr-by-name',
      'is-master-down-by-addr',
    ];
    for (const one of cluster.sentinelHandles.slice(1))
      await one.command(
        'ACL',
        'SETUSER',
        'default',
        '-sentinel',
        ...queries.map((name) => `+sentinel|${name}`),
      );
  }

  test.each([
    { command: 'pause', act: () => run('pause'), expectedMs: pausedMs },
    { command: 'pause --wait', prepare: pauseDirectly, act: pauseAndInterrupt },
    { command: 'resume', prepare: pauseDirectly, act: () => run('resume') },
    { command: 'guard', prepare: pauseDirectly, act: guardUntilExpiry },
    { command: 'repair', prepare: pauseDirectly, act: () => run('repair', '--yes') },
    { command: 'repair in an outage', prepare: promoteByHand, act: () => run('repair', '--yes'), master: 1 },
    {
      command: 'switchover',
      prepare: denyFailoverOnOthers,
      act: () => run('switchover', '--yes'),
      master: 1,
    },
    {
      command: 'drill',
      prepare: denyFailoverOnOthers,
      act: () => run('drill', '--fault', 'failover', '--yes', '--rate', '20'),
      master: 1,
    },
  ])(
    '$command leaves every sentinel right',
    async ({ prepare, act, expectedMs = downAfterMs, master = 0 }) => {
      const parallelSyncs = await sentinelField(cluster, 'parallel-syncs');
      await prepare?.();
      await act();
      expect(await sentinelField(cluster, 'down-after-milliseconds')).toEqual(Array(3).fill(expectedMs));
      expect(await sentinelField(cluster, 'parallel-syncs')).toEqual(parallelSyncs);
      await eventually(async () =>
        expect(await sentinelField(cluster, 'port')).toEqual(Array(3).fill(cluster.nodes[master]?.port)),
      );
    },
  );
});

test.each([
  ['its host name', (): string => `localhost:${first().port}`],
  ['a forwarded port', (): string => closedAddress],
])('a stopped sentinel that is listed by %s counts once', async (_, stopped) => {
  await cluster.stopSentinel(0);
  const list = [stopped(), ...cluster.sentinels.slice(1).map(({ port }) => `localhost:${port}`)];
  for (const command of [['switchover', '--dry-run'], ['pause'], ['resume']])
    expect(
      await cli([...command, '--sentinel', list.join(), '--name', cluster.name, longTimeoutFlag]),
    ).toMatchObject({ exitCode: 0 });
});
