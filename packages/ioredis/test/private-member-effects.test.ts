// A new version of a library can keep a private member but ignore it. These tests cover the members for which no other
// test would notice that.
import { once } from 'node:events';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../src/index.ts';
import type { CheckingClient } from '../src/reconnect/ready-check.ts';
import { sourceFor } from '../src/register/leases.ts';
import { patchClass } from '../src/register/patch-class.ts';
import { libraries, type Library } from './harness.ts';
import { controlFailover, resolverOf, track } from './support.ts';

let cluster: Cluster;
let master: Awaited<ReturnType<Cluster['master']>>;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
afterAll(() => cluster.stop());

async function reconnect(redis: Redis): Promise<void> {
  redis.stream.destroy();
  await new Promise((resolve) => redis.once('ready', resolve));
}

/** Ends the connection while it waits in `BLPOP`, and then lets the resent command return. */
async function interruptPop(redis: Redis, id: number, key: string): Promise<void> {
  await eventually(async () => expect(await master.command('CLIENT', 'LIST', 'ID', id)).toContain('flags=b'));
  const ready = new Promise((resolve) => redis.once('ready', resolve));
  await Promise.all([ready, master.command('CLIENT', 'KILL', 'ID', id)]);
  await master.command('RPUSH', key, 'item');
}

describe.each(libraries)('%s', (_, client) => {
  test('`_readyCheck`: the handshake calls the patched method', async () => {
    const redis = track(createRedis(resolverOf(cluster), { client }));
    using readyCheck = vi.spyOn(redis as unknown as CheckingClient, '_readyCheck');
    await redis.ping();
    expect(readyCheck).toHaveBeenCalled();
  });

  test('`args`: a blocking command is resent with its remaining timeout', async () => {
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: true }));
    const timeouts: number[] = [];
    track(await redis.monitor()).on('monitor', (_time, [name, , timeout]: string[]) => {
      if (name === 'blpop') timeouts.push(Number(timeout));
    });
    const id = await redis.client('ID');
    await Promise.all([redis.blpop('jobs', 100), interruptPop(redis, id, 'jobs')]);
    await eventually(() => timeouts.length > 1);
    expect(timeouts.at(-1)).toBeLessThan(100);
  });

  test('`inTransaction`: a transaction that controls the server is resent whole', async () => {
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: true }));
    const id = await redis.client('ID');
    const [, replies] = await Promise.all([
      redis.blpop('gate', 0),
      redis.multi().client('KILL', 'ID', id).exec(),
      interruptPop(redis, id, 'gate'),
    ]);
    expect(replies).toEqual([[null, 0]]);
  });

  test('`select` of a queue entry: an unsent command keeps its database', async () => {
    const control = controlFailover(resolverOf(cluster));
    const redis = track(
      createRedis(control.resolver, { client, db: 1, autoResendUnfulfilledCommands: false }),
    );
    await redis.ping();
    control.hold();
    const replies = Promise.all([redis.client('INFO'), redis.select(2)]);
    redis.stream.destroy();
    control.release();
    expect(await replies).toEqual([expect.stringContaining(' db=1 '), 'OK']);
  });

  test('`promise`: a SELECT that is refused before AUTH causes no unhandled rejection', async () => {
    await master.command('ACL', 'SETUSER', 'tenant', 'on', '>secret', '+@all');
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.select(1);
    await redis.auth('tenant', 'secret');
    await master.command('ACL', 'SETUSER', 'default', '-select');
    onTestFinished(async () => void (await master.command('ACL', 'SETUSER', 'default', '+select')));
    await reconnect(redis);
    expect(await redis.client('INFO')).toMatch(/ db=1 .* user=tenant /);
  });

  test("`defaultOptions`: the Sentinel defaults in another client's options are accepted", async () => {
    const { options } = track(new client({ lazyConnect: true }));
    const redis = track(createRedis(resolverOf(cluster), { ...(options as object), client }));
    expect(await redis.ping()).toBe('PONG');
  });
});

test('`protocol`: a RESP3 subscriber keeps its stream in a move, without `autoResubscribe`', async () => {
  const control = controlFailover(resolverOf(cluster));
  const redis = track(createRedis(control.resolver, { client: Redis, protocol: 3, autoResubscribe: false }));
  await redis.subscribe('news');
  const { stream } = redis;
  control.move({ host: 'next', port: 6379 });
  await once(redis, 'ready');
  expect(stream.destroyed).toBe(false);
});

test('`_initialFamily`: an iovalkey client keeps its resolver when it reconnects', async () => {
  class Patched extends (Valkey as unknown as Library) {}
  patchClass(Patched as never, 'iovalkey', () => {});
  const redis = track(new Patched({ name: cluster.name, sentinels: [...cluster.sentinels], family: 0 }));
  const source = sourceFor(redis.options);
  await redis.ping();
  await reconnect(redis);
  expect(sourceFor(redis.options)).toBe(source);
});
