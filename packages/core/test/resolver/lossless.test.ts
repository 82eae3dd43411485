import { eventually, startCluster, startProxy, until, type ClusterNode } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { confirmWrite, createResolver, type LossEvent, type SwitchEvent } from '../../src/index.ts';
import { keepsCheckedWrites } from '../../src/topology/loss/lossless.ts';
import { at } from '../support/index.ts';

it.each([
  ['has', true],
  ['lacks', false],
])('a planned failover to a replica that %s the last write', async (_, isReplicated) => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  // The hold is long, so that a busy machine has time to poll the master.
  await using resolver = createResolver({
    name: cluster.name,
    sentinels: cluster.sentinels,
    hold: { leadMs: 100 },
  });
  await resolver.master();
  const seen: { move?: SwitchEvent; loss?: LossEvent } = {};
  resolver.on('switch', (event) => event.from && (seen.move = event));
  resolver.on('loss', (event) => (seen.loss = event));

  using writer = await old.client();
  // A paused replica does not process the replication stream.
  if (!isReplicated) await cluster.nodes[1]?.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  await writer.command('SET', 'key', 'value');
  expect(await confirmWrite(resolver, old)).toBe(true);
  if (isReplicated) await writer.command('WAIT', 1, 0);
  await cluster.failover();

  const { bytes } = await until(() => seen.loss, { timeoutMs: 30_000 });
  const master = await cluster.masterAfter(old);
  expect(await master.command('EXISTS', 'key')).toBe(Number(isReplicated));
  expect(seen.move && keepsCheckedWrites(seen.move)).toBe(isReplicated);
  expect(seen.move?.lossless).toBeOneOf([false, isReplicated]);
  expect(isReplicated || Number(bytes) > 0).toBe(true);
});

it('confirmWrite() does not confirm a write after the first event that the promoted replica lacks', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  await resolver.master();
  using writer = await old.client();
  await cluster.nodes[1]?.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  const confirmed = new Promise<boolean>((resolve) => {
    const write = async (): Promise<boolean> => {
      await writer.command('SET', 'key', 'value');
      return await confirmWrite(resolver, old);
    };
    const ignore = (): void => {};
    const prepare = (): void => {
      unfollow();
      resolve(write());
    };
    const unfollow = resolver.follow({ hold: ignore, move: ignore, release: ignore, prepare });
  });

  await cluster.failover();

  expect(await confirmed).toBe(false);
  expect(await (await cluster.masterAfter(old)).command('EXISTS', 'key')).toBe(0);
});

it('a snapshot and hello messages on the old master are no loss', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  await using resolver = createResolver({
    name: cluster.name,
    sentinels: cluster.sentinels,
    roleIntervalMs: 50,
  });
  const losses: (number | undefined)[] = [];
  let polls = 0;
  resolver.on('loss', ({ bytes }) => losses.push(bytes));
  resolver.on('stale-master', () => (polls += 1));
  await old.command('SET', 'key', 'value');
  await resolver.master();
  await cluster.failover();
  await until(() => losses.length > 0, { timeoutMs: 30_000 });

  using client = await old.client();
  const runAndAwaitPoll = async (...commands: string[][]): Promise<void> => {
    await Promise.all(commands.map((command) => client.command(...command)));
    const before = polls;
    await until(() => polls >= before + 2);
  };
  await runAndAwaitPoll(['PUBLISH', 'hello', 'message'], ['SAVE']);
  expect(losses).toHaveLength(1);
  // Before Redis 7.0, INFO has no `rdb_saves`, so only their time in seconds distinguishes two snapshots.
  if (!((await old.command('INFO', 'persistence')) as string).includes('rdb_saves:')) {
    const savedAt = Number(await old.command('LASTSAVE'));
    await until(() => Date.now() / 1000 > savedAt + 1.1);
  }
  await runAndAwaitPoll(['SET', 'key', 'lost'], ['SAVE']);
  expect(losses).toEqual([losses[0], expect.toSatisfy((bytes: number) => bytes > Number(losses[0]))]);
});

async function countRoleQueries(node: ClusterNode): Promise<number> {
  const stats = (await node.command('INFO', 'commandstats')) as string;
  return Number(/^cmdstat_role:calls=(\d+)/m.exec(stats)?.[1]);
}

it('a handover with FAILOVER is reported as lossless if the old master replies before the new one', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  // Both nodes are polled at once, and a move does not wait for the proof. So the new master has to reply last.
  await using gate = await startProxy({ to: at(await cluster.replicas(), 0), mode: 'blackhole' });
  await using resolver = createResolver({
    name: cluster.name,
    sentinels: cluster.sentinels,
    mapAddress: (address) => (address.port === gate.to.port ? { host: gate.host, port: gate.port } : address),
  });
  await resolver.master();
  const seen: { isHeld?: true; move?: SwitchEvent; loss?: LossEvent } = {};
  resolver.on('hold', () => (seen.isHeld = true));
  resolver.on('switch', (event) => event.from && (seen.move = event));
  resolver.on('loss', (event) => (seen.loss = event));
  await old.command('SET', 'key', 'value');
  await old.command('FAILOVER');

  await until(() => seen.isHeld, { timeoutMs: 30_000 });
  // A poll starts only when the one before it has been read.
  const polls = await countRoleQueries(old);
  await until(async () => (await countRoleQueries(old)) >= polls + 2);
  await gate.setMode('pass');

  await eventually(() => expect(seen.loss).toMatchObject({ bytes: 0, final: true }), { timeoutMs: 30_000 });
  expect(seen.move).toMatchObject({ reason: 'demotion', lossless: true });
});
