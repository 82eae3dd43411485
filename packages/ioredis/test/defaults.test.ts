import { once } from 'node:events';
import { createResolver, type Resolver, retryInDoubt } from '@switchmaster/core';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { createRedis, sentinelConnection } from '../src/index.ts';
import { libraries } from './harness.ts';
import { controlFailover, resolverOf, startTestCluster, track } from './support.ts';

let cluster: Cluster;
let resolver: Resolver;
let master: Awaited<ReturnType<Cluster['settled']>>;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.settled();
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});
beforeEach(async () => void (await master.command('FLUSHALL')));
afterAll(() => resolver.close().then(() => cluster.stop()));

const namesOption: unknown = expect.stringContaining('`autoResendUnfulfilledCommands: true`');

/** The reply to each call, or the code of its error. */
function outcomesOf(calls: readonly Promise<unknown>[]): Promise<unknown[]> {
  const codeOf = (error: unknown): string => (error as { code?: string }).code ?? (error as Error).message;
  return Promise.all(calls.map((call) => call.catch(codeOf)));
}

/** Lets the master run the commands of `send`, and closes the connection before the client has read a reply. */
async function loseReplies(redis: Redis, send: () => Promise<unknown>[]): Promise<unknown[]> {
  await redis.ping();
  redis.stream.pause();
  const outcomes = outcomesOf(send());
  redis.set('last', 'sent').catch(() => {});
  await eventually(async () => expect(await master.command('GET', 'last')).toBe('sent'));
  redis.stream.destroy();
  return await outcomes;
}

