import { once } from 'node:events';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { eventually, startCluster, retryOnStall } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { addressOf, createResolver, createSentinelSet, formatAddress } from '../../src/index.ts';
import {
  addressOnly,
  sendCommand,
  at,
  fastTimeouts,
  assertNoLeaks,
  fastResolver,
  Recorder,
  resolverOf,
  within,
  write,
} from '../support/index.ts';

assertNoLeaks();

/*
 * Real servers, with default options unless a test overrides them. Sentinels mark a master as down after 500 ms, to
 * save time.
 */
const downAfterMs = 500;
/** After a split vote, sentinels retry after twice this time. */
const failoverTimeoutMs = 2000;

describe('a failover is followed', () => {
  it('while the first configured sentinel is down', async () => {
    await using cluster = await startCluster({ downAfterMs, failoverTimeoutMs });
    await using resolver = resolverOf(cluster);
    const old = await cluster.master();
    expect(await write(resolver, 'before')).toBe(old.address);
    await Promise.all([cluster.kill(old), cluster.stopSentinel(0)]);
    const master = await cluster.masterAfter(old);
    expect(await write(resolver, 'after')).toBe(master.address);
  });

  it('while a sentinel hangs', async () => {
    await using cluster = await startCluster({ downAfterMs, failoverTimeoutMs });
    await using resolver = resolverOf(cluster);
    const old = await cluster.master();
    await cluster.freeze(at(cluster.sentinels, 1));
    expect(await write(resolver, 'before')).toBe(old.address);
    await cluster.kill(old);
    const master = await cluster.masterAfter(old);
    expect(await write(resolver, 'after')).toBe(master.address);
  });

  it('after all sentinels were replaced, one by one, by new ones on new ports', () =>
    retryOnStall(async () => {
      await using cluster = await startCluster();
      await using resolver = resolverOf(cluster);
      const { calls } = new Recorder(resolver);
      const old = await cluster.master();
      await resolver.master(within(20_000));
      const connected = (): string[] =>
        resolver.topology.sentinels.filter(({ state }) => state === 'connected').map(formatAddress);
      for (const replaced of [...cluster.sentinels]) {
        const fresh = await cluster.addSentinel();
        await eventually(() => expect(connected()).toContain(fresh.address));
        await cluster.stopSentinel(replaced);
        await cluster.resetSentinels();
      }
      await eventually(() =>
        expect(connected().sort()).toEqual(cluster.sentinels.slice(3).map(formatAddress).sort()),
      );
      await cluster.failover();
      const master = await cluster.masterAfter(old);
      expect.soft(await write(resolver, 'after')).toBe(master.address);
      expect(calls).toEqual(['hold failover', `move ${master.address} announcement`]);
    }));

  it('only by the resolver of that name, when connections are shared', async () => {
    await using cluster = await startCluster({ names: ['one', 'two'], replicas: 1 });
    await using sentinels = createSentinelSet({ sentinels: cluster.sentinels });
    await using one = createResolver({ name: 'one', sentinels });
    await using two = createResolver({ name: 'two', sentinels });
    const [first, second] = [new Recorder(one), new Recorder(two)];
    const socket = await one.connect(within(20_000));
    const old = await cluster.master('two');
    await two.master(within(20_000));
    await cluster.failover('two');
    await cluster.masterAfter(old);
    await eventually(() => expect(two.topology.phase).toBe('following'));
    expect(second.calls).toHaveLength(2);
    expect(first.calls).toEqual([]);
    expect(await sendCommand(socket, 'PING')).toBe('+PONG');
    socket.destroy();
  });
});

it('five resolvers for five names share one connection per sentinel', async () => {
  const names = ['one', 'two', 'three', 'four', 'five'];
  await using cluster = await startCluster({ names, replicas: 0 });
  await using sentinels = createSentinelSet({ sentinels: cluster.sentinels });
  const resolvers = names.map((name) => createResolver({ name, sentinels }));
  const found = await Promise.all(resolvers.map((resolver) => resolver.master(within(20_000))));
  expect(found).toEqual(
    await Promise.all(names.map(async (name) => addressOnly(await cluster.master(name)))),
  );
  await eventually(() =>
    expect(sentinels.sentinels.map(({ state }) => state)).toEqual(['connected', 'connected', 'connected']),
  );
  const lists = await Promise.all(
    cluster.sentinelHandles.map((sentinel) => sentinel.command('CLIENT', 'LIST')),
  );
  const ours = lists.map((list) =>
    (list as string).split('\n').filter((line) => line.includes('name=switchmaster')),
  );
  expect(ours.map(({ length }) => length)).toEqual([1, 1, 1]);
  // Before Redis 7.0, CLIENT LIST does not show the RESP version.
  expect(ours.flat()).toEqual(Array(3).fill(expect.stringMatching(/ sub=[1-9](?!.* resp=2)/)));
  await Promise.all(resolvers.map((resolver) => resolver.close()));
});

