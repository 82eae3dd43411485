import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { controlFailover, resolverOf, startTestCluster, track } from './support.ts';

describe.each(libraries)('%s: after a lost connection', (_, client) => {
  test('the connection has the name that the application set', async () => {
    const cluster = await startTestCluster({ replicas: 0, sentinels: 1 });
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.client('SETNAME', 'worker');
    const master = await cluster.master();
    const id = await redis.client('ID');
    await Promise.all([once(redis, 'ready'), master.command('CLIENT', 'KILL', 'ID', id)]);
    expect(await redis.client('GETNAME')).toBe('worker');
  });

  test('unsent commands run before later ones, without `autoResendUnfulfilledCommands`', async () => {
    const control = controlFailover(resolverOf(await startTestCluster({ replicas: 0, sentinels: 1 })));
    const redis = track(createRedis(control.resolver, { client, autoResendUnfulfilledCommands: false }));
    await redis.ping();
    control.hold();
    const first = redis.rpush('order', 'first');
    redis.stream.destroy();
    const second = redis.rpush('order', 'second');
    control.release();
    expect(await Promise.all([first, second])).toEqual([1, 2]);
  });
});