describe.each(libraries)('%s: a write in doubt', (_, client) => {
  const on = { autoResendUnfulfilledCommands: true };
  const off = { autoResendUnfulfilledCommands: false };
  const unset = { autoResendUnfulfilledCommands: undefined };
  const forever = { maxRetriesPerRequest: null };
  const created = (options: object = {}): Redis => track(createRedis(resolver, { client, ...options }));
  const spread = (options: object = {}): Redis =>
    track(new client({ ...options, ...sentinelConnection(resolver) }));
  const expected = {
    harmless: ['IN_DOUBT', 'OK', null, 0],
    all: [2, 'OK', null, 0],
    none: ['IN_DOUBT', 'IN_DOUBT', 'IN_DOUBT', 'IN_DOUBT'],
  };

  test.each<[string, () => Redis, keyof typeof expected]>([
    ['createRedis()', created, 'harmless'],
    ['its duplicate', () => track(created().duplicate()), 'harmless'],
    ['an undefined option', () => created(unset), 'harmless'],
    ['a copy of its options', () => track(new client({ ...created().options } as object)), 'harmless'],
    [
      'a duplicate with a retry limit',
      () => track(created(forever).duplicate({ maxRetriesPerRequest: 5 })),
      'harmless',
    ],
    ['an undefined option in a duplicate', () => track(created().duplicate(unset)), 'harmless'],
    ['resending on', () => created(on), 'all'],
    ['resending on in a duplicate', () => track(created().duplicate(on)), 'all'],
    ['no retry limit', () => created(forever), 'all'],
    ['no retry limit, and resending off', () => created({ ...off, ...forever }), 'none'],
    ['sentinelConnection()', spread, 'all'],
    ['a duplicate of its client', () => track(spread().duplicate()), 'all'],
    ['resending off, before sentinelConnection()', () => spread(off), 'none'],
    ['resending off, and undefined in a duplicate', () => track(spread(off).duplicate(unset)), 'none'],
  ])('with %s', async (__, create, mode) => {
    const redis = create();
    const send = (): Promise<unknown>[] => [
      redis.incr('n'),
      redis.set('a', 1),
      redis.get('b'),
      redis.publish('c', 'm'),
    ];
    expect(await loseReplies(redis, send)).toEqual(expected[mode]);
    expect(await master.command('GET', 'n')).toBe(mode === 'all' ? '2' : '1');
  });

  test.each([{}, off])('gets an error that names the option, with %j', async (options) => {
    const redis = created(options);
    expect(await loseReplies(redis, () => [redis.incr('n').catch(String)])).toEqual([namesOption]);
  });

  test('rejects a transaction as a whole, and the rest of a pipeline gets its own replies', async () => {
    const redis = created();
    const outcomes = await loseReplies(redis, () => [
      redis.multi().set('a', 1).incr('n').exec(),
      redis.pipeline().set('b', 2).incr('m').get('b').exec(),
    ]);
    expect(outcomes).toMatchObject(['IN_DOUBT', [[null, 'OK'], [{ code: 'IN_DOUBT' }], [null, '2']]]);
    expect(await redis.mget('n', 'm')).toEqual(['1', '1']);
  });

  test('also gets the code if its pipeline has some replies', async () => {
    const redis = created();
    await redis.ping();
    const replies = redis.pipeline().incr('n').blpop('jobs', 0).exec();
    await eventually(async () =>
      expect(await master.command('INFO', 'clients')).toMatch(/blocked_clients:1/),
    );
    await eventually(() => expect(redis.commandQueue).toHaveLength(1));
    redis.stream.destroy();
    expect(await replies).toMatchObject([[null, 1], [{ code: 'IN_DOUBT' }]]);
  });

  test('in a pipeline is retried by retryInDoubt()', async () => {
    const redis = created();
    const write = (): Promise<unknown> => redis.pipeline().get('a').sadd('set', 'a').exec();
    const [results] = await loseReplies(redis, () => [retryInDoubt(write)]);
    expect(results).toEqual([
      [null, null],
      [null, 0],
    ]);
  });

  test("leaves a command that lacks arguments unchanged, so it gets the server's error", async () => {
    const redis = created();
    const wrongNumber: unknown = expect.stringContaining('ERR wrong number of arguments');
    const send = (): Promise<unknown>[] => [redis.call('setex'), redis.call('get'), redis.incr('n')];
    expect(await loseReplies(redis, send)).toEqual([wrongNumber, wrongNumber, 'IN_DOUBT']);
  });

  test('gets its error if its number of keys is far too large', async () => {
    const redis = created();
    const send = (): Promise<unknown>[] => [
      redis.eval('return 1', Date.now()),
      redis.call('zmpop', Date.now(), 'a', 'MIN'),
    ];
    expect(await loseReplies(redis, send)).toEqual(['IN_DOUBT', 'IN_DOUBT']);
  });

  test('is not seen by the resend of an earlier read', async () => {
    const redis = created();
    const outcomes = await loseReplies(redis, () => [redis.get('a'), redis.set('a', 'new'), redis.get('a')]);
    expect(outcomes).toEqual(['IN_DOUBT', 'OK', 'new']);
  });

  test('is resent if it only renews a TTL, also twice', async () => {
    const redis = created();
    const send = (): Promise<unknown>[] => [redis.set('a', 1), redis.expire('a', 60), redis.expire('a', 60)];
    expect(await loseReplies(redis, send)).toEqual(['OK', 1, 1]);
  });

  test('is not undone by the resend of an earlier SET', async () => {
    const redis = created();
    expect(await loseReplies(redis, () => [redis.set('n', 5), redis.decr('n')])).toEqual([
      'IN_DOUBT',
      'IN_DOUBT',
    ]);
    expect(await redis.get('n')).toBe('4');
  });
});

