import { once } from 'node:events';
import { eventually, type ClusterOptions } from '@switchmaster/testing';
import { describe, expect, test, vi } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { controlFailover, resolverOf, startTestCluster, track } from './support.ts';

async function startWithMaster(options: ClusterOptions = {}) {
  const cluster = await startTestCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000, ...options });
  const master = await cluster.settled();
  const untilBlocked = () =>
    eventually(async () => expect(await master.command('INFO', 'clients')).toContain('blocked_clients:1'));
  return { cluster, master, untilBlocked };
}

describe.each(libraries)('%s: after a lost connection', (_, client) => {
  test('the connection has the name that the application set', async () => {
    const { cluster, master } = await startWithMaster();
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.client('SETNAME', 'worker');
    const id = await redis.client('ID');
    await Promise.all([once(redis, 'ready'), master.command('CLIENT', 'KILL', 'ID', id)]);
    expect(await redis.client('GETNAME')).toBe('worker');
  });

  test('a lost transaction ends a few seconds after its first rejection, and no other does', async () => {
    const { cluster, master } = await startWithMaster();
    const resolver = resolverOf(cluster);
    const connect = () => track(createRedis(resolver, { client }));
    const [open, slow, redis] = [connect(), connect(), connect()];
    const loseTransaction = async (one: typeof redis, meanwhile = async () => {}): Promise<void> => {
      const id = await one.client('ID');
      await one.multi({ pipeline: false });
      await one.incr('first');
      await meanwhile();
      await Promise.all([once(one, 'ready'), master.command('CLIENT', 'KILL', 'ID', id)]);
    };
    await loseTransaction(open, async () => {
      await expect(open.call('GET')).rejects.toThrow('ERR');
      await loseTransaction(slow);
      await loseTransaction(redis);
      await expect(redis.incr('second')).rejects.toThrow('EXECABORT');
      await eventually(() => redis.ping());
    });
    await expect(redis.exec()).rejects.toThrow('EXEC without MULTI');
    for (const one of [open, slow]) await expect(one.incr('second')).rejects.toThrow('EXECABORT');
    expect(await redis.keys('*')).toEqual([]);
  });

  test('a database from call() stays selected, and a write is in doubt without any listeners', async () => {
    const { cluster, master, untilBlocked } = await startWithMaster();
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: false }));
    await redis.call('SELECT', 3);
    const id = await redis.client('ID');
    const write = redis
      .removeAllListeners()
      .blpop('nothing', 0)
      .catch((error: unknown) => error);
    await untilBlocked();
    await master.command('CLIENT', 'KILL', 'ID', id);
    expect(await write).toMatchObject({ code: 'IN_DOUBT' });
    expect(await redis.client('INFO')).toContain(' db=3 ');
  });

  test('a command that controls the server is not resent, unlike the rest of its pipeline', async () => {
    const { cluster, master, untilBlocked } = await startWithMaster();
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: true }));
    const id = await redis.client('ID');
    const replies = redis.pipeline().blpop('jobs', 0).client('UNBLOCK', id).ping().exec();
    await untilBlocked();
    await master.command('CLIENT', 'KILL', 'ID', id);
    await master.command('RPUSH', 'jobs', 'job');
    expect(await replies).toMatchObject([[null, ['jobs', 'job']], [{ code: 'IN_DOUBT' }], [null, 'PONG']]);
  });

  test('a read that ends its own connection is not resent forever', async () => {
    const { cluster, master } = await startWithMaster();
    await master.command('SETRANGE', 'large', 200_000, 'x');
    await master.command('CONFIG', 'SET', 'client-output-buffer-limit', 'normal 100kb 0 0');
    for (const autoResendUnfulfilledCommands of [true, false]) {
      const options = { client, autoResendUnfulfilledCommands, retryStrategy: () => 1 };
      const redis = track(createRedis(resolverOf(cluster), options));
      await expect(redis.getrange('large', 0, -1)).rejects.toThrow('client-output-buffer-limit');
      expect(await redis.ping()).toBe('PONG');
    }
  });

  test('the rest of a pipeline gets its own replies, without `autoResendUnfulfilledCommands`', async () => {
    const { cluster, master, untilBlocked } = await startWithMaster();
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: false }));
    await redis.mset('a', 'A', 'b', 'B');
    const id = await redis.client('ID');
    const replies = redis.pipeline().blpop('nothing', 0).get('a').exec();
    await untilBlocked();
    await Promise.all([once(redis, 'ready'), master.command('CLIENT', 'KILL', 'ID', id)]);
    expect(await redis.get('b')).toBe('B');
    expect(await replies).toMatchObject([[{ code: 'IN_DOUBT' }], [null, 'A']]);
  });

  test.each(['answered', 'in flight'])(
    'a sent transaction is in doubt if its WATCH was %s',
    async (watch) => {
      const { cluster, master } = await startWithMaster();
      const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: true }));
      await (watch === 'answered' ? redis.watch('n') : redis.ping());
      redis.stream.pause();
      if (watch === 'in flight') void redis.watch('n');
      const result = redis
        .multi()
        .incr('n')
        .exec()
        .catch((error: unknown) => error);
      await eventually(async () => expect(await master.command('GET', 'n')).toBe('1'));
      redis.stream.destroy();
      expect([await result, await redis.get('n')]).toMatchObject([{ code: 'IN_DOUBT' }, '1']);
    },
  );

  test('a transaction that was sent in part runs whole, without `autoResendUnfulfilledCommands`', async () => {
    const { cluster, master } = await startWithMaster();
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client, autoResendUnfulfilledCommands: false }));
    await redis.ping();
    redis.stream.pause();
    const sent = [redis.multi({ pipeline: false }), redis.incr('n')];
    await eventually(async () => expect(await master.command('CLIENT', 'LIST')).toContain('multi=1'));
    control.hold();
    const all = Promise.all([...sent, redis.incr('n'), redis.exec()]);
    redis.stream.destroy();
    control.release();
    await all;
    expect(await redis.get('n')).toBe('2');
  });

  test.each(['answered', 'in flight'])(
    'nothing of a transaction runs if its MULTI was %s and an attempt to reconnect fails',
    async (multi) => {
      const { cluster, master } = await startWithMaster();
      const resolver = resolverOf(cluster);
      const redis = track(createRedis(resolver, { client }));
      await redis.ping();
      if (multi === 'in flight') redis.stream.pause();
      const begun = Promise.allSettled([redis.multi({ pipeline: false }), redis.decrby('from', 100)]);
      if (multi === 'answered') await begun;
      vi.spyOn(resolver, 'connect').mockRejectedValueOnce(new Error('connect ECONNREFUSED'));
      await new Promise((closed) => redis.once('reconnecting', closed).stream.destroy());
      const rest = await Promise.allSettled([redis.incrby('to', 100), redis.exec()]);
      expect(rest.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
      expect(await redis.set('later', 'stored')).toBe('OK');
      expect(await master.command('MGET', 'from', 'to', 'later')).toEqual([null, null, 'stored']);
    },
  );

  test('an unsent transaction is not in doubt after an attempt to reconnect has failed', async () => {
    const { cluster } = await startWithMaster();
    const control = controlFailover(resolverOf(cluster));
    const redis = track(createRedis(control.resolver, { client }));
    await redis.watch('n');
    control.hold();
    const result = redis.multi().incr('n').exec();
    redis.once('connect', () => redis.stream.destroy()).stream.destroy();
    control.release();
    expect([await result, await redis.get('n')]).toEqual([null, null]);
  });

  test('a write that has run is in doubt if its resend is refused', async () => {
    const { cluster, master } = await startWithMaster();
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: true }));
    await redis.ping();
    redis.stream.pause();
    const result = redis.incr('n').catch((error: unknown) => error);
    await eventually(async () => expect(await master.command('GET', 'n')).toBe('1'));
    await master.command('CONFIG', 'SET', 'min-replicas-to-write', '1');
    redis.stream.destroy();
    expect(await result).toMatchObject({ code: 'IN_DOUBT' });
  });

  test('an EXEC that has run without its reply is in doubt, and not reported as discarded', async () => {
    const { cluster, master } = await startWithMaster();
    const redis = track(createRedis(resolverOf(cluster), { client, autoResendUnfulfilledCommands: true }));
    await redis.ping();
    await Promise.all([redis.multi({ pipeline: false }), redis.incr('n')]);
    redis.stream.pause();
    const result = redis.exec().catch((error: unknown) => error);
    await eventually(async () => expect(await master.command('GET', 'n')).toBe('1'));
    redis.stream.destroy();
    expect([await result, await redis.get('n')]).toMatchObject([{ code: 'IN_DOUBT' }, '1']);
  });

  test('the database is restored for a user that may not run SELECT', async () => {
    const { cluster, master } = await startWithMaster();
    await master.command('ACL', 'SETUSER', 'limited', 'on', '>secret', '~*', '+@all', '-select');
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.select(1);
    await redis.auth('limited', 'secret');
    redis.stream.destroy();
    await once(redis, 'ready');
    expect(await redis.client('INFO')).toMatch(/ db=1 .* user=limited /);
    expect(redis.errors).toEqual([]);
  });

  test('a client that ends while it reconnects forgets its user and its retry delay', async () => {
    const { cluster, master } = await startWithMaster();
    await master.command('ACL', 'SETUSER', 'tenant', 'on', '>secret', '+@all');
    for (const delayMs of [0, 600_000]) {
      const redis = track(createRedis(resolverOf(cluster), { client, retryStrategy: () => delayMs }));
      await redis.ping();
      await redis.auth('tenant', 'secret');
      redis.once('reconnecting', () => redis.disconnect());
      redis.stream.destroy();
      await new Promise((resolve) => redis.once('end', resolve));
      await redis.connect();
      expect(await redis.acl('WHOAMI')).toBe('default');
    }
  });

  test('a database that the user was refused is not selected', async () => {
    const { cluster, master } = await startWithMaster();
    await master.command('ACL', 'SETUSER', 'limited', 'on', '>secret', '~*', '+@all', '-select');
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.auth('limited', 'secret');
    await expect(redis.select(1)).rejects.toThrow('NOPERM');
    redis.stream.destroy();
    await new Promise((resolve) => redis.once('ready', resolve));
    expect(await redis.client('INFO')).toMatch(/ db=0 .* user=limited /);
  });

  test('WAIT does not confirm the writes of that connection', async () => {
    const { cluster, master, untilBlocked } = await startWithMaster({ replicas: 1 });
    const redis = track(createRedis(resolverOf(cluster), { client }));
    const id = await redis.client('ID');
    await redis.set('paid', 'yes');
    const confirmed = redis.wait(2, 0);
    await untilBlocked();
    await master.command('CLIENT', 'KILL', 'ID', id);
    expect(await confirmed).toBe(0);
    await redis.set('paid', 'again');
    expect(await redis.wait(1, 0)).toBe(1);
  });

  test('`readReplicas` still reads its own writes from the master', async () => {
    const { cluster, master } = await startWithMaster({ replicas: 1 });
    const redis = track(createRedis(resolverOf(cluster), { client, readReplicas: { afterWriteMs: 60_000 } }));
    await redis.set('key', 'value');
    redis.disconnect(true);
    await once(redis, 'ready');
    await redis.get('key');
    expect(await master.command('INFO', 'commandstats')).toContain('cmdstat_get:calls=1,');
  });

  test('unsent commands run before later ones, without `autoResendUnfulfilledCommands`', async () => {
    const control = controlFailover(resolverOf(await startTestCluster({ replicas: 0, sentinels: 1 })));
    const redis = track(createRedis(control.resolver, { client, autoResendUnfulfilledCommands: false }));
    await redis.ping();
    control.hold();
    const first = redis.rpush('order', 'first');
    redis.stream.destroy();
    const second = redis.rpush('order', 'second');
    const selected = redis.select(2);
    control.release();
    expect(await Promise.all([first, second, selected])).toEqual([1, 2, 'OK']);
    expect(await redis.exists('order')).toBe(0);
  });
});

test('a held blocking command takes no item after `blockingTimeout` has ended it', async () => {
  const { cluster } = await startWithMaster();
  const control = controlFailover(resolverOf(cluster));
  const redis = track(createRedis(control.resolver, { blockingTimeout: 10_000 }));
  await redis.rpush('jobs', 'job');
  control.hold();
  expect(await redis.blpop('jobs', 0.05)).toBeNull();
  control.release();
  expect(await redis.llen('jobs')).toBe(1);
});