it('an event-loop stall longer than the timeouts does not mark any server as down', async () => {
  await using cluster = await startCluster();
  await using resolver = createResolver({
    ...{ name: cluster.name, sentinels: cluster.sentinels },
    // Short timeouts keep the stall short.
    ...{
      commandTimeoutMs: 800,
      connectTimeoutMs: 800,
      pingIntervalMs: 20,
      refreshIntervalMs: 20,
      roleIntervalMs: 20,
    },
  });
  const { events } = new Recorder(resolver);
  await resolver.master(within(20_000));
  await eventually(() =>
    expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual([
      'connected',
      'connected',
      'connected',
    ]),
  );
  const lost = (): unknown[] => events.sentinel.filter(({ state }) => state === 'lost');
  const before = lost().length;
  for (let times = 0; times < 3; times++) {
    resolver.suspect(await resolver.master(within(20_000)));
    for (const until = performance.now() + 1000; performance.now() < until;);
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(await resolver.master(within(20_000))).toEqual(addressOnly(await cluster.master()));
  expect(lost()).toHaveLength(before);
});

it('with all sentinels down, a broken connection reconnects to the master', async () => {
  await using cluster = await startCluster();
  await using resolver = fastResolver({ name: cluster.name, sentinels: cluster.sentinels, ...fastTimeouts });
  const { calls } = new Recorder(resolver);
  const master = await cluster.master();
  const socket = await resolver.connect(within(20_000));
  await Promise.all(cluster.sentinels.map((sentinel) => cluster.stopSentinel(sentinel)));
  await eventually(() => expect(resolver.topology.minority).toBe(true));
  expect(await sendCommand(socket, 'PING')).toBe('+PONG');
  const closed = once(socket, 'close');
  await cluster.kill(master);
  await closed;
  await eventually(() => expect(resolver.topology.verified).toBe(false));
  expect(calls).toEqual([]);
  await cluster.restart(master);
  expect(await write(resolver, 'after')).toBe(master.address);
  expect(calls).toEqual(['hold failover', 'release deadline']);
});

it('a client on the minority side of a partition can hold, and then moves to the new master', async (context) => {
  requireLoopbacks(context);
  await using cluster = await startCluster({ proxied: true, downAfterMs, failoverTimeoutMs });
  // Short timeouts for unresponsive sentinels; all other options are the defaults.
  await using resolver = createResolver({
    ...{ name: cluster.name, sentinels: cluster.sentinels, onMinority: 'hold' },
    ...{ pingIntervalMs: 100, commandTimeoutMs: 1500, connectTimeoutMs: 1500 },
  });
  const { calls, events } = new Recorder(resolver);
  const old = await cluster.master();
  await resolver.master(within(20_000));
  await eventually(() =>
    expect(resolver.topology.sentinels.filter(({ state }) => state === 'connected')).toHaveLength(3),
  );
  await cluster.isolate([old, at(cluster.sentinels, 0)], { clients: 'inside' });
  await eventually(() => expect(calls).toEqual(['hold minority']));
  await expect(resolver.master(within(50))).rejects.toThrow(
    'traffic is held because half or more of the sentinels are unreachable',
  );
  const master = await cluster.masterAfter(old);
  await cluster.heal();
  expect(await write(resolver, 'after')).toBe(master.address);
  // No command was released before the new master was known.
  expect(calls.find((call) => !call.startsWith('hold'))).toMatch(`move ${master.address} `);
  expect(events.minority.map(({ minority }) => minority)).toEqual([true, false]);
});

it('replica connections go to replicas that are in sync, also after a failover', async () => {
  // With a shorter time, the sentinels may replace the new master too.
  await using cluster = await startCluster({ downAfterMs: 2000 });
  await using resolver = resolverOf(cluster);
  const old = await cluster.master();
  const before = await resolver.connect({ role: 'replica', ...within(20_000) });
  expect(await sendCommand(before, 'ROLE')).toMatch(/^\*5\r\n\$5\r\nslave/);
  before.destroy();
  await cluster.kill(old);
  const master = await cluster.masterAfter(old);
  await resolver.master(within(20_000));
  const others = cluster.nodes.filter((node) => node !== old && node !== master).map(addressOnly);
  await eventually(() => expect(resolver.replicas().map(addressOnly)).toEqual(others));
  const after = await resolver.connect({ role: 'replica', ...within(20_000) });
  expect(addressOf(after)).toEqual(others[0]);
  expect(await sendCommand(after, 'GET nothing')).toBe('$-1');
  after.destroy();
});

it('writes wait until a new master has the replicas that it requires', () =>
  retryOnStall(
    async () => {
      // A second replica could follow the new master before the announcement, which needs no hold.
      await using cluster = await startCluster({ replicas: 1, nodeConfig: { 'min-replicas-to-write': '1' } });
      await using resolver = resolverOf(cluster);
      const { calls } = new Recorder(resolver);
      const old = await cluster.master();
      expect(await write(resolver, 'before')).toBe(old.address);
      await cluster.failover();
      await eventually(() => expect(calls).toContain('hold few-replicas'));
      // `write()` throws if the write is rejected.
      const [master] = await Promise.all([write(resolver, 'after'), cluster.settled()]);
      expect(master).not.toBe(old.address);
      expect(calls).toEqual([
        'hold failover',
        `move ${master} announcement`,
        'hold few-replicas',
        'release confirmed',
      ]);
    },
    { stallMs: 1000 },
  ));