test('when a frozen master is replaced, only the harmless commands are resent', async () => {
  const own = await startTestCluster();
  const shared = resolverOf(own);
  const clients = libraries.map(([, client]) => track(createRedis(shared, { client })));
  const others = clients.map((redis) => track(redis.duplicate()));
  await Promise.all([...clients, ...others].map((redis) => redis.ping()));
  const old = await own.master();
  await own.freeze(old);
  const readThenWrite = others.map((redis) =>
    outcomesOf([redis.get('other'), redis.get('b').catch(String), redis.set('b', 1)]),
  );
  const outcomes = clients.map((redis) =>
    outcomesOf([
      redis.get('other'),
      redis.get('ü'),
      redis.set('ü', 1),
      redis.incr('ü'),
      redis.set('lock', 1, 'NX'),
      redis.set('a', 1),
      redis.get('n'),
      redis.publish('c', 'm'),
    ]),
  );
  for (const one of await Promise.all(outcomes))
    expect(one).toEqual([null, 'IN_DOUBT', 'IN_DOUBT', 'IN_DOUBT', 'IN_DOUBT', 'OK', null, 0]);
  for (const one of await Promise.all(readThenWrite)) expect(one).toEqual([null, namesOption, 'OK']);
});

describe.each(libraries)('%s: a command that times out', (_, client) => {
  /** Keeps a client disconnected until the commands of `send` have timed out. */
  async function inOutage(options: object, send: (redis: Redis) => Promise<unknown>[]): Promise<unknown[]> {
    const control = controlFailover(resolver);
    const redis = track(createRedis(control.resolver, { client }));
    await redis.ping();
    control.hold();
    await new Promise((closed) => redis.once('reconnecting', closed).stream.destroy());
    const { commandTimeout } = redis.options;
    Object.assign(redis.options, options);
    const outcomes = await outcomesOf(send(redis));
    Object.assign(redis.options, { commandTimeout });
    control.release();
    await once(redis, 'ready');
    return [...outcomes, await redis.keys('*')];
  }

  test('in the offline queue never runs, and its error has no code', async () => {
    const outcomes = await inOutage({ commandTimeout: 20 }, (redis) => [
      redis.decr('n'),
      redis.multi().incr('a').incr('b').exec(),
      redis.pipeline().incr('c').exec(),
    ]);
    expect(outcomes).toMatchObject(['Command timed out', 'Command timed out', [[expect.any(Error)]], []]);
  });

  test('keeps the rest of its transaction from running', async () => {
    const outcomes = await inOutage({ commandTimeout: 20 }, (redis) => {
      // Only MULTI and the first INCR have a short timeout.
      let issued = 0;
      const sendCommand = redis.sendCommand.bind(redis);
      redis.sendCommand = (...args) => {
        if (++issued > 2) redis.options.commandTimeout = 60_000;
        return sendCommand(...args);
      };
      redis
        .multi()
        .incr('a')
        .incr('b')
        .exec()
        .catch(() => {});
      redis.options.commandTimeout = 20;
      issued = 0;
      return [redis.ping()];
    });
    expect(outcomes).toEqual(['Command timed out', []]);
  });

  test.runIf(client === libraries[0]?.[1])('after `blockingTimeout` takes no item', async () => {
    await master.command('RPUSH', 'jobs', 'job');
    expect(await inOutage({ blockingTimeout: 20 }, (redis) => [redis.blpop('jobs', 0)])).toEqual([
      null,
      ['jobs'],
    ]);
  });

  test('after it was sent is in doubt if it is a write, and is not resent', async () => {
    const redis = track(createRedis(resolver, { client, autoResendUnfulfilledCommands: true }));
    await redis.ping();
    redis.stream.pause();
    redis.options.commandTimeout = 20;
    const calls = Promise.allSettled([redis.incr('n'), redis.get('n')]);
    redis.options.commandTimeout = 60_000;
    const [write, read] = await calls;
    expect(write).toMatchObject({ reason: { code: 'IN_DOUBT', message: 'Command timed out' } });
    expect(read).toEqual({ status: 'rejected', reason: new Error('Command timed out') });
    await eventually(async () => expect(await master.command('GET', 'n')).toBe('1'));
    redis.stream.destroy();
    expect(await redis.get('n')).toBe('1');
  });
});
