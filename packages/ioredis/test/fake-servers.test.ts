import { createResolver, type Resolver, type ResolverOptions } from '@switchmaster/core';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createRedis, sentinelConnection } from '../src/index.ts';
import { libraries } from './harness.ts';
import { controlFailover, track } from './support.ts';

let master: FakeNode;
let sentinel: Awaited<ReturnType<typeof startFakeSentinel>>;
let options: ResolverOptions;

beforeEach(async () => {
  master = await startFakeNode();
  sentinel = await startFakeSentinel({ master });
  options = { name: 'mymaster', sentinels: [sentinel] };
});

afterEach(async () => {
  await Promise.all([master.close(), sentinel.close()]);
});

describe.each(libraries)('%s', (_, client) => {
  test('a resolver created from options is closed with a client that is disconnected while it reconnects', async () => {
    const redis = track(new client({ ...sentinelConnection(options), retryStrategy: () => 60_000 }));
    await redis.ping();
    redis.once('reconnecting', () => redis.disconnect());
    master.dropConnections();
    await eventually(() => expect([sentinel.connections, master.connections]).toEqual([0, 0]));
  });

  test('a password that is changed on an ended client does not affect the clients that share its resolver', async () => {
    await using node = await startFakeNode({ password: 'secret' });
    await using own = await startFakeSentinel({ master: node });
    const redis = track(createRedis({ name: 'mymaster', sentinels: [own] }, { client, password: 'secret' }));
    const ended = track(redis.duplicate());
    await Promise.all([redis.ping(), ended.ping()]);
    ended.disconnect();
    await eventually(() => expect(ended.status).toBe('end'));
    ended.options.password = 'wrong';
    const later = track(redis.duplicate({ retryStrategy: () => null }));
    expect(await later.ping()).toBe('PONG');
    expect(node.received.filter(({ text }) => text.includes('wrong'))).toEqual([]);
  });

  test('maintenance notifications are requested only if the user enables them', async () => {
    await using resolver = createResolver(options);
    await track(createRedis(resolver, { client })).ping();
    await track(new client(sentinelConnection(resolver))).ping();
    const hasRequested = (): boolean => master.received.some(({ text }) => /MAINT_NOTIFICATIONS/i.test(text));
    expect(hasRequested()).toBe(false);
    await track(createRedis(resolver, { client, maintNotifications: 'auto' })).ping();
    expect(hasRequested()).toBe(client === libraries[0]?.[1]);
  });

  test('NOREPLICAS is retried on a new master, and passed on otherwise', async () => {
    await using next = await startFakeNode({ role: 'replica', master });
    sentinel.replicas = [next];
    // The first master has all of its replicas, so there is none to wait for.
    master.replicas = [next];
    await using resolver = createResolver(options);
    const redis = track(createRedis(resolver, { client }));
    for (const node of [master, next])
      node.reply('set', '-NOREPLICAS Not enough good replicas to write.\r\n');
    await expect(redis.set('key', 'value')).rejects.toThrow('NOREPLICAS');

    sentinel.switchMaster(next);
    next.promote();
    await eventually(() => expect(resolver.topology.master).toMatchObject({ port: next.port }));
    const written = redis.set('key', 'value');
    await eventually(() => expect(next.received.map(({ text }) => text)).toContain('set key value'));
    next.reply('set', undefined);
    next.replicas = [master];
    expect(await written).toBe('OK');
  });

  test('without an offline queue, commands wait during a move, and are rejected after a lost connection', async () => {
    await using resolver = createResolver(options);
    const control = controlFailover(resolver);
    const redis = track(createRedis(control.resolver, { client, enableOfflineQueue: false }));
    const pingAt = (event: 'close' | 'ready'): Promise<string> =>
      new Promise((resolve) => void redis.once(event, () => resolve(redis.ping())));
    await eventually(() => expect(redis.status).toBe('ready'));
    control.move({ host: 'next', port: 6379 });
    expect(await Promise.all([redis.ping(), pingAt('ready')])).toEqual(['PONG', 'PONG']);
    master.dropConnections();
    await expect(pingAt('close')).rejects.toThrow("Stream isn't writeable");
  });

  test.each([
    ['createRedis()', (resolver: Resolver) => createRedis(resolver, { client })],
    ['sentinelConnection()', (resolver: Resolver) => new client(sentinelConnection(resolver))],
  ])(
    '%s: a transaction is aborted if its WATCH was sent on an earlier connection, and the next one succeeds',
    async (__, make) => {
      await using resolver = createResolver(options);
      const redis = track(make(resolver));
      for (const command of ['watch', 'multi', 'discard']) master.reply(command, '+OK\r\n');
      master.reply('incr', '+QUEUED\r\n');
      master.reply('exec', '*1\r\n:1\r\n');
      const transact = (): Promise<unknown> => redis.multi().incr('key').exec();

      await redis.watch('key');
      master.dropConnections();
      await redis.watch('other');
      expect(await transact()).toBeNull();
      expect(master.received.filter(({ text }) => text === 'exec')).toEqual([]);

      await redis.watch('key');
      expect(await transact()).toEqual([[null, 1]]);
      master.dropConnections();
      await redis.ping();
      expect(await transact()).toEqual([[null, 1]]);
    },
  );

  test('an unpipelined transaction is aborted if its connection is lost', async () => {
    await using resolver = createResolver(options);
    const redis = track(createRedis(resolver, { client }));
    master.reply('multi', '+OK\r\n');
    master.reply('decr', '+QUEUED\r\n');
    await redis.multi({ pipeline: false });
    expect(await redis.decr('a')).toBe('QUEUED');
    master.dropConnections();
    await new Promise((resolve) => redis.once('close', resolve));
    await Promise.all([
      expect(redis.incr('b')).rejects.toThrow('EXECABORT'),
      expect(redis.exec()).rejects.toThrow(/EXECABORT|aborted/),
    ]);
    expect(master.received.filter(({ text }) => /^(incr|exec)/.test(text))).toEqual([]);
    expect(await redis.set('key', 'value')).toBe('OK');
  });

  test('a duplicate with its own address connects to it, and so do its duplicates', async () => {
    await using other = await startFakeNode({ role: 'replica', master });
    await using resolver = createResolver(options);
    const redis = track(createRedis(resolver, { client }));
    await redis.ping();
    const { host, port } = other;
    const duplicate = track(redis.duplicate({ host, port }));
    expect(await duplicate.call('ROLE')).toContain('slave');
    expect(await track(duplicate.duplicate()).call('ROLE')).toContain('slave');
    expect(await track(redis.duplicate({ ...redis.options, db: 1 })).call('ROLE')).toContain('master');
    other.dropConnections();
    expect(await duplicate.call('ROLE')).toContain('slave');
  });

  test.each(['host', 'sentinels'])(
    'a duplicate with its own `%s` reads and writes there only',
    async (key) => {
      await using other = await startFakeNode();
      await using theirs = await startFakeSentinel({ master: other });
      await using resolver = createResolver(options);
      const { host, port } = other;
      const target = key === 'host' ? { host, port } : { name: 'mymaster', sentinels: [theirs] };
      for (const own of [{}, { readReplicas: true }, { durable: { replicas: 1 } }]) {
        const duplicate = track(track(createRedis(resolver, { client, ...own })).duplicate(target));
        expect(await duplicate.set('key', 'there')).toBe('OK');
        expect(await duplicate.get('key')).toBe('there');
        other.data.clear();
      }
      expect(master.data.size).toBe(0);
    },
  );

  test("accepts ioredis' role 'slave', and rejects a misspelled role", async () => {
    await using replica = await startFakeNode({ role: 'replica', master });
    sentinel.replicas = [replica];
    await using resolver = createResolver(options);
    const role = 'slave' as 'replica';
    expect(sentinelConnection(resolver, { role }).role).toBe('slave');
    const redis = track(createRedis(resolver, { client, role }));
    expect(await redis.call('ROLE')).toContain('slave');
    const invalidOption: unknown = expect.objectContaining({
      code: 'INVALID_OPTION',
      message: "`role`: expected 'master' or 'replica', got 'Replica'",
    });
    const wrong = { role: 'Replica' as 'replica' };
    expect(() => createRedis(resolver, { client, ...wrong })).toThrow(invalidOption);
    expect(() => sentinelConnection(resolver, wrong)).toThrow(invalidOption);
    expect(() => redis.duplicate(wrong as object)).toThrow(invalidOption);
  });
});
