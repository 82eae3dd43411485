import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { describe, expect, it } from 'vitest';
import { encodePause } from '../src/guard/pause.ts';
import { createResolver, type GuardOptions, type Resolver } from '../src/index.ts';
import { assertNoLeaks, Recorder, within } from './support.ts';

assertNoLeaks();

/** Only the guard starts a failover here, and the replicas keep their data for as long as a test takes. */
async function startServers(nodeConfig: Record<string, string> = {}): Promise<Cluster> {
  const cluster = await startCluster({
    downAfterMs: 30_000,
    nodeConfig: { 'min-replicas-to-write': '1', ...nodeConfig },
  });
  const master = await cluster.settled();
  await master.command('CONFIG', 'SET', 'repl-diskless-sync', 'yes');
  await master.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 60);
  await master.command('CONFIG', 'REWRITE');
  return cluster;
}

async function startGuard({ name, sentinels }: Cluster, guard: GuardOptions): Promise<Resolver> {
  const resolver = createResolver({ name, sentinels, guard, connectTimeoutMs: 5000, commandTimeoutMs: 5000 });
  await resolver.master(within(20_000));
  await eventually(() => expect(resolver.topology.sentinels.every(({ master }) => master)).toBe(true));
  return resolver;
}

async function writeDurably(master: ClusterNode, key: string, replicas: number): Promise<void> {
  using client = await master.client();
  await client.command('SET', key, 'value');
  expect(await client.command('WAIT', replicas, 5000)).toBe(replicas);
}

/** Overwrites a key until the guard has read the change counter twice. */
async function writeUntilPolled(master: ClusterNode): Promise<void> {
  await master.command('CONFIG', 'SET', 'slowlog-log-slower-than', 0, 'slowlog-max-len', 10_000);
  await eventually(async () => {
    await writeDurably(master, 'key', 2);
    const log = JSON.stringify(await master.command('SLOWLOG', 'GET', -1));
    expect(log.match(/"persistence"/g)?.length).toBeGreaterThanOrEqual(2);
  });
}

describe.runIf(isRedis7OrLater)('a master that restarts from an old snapshot', () => {
  async function crashAfterSnapshot(cluster: Cluster): Promise<ClusterNode> {
    const master = await cluster.master();
    await master.command('EVAL', 'for i = 1, 500 do redis.call("SET", i, string.rep(i, 5)) end', 0);
    await master.command('SAVE');
    await writeDurably(master, 'new', 2);
    await cluster.kill(master);
    return master;
  }

  it.each([
    ['at once', {}],
    ['slowly', { 'key-load-delay': '2000', 'loading-process-events-interval-bytes': '1024' }],
  ])('is replaced if it loads %s', async (_, nodeConfig) => {
    await using cluster = await startServers(nodeConfig);
    await using resolver = await startGuard(cluster, { graceMs: 60_000 });
    const { events } = new Recorder(resolver);
    const old = await crashAfterSnapshot(cluster);
    await cluster.restart(old);
    const master = await cluster.masterAfter(old);
    expect(await master.command('GET', 'new')).toBe('value');
    expect(events.error.map(({ message }) => message).join()).toContain('restarted with older data');
  });

  it.each([
    ['is replaced if it lacks an observed write', false],
    ['stays if it lacks only messages', true],
  ])('and accepts writes %s', async (_, isSaved) => {
    await using cluster = await startServers({ 'min-replicas-to-write': '0' });
    await using resolver = await startGuard(cluster, { graceMs: 60_000 });
    const { events } = new Recorder(resolver);
    const old = await cluster.master();
    await old.command('SET', 'key', 'old');
    await old.command('SAVE');
    await writeUntilPolled(old);
    if (isSaved) await old.command('SAVE');
    await old.command('PUBLISH', 'channel', 'message');
    await cluster.kill(old);
    await eventually(() => expect(events.guard.map(({ reason }) => reason)).toContain('grace'));
    await cluster.restart(old);
    await eventually(() => expect(events.guard.at(-1)?.action).toBe('end'));
    expect(events.guard.some(({ action }) => action === 'order')).toBe(!isSaved);
    const master = isSaved ? old : await cluster.masterAfter(old);
    expect(await master.command('GET', 'key')).toBe('value');
  });

  it('stays the master during a pause', async () => {
    await using cluster = await startServers();
    for (const sentinel of cluster.sentinelHandles)
      await sentinel.command(
        'SENTINEL',
        'SET',
        cluster.name,
        'down-after-milliseconds',
        encodePause(30_000, 10) ?? 0,
      );
    await using resolver = await startGuard(cluster, { graceMs: 60_000 });
    const { events } = new Recorder(resolver);
    const old = await crashAfterSnapshot(cluster);
    await eventually(() => expect(events.guard.at(-1)?.reason).toBe('paused'));
    await cluster.restart(old);
    await eventually(() => expect(events.guard.at(-1)?.action).toBe('end'));
    expect(events.guard.map(({ action }) => action)).not.toContain('elect');
  });
});

it('a master that restarts empty is replaced, although it accepts writes', async () => {
  await using cluster = await startServers({ 'min-replicas-to-write': '0' });
  await using resolver = await startGuard(cluster, { graceMs: 60_000 });
  const old = await cluster.master();
  await writeDurably(old, 'key', 2);
  await cluster.kill(old);
  await cluster.restart(old);
  const master = await cluster.masterAfter(old);
  expect(await master.command('GET', 'key')).toBe('value');
  await eventually(() => expect(resolver.topology.master).toMatchObject({ port: master.port }));
});
