import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { describe, expect, test, vi } from 'vitest';
import type { Redis } from 'ioredis';
import { createRedis, sentinelConnection } from '../src/index.ts';
import { patchClass } from '../src/register/patch-class.ts';
import { libraries } from './harness.ts';
import { resolverOf, startTestCluster, track } from './support.ts';

type Create = (
  deployment: { name: string; sentinels: { host: string; port: number }[] },
  options: object,
) => Redis;

const creators = libraries.flatMap(([name, client]): [string, Create][] => {
  class Patched extends client {}
  patchClass(Patched as never, name, () => {});
  return [
    [`${name}, createRedis()`, (to, options) => createRedis(to, { client, ...options })],
    [`${name}, sentinelConnection()`, (to, options) => new client({ ...sentinelConnection(to), ...options })],
    [`${name}, preload hook`, (to, options) => new Patched({ ...to, ...options })],
  ];
});

function giveUp(): never {
  throw new Error('No retries.');
}

describe.for(creators)('%s', ([, create]) => {
  test('a write in doubt is resent only if the options allow a retry', async () => {
    const retryStrategy = vi.fn<(times: number) => number>(() => 0);
    const rows: [options: object, outcome: string][] = [
      [{ maxRetriesPerRequest: 0 }, 'IN_DOUBT'],
      [{ retryStrategy: null }, 'IN_DOUBT'],
      [{ retryStrategy: () => null }, 'IN_DOUBT'],
      [{ retryStrategy: giveUp }, 'IN_DOUBT'],
      [{}, 'OK'],
      [{ maxRetriesPerRequest: 1 }, 'OK'],
      [{ maxRetriesPerRequest: null, retryStrategy }, 'OK'],
    ];
    await using master = await startFakeNode();
    await using next = await startFakeNode({ role: 'replica', master });
    await using sentinel = await startFakeSentinel({ master, replicas: [next] });
    const deployment = { name: 'mymaster', sentinels: [{ host: sentinel.host, port: sentinel.port }] };
    const clients = rows.map(([options]) => track(create(deployment, options)));
    using _ = { [Symbol.dispose]: () => clients.forEach((redis) => redis.disconnect()) };
    await Promise.all(clients.map((redis) => redis.ping()));
    master.hang('set');
    const outcomes = clients.flatMap((redis, row) =>
      ['a', 'b'].map((key) =>
        redis.set(`${key}${row}`, 1).catch((error: unknown) => (error as { code: string }).code),
      ),
    );
    await eventually(
      () => master.received.filter(({ text }) => text.startsWith('set a')).length === rows.length,
    );
    sentinel.publish('+odown', `master mymaster ${master.host} ${master.port} #quorum 1/1`);
    next.promote();
    sentinel.switchMaster(next);
    expect(await Promise.all(outcomes)).toEqual(rows.flatMap(([, outcome]) => [outcome, outcome]));
    expect([...next.data.keys()].toSorted()).toEqual(['a4', 'a5', 'a6', 'b4', 'b5', 'b6']);
    expect(retryStrategy.mock.calls).toEqual([[1]]);
  });
});

test.each<[method: string, call: (redis: Redis) => unknown, sockets: number]>([
  ['disconnect', (redis) => redis.disconnect(), 0],
  ['quit', (redis) => redis.quit(), 0],
  // A large command is flushed at once.
  ['get', (redis) => redis.get('k'.repeat(2 ** 20)), 1],
])('`retryStrategy` may call %s() during a move', async (_, call, sockets) => {
  await using master = await startFakeNode();
  await using next = await startFakeNode({ role: 'replica', master });
  await using sentinel = await startFakeSentinel({ master, replicas: [next] });
  const calls: unknown[] = [];
  const retryStrategy = (): void => void calls.push(call(redis));
  const redis = track(createRedis({ name: 'mymaster', sentinels: [sentinel] }, { retryStrategy }));
  await redis.ping();
  master.hang('set');
  const outcome = redis.set('key', 1).catch((error: unknown) => error);
  await eventually(() => master.received.some(({ text }) => text === 'set key 1'));
  sentinel.publish('+odown', `master mymaster ${master.host} ${master.port} #quorum 1/1`);
  next.promote();
  sentinel.switchMaster(next);
  expect(await outcome).toMatchObject({ code: 'IN_DOUBT' });
  expect(await Promise.all(calls)).toHaveLength(1);
  await eventually(() => expect(Reflect.get(redis.stream, 'sockets')).toHaveLength(sockets));
  expect([next.data.size, redis.errors]).toEqual([0, []]);
  redis.disconnect();
});

test('a planned failover keeps a blocked write, and does not call `retryStrategy`', async () => {
  const cluster = await startTestCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const old = await cluster.settled();
  const retryStrategy = vi.fn<() => null>(() => null);
  const redis = track(createRedis(resolverOf(cluster), { retryStrategy }));
  const popped = redis.blpop('jobs', 0).catch(String);
  await eventually(async () => expect(await old.command('INFO', 'clients')).toContain('blocked_clients:1'));
  await cluster.failover();
  const master = await cluster.masterAfter(old);
  await master.command('RPUSH', 'jobs', 'job');
  expect(await popped).toEqual(['jobs', 'job']);
  expect(retryStrategy).not.toHaveBeenCalled();
});
