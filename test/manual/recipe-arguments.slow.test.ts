// Calls the recipes with what callers really pass, on healthy servers.

import type { Resolver } from '@switchmaster/core';
import { type Cluster, type ClusterNode, eventually, startCluster, until } from '@switchmaster/testing';
import type { Job, Queue } from 'bullmq';
import type { Cache } from 'cache-manager';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readPage } from './documented-servers.ts';
import { libraries, type Library, loadRecipe } from './recipes.ts';

type Id = string | number;

interface Recipes {
  readonly resolver: Resolver;
  readonly redis: unknown;
  readonly runScript: (
    client: unknown,
    script: string,
    keys: string[],
    ...args: unknown[]
  ) => Promise<unknown>;
  readonly cache: Cache;
  readonly queue: Queue;
  readonly sendLetter: (to: string, id?: Id) => Promise<Job>;
  readonly closeQueue: () => Promise<void>;
  readonly add: (key: string, amount: number, operationId?: Id | null) => Promise<number>;
  readonly logIn: (userId?: Id | null) => Promise<string>;
  readonly userOf: (id: string) => Promise<string | null>;
  readonly logOut: (id: string) => Promise<unknown>;
  readonly saveCode: (userId: Id, code: Id) => Promise<void>;
  readonly useCode: (userId: Id, code: Id) => Promise<boolean>;
  readonly withLock: (key: string, work: () => Promise<unknown>) => Promise<unknown>;
  readonly isAllowed: (key: string, limit: number, windowMs?: number) => Promise<boolean>;
}

const page = (await readPage('recipes')).replaceAll(/\s+/g, ' ');

let cluster: Cluster;
let master: ClusterNode;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
beforeEach(async () => void (await master.command('FLUSHALL')));
afterAll(() => cluster.stop());

const keys = async (pattern: string): Promise<string[]> =>
  (await master.command('KEYS', pattern)) as string[];

async function expire(pattern: string): Promise<void> {
  for (const key of await keys(pattern)) await master.command('PEXPIRE', key, 0);
}

function times<T>(count: number, call: () => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, call));
}

async function passed(count: number, isAllowed: () => Promise<boolean>): Promise<number> {
  return (await times(count, isAllowed)).filter(Boolean).length;
}

describe.each(libraries)('with %s', (library: Library) => {
  const load = async (name: string, edit?: (code: string) => string): Promise<Recipes> =>
    (await loadRecipe(cluster, library, name, edit)) as Recipes;

  describe('the cache', () => {
    test('loads once for concurrent callers, and again after a delete or a fractional ttl', async () => {
      const { cache } = await load('cache');
      onTestFinished(async () => void (await cache.disconnect()));
      const source = vi.fn<() => number>(() => 0);
      expect(await times(3, () => cache.wrap('price:tea', source))).toEqual([0, 0, 0]);
      expect(source).toHaveBeenCalledOnce();
      await eventually(async () => expect(await cache.get('price:tea')).toBe(0));
      await cache.del('price:tea');
      expect(await cache.wrap('price:tea', () => 1, 100.5)).toBe(1);
      await eventually(async () => expect(await keys('shop:*')).toEqual([]));
    });
  });

  describe('the queue', () => {
    async function loadQueue(edit = (code: string): string => code): Promise<Recipes> {
      const recipe = await load('queue', (code) => `${edit(code)}\nexport { queue };`);
      vi.spyOn(console, 'log').mockReturnValue();
      onTestFinished(recipe.closeQueue);
      return recipe;
    }

    test('runs one job for each ID, whatever its form, and for each call without one', async () => {
      const { sendLetter, queue } = await loadQueue();
      const ids = ['order-1', 'order-1:receipt', 'order-1%3Areceipt', 0, 42, '43', 'wait', undefined, ''];
      await times(2, () => Promise.all(ids.map((id) => sendLetter('Ada', id))));
      await eventually(async () => expect(await queue.getCompletedCount()).toBe(ids.length + 2));
      await sendLetter('Ada', '42');
      expect(await queue.getJobCountByTypes('waiting', 'active', 'completed')).toBe(ids.length + 2);
    });

    test.each([
      ['completed', 1],
      ['failed', 7],
    ])('removes a %s job after %i day(s), and not before', async (state, days) => {
      const { sendLetter } = await loadQueue((code) => code.replace('attempts: 5', 'attempts: 1'));
      if (state === 'failed') vi.mocked(console.log).mockRejectedValue(new Error('No such address'));
      const finish = async (id: string, minutesAgo: number): Promise<string> => {
        const { id: jobId = '' } = await sendLetter('Ada', id);
        await until(() => master.command('ZSCORE', `bull:letters:${state}`, jobId));
        await master.command('ZADD', `bull:letters:${state}`, Date.now() - minutesAgo * 60_000, jobId);
        return `bull:letters:${jobId}`;
      };
      const [old, recent] = [await finish('old', days * 1440 + 1), await finish('recent', days * 1440 - 5)];
      await finish('new', 0);
      expect([await keys(old), await keys(recent)]).toEqual([[], [recent]]);
    });

    test('accepts the letter of a request that is still open when the worker has closed', async () => {
      const { sendLetter, closeQueue, queue } = await loadQueue();
      await closeQueue();
      await sendLetter('Ada', 'late');
      expect(await queue.getWaitingCount()).toBe(1);
    });
  });

  describe('the counter', () => {
    test("applies the page's reservation and its cancellation once each", async () => {
      const { add } = await load('counter');
      const calls = [...page.matchAll(/add\('stock:tea', (-?1), `\$\{orderId\}(\S*?)`\)/g)];
      const totals = [];
      for (const [, amount, suffix] of calls)
        totals.push(await times(2, () => add('stock:tea', Number(amount), `order-1${suffix}`)));
      expect(totals.flat()).toEqual([-1, -1, 0, 0]);
    });

    test('refuses a fraction, and another amount under a used ID, and changes nothing', async () => {
      const { add } = await load('counter');
      await expect(add('stock', 0.5, 'order')).rejects.toThrow('not an integer');
      expect(await add('stock', -1, 'order')).toBe(-1);
      await expect(add('stock', 1, 'order')).rejects.toThrow('This ID was used for another amount');
      expect([await add('stock', -1, 'order'), await add('stock', 0, 'check')]).toEqual([-1, -1]);
    });

    test('keeps apart names and IDs with colons, and calls without an ID', async () => {
      const { add } = await load('counter');
      const calls = [
        ['a', 'b:op:c'],
        ['a:op:b', 'c'],
        ['a', 'b:c'],
        ['a:b', 'c'],
        ['a', 'b'],
      ] as const;
      for (const [key, id] of calls) await add(key, 1, id);
      expect(await master.command('MGET', 'a', 'a:op:b', 'a:b')).toEqual(['3', '1', '1']);
      for (const id of [undefined, undefined, null, null, '', '', 0, 0]) await add('visits', 1, id);
      expect(await master.command('GET', 'visits')).toBe('7');
    });

    test('repeats a large total exactly, and keeps the record for a day', async () => {
      const { add } = await load('counter');
      const large = 2 ** 52 + 1;
      expect(await times(2, () => add('bytes', large, 'upload'))).toEqual([large, large]);
      const [record = ''] = await keys('*upload');
      expect(await master.command('TTL', record)).toBeCloseTo(86_400, -2);
    });

    test('keeps the record of a generated ID for minutes, which outlasts its retries', async () => {
      const { add } = await load('counter');
      for (const id of [undefined, null, '']) await add('visits', 1, id);
      const ttls = await Promise.all((await keys('op:*')).map((record) => master.command('TTL', record)));
      // Five attempts with the README's timeout take 200 s.
      const isShort: unknown = expect.toSatisfy((seconds: number) => seconds > 200 && seconds <= 300);
      expect(ttls).toEqual([isShort, isShort, isShort]);
    });
  });

  describe('sessions and codes', () => {
    test('a code logs in only its own user, once, also if it was saved as a number', async () => {
      const { saveCode, useCode } = await load('sessions');
      await saveCode('ada:x', '123456');
      expect([await useCode('ada', 'x:123456'), await useCode('ada%3Ax', '123456')]).toEqual([false, false]);
      expect(await passed(5, () => useCode('ada:x', '123456'))).toBe(1);
      await saveCode('ada:x', '123456');
      expect(await useCode('ada:x', '123456')).toBe(false);

      await saveCode(42, 123_456);
      expect(await useCode('42', '123456')).toBe(true);
    });

    test('an expired code or session is refused, and leaves no key', async () => {
      const { saveCode, useCode, logIn, userOf, logOut } = await load('sessions');
      await saveCode('ada', '123456');
      const id = await logIn('ada');
      for (const key of await keys('*')) expect(await master.command('TTL', key)).toBeGreaterThan(500);
      await expire('*');
      expect([await useCode('ada', '123456'), await userOf(id), await logOut(id)]).toEqual([false, null, 0]);
      expect(await keys('*')).toEqual([]);
    });

    test('a login without a user gives a session without one', async () => {
      const { logIn, userOf } = await load('sessions');
      for (const userId of [undefined, null]) expect(await userOf(await logIn(userId))).toBe('');
    });

    test('the advised update keeps the expiry of a session, and does not undo a logout', async () => {
      const { logIn, userOf, logOut } = await load('sessions');
      const options = /Update a session with `SET … (.*?)`/.exec(page)?.[1]?.split(' ') ?? [];
      const id = await logIn('ada');
      const update = (): Promise<unknown> => master.command('SET', `session:${id}`, 'grace', ...options);
      await update();
      expect(await userOf(id)).toBe('grace');
      expect(await master.command('TTL', `session:${id}`)).toBeGreaterThan(0);
      await times(2, () => logOut(id));
      await update();
      expect(await userOf(id)).toBeNull();
    });
  });

  test('runScript() passes a buffer on unchanged', async () => {
    const { runScript, redis } = await load('lock');
    await runScript(redis, "redis.call('SET', KEYS[1], ARGV[1])", ['bytes'], Buffer.of(0xff, 0xfe, 0));
    expect(await master.command('STRLEN', 'bytes')).toBe(3);
  });

  describe("with the clients' keyPrefix", () => {
    const loadWith = (prefix: string, name: string): Promise<Recipes> =>
      load(name, (code) =>
        code.replaceAll(/create\w+\((?:resolver|deployment), \{/g, `$& keyPrefix: '${prefix}',`),
      );

    test('a session and a code are valid only under their own prefix', async () => {
      const [shop, admin] = [await loadWith('shop:', 'sessions'), await loadWith('admin:', 'sessions')];
      const id = await shop.logIn('ada');
      await shop.saveCode('ada', 1);
      expect([await admin.userOf(id), await admin.logOut(id), await admin.useCode('ada', 1)]).toEqual([
        null,
        0,
        false,
      ]);
      expect([await shop.userOf(id), await shop.logOut(id), await shop.useCode('ada', 1)]).toEqual([
        'ada',
        1,
        true,
      ]);
      expect(await keys('*')).toEqual(['shop:code:ada:1']);
    });

    test('the keys of a counter, a lock and a limit have the prefix', async () => {
      const { add } = await loadWith('shop:', 'counter');
      const { withLock } = await loadWith('shop:', 'lock');
      const { isAllowed } = await loadWith('shop:', 'limiter');
      await add('stock', 1, 'delivery');
      // On a busy machine, the limiter can count in the process.
      await until(async () => (await isAllowed('ada', 1000, 60_000)) && (await keys('*limit*')).length > 0);
      expect(await withLock('report', async () => (await keys('*')).toSorted())).toEqual([
        'shop:limit:1000:ada',
        'shop:lock:report',
        'shop:op:stock:delivery',
        'shop:stock',
      ]);
    });
  });

  describe('the lock', () => {
    test('can have the name of its data, and is free again after work that throws', async () => {
      const { withLock } = await load('lock');
      const write = (): Promise<unknown> => master.command('SET', 'order:7', 'paid');
      expect([await withLock('order:7', write), await withLock('order:7', write)]).toEqual(['OK', 'OK']);
      await expect(withLock('order:7', () => Promise.reject(new Error('declined')))).rejects.toThrow(
        'declined',
      );
      expect(await keys('*')).toEqual(['order:7']);
    });

    test('has one owner, which others neither renew nor release, nor an owner whose time is up', async () => {
      const { withLock } = await load('lock');
      const acquire = async (): Promise<() => Promise<unknown>> => {
        const [started, work] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
        const result = withLock('report', () => {
          started.resolve();
          return work.promise;
        });
        await started.promise;
        return () => {
          work.resolve();
          return result;
        };
      };
      const compete = (): Promise<unknown> => withLock('report', async () => 'ran');
      const releaseExpired = await acquire();
      await expire('*');
      const release = await acquire();
      await releaseExpired();
      await master.command('PEXPIRE', 'lock:report', 30_000);
      expect(await times(3, compete)).toEqual(['busy', 'busy', 'busy']);
      expect(await master.command('PTTL', 'lock:report')).toBeLessThanOrEqual(30_000);
      await release();
      expect(await compete()).toBe('ran');
    });

    test('is renewed by a retry', async () => {
      const { withLock } = await load('lock');
      await withLock('connect', async () => {});
      const [replica = ''] = await cluster.replicas();
      await cluster.freeze(replica);
      onTestFinished(() => cluster.thaw(replica));
      const remainingMs = withLock('report', async () =>
        master.command('PTTL', (await keys('*report'))[0] ?? ''),
      );
      const key = await until(async () => (await keys('*report'))[0]);
      // As if the first attempt had waited for 40 s.
      await master.command('PEXPIRE', key, 20_000);
      await master.command('CLIENT', 'KILL', 'TYPE', 'normal');
      await cluster.thaw(replica);
      expect(await remainingMs).toBeGreaterThan(40_000);
    });
  });

  describe('the limiter', () => {
    // On a busy machine, a request that takes 250 ms would be counted by the process, from 0.
    const loadLimiter = (): Promise<Recipes> => load('limiter', (code) => code.replace('250', '20_000'));

    test.each([
      { limit: 5, windowMs: 60_000, expected: 5 },
      { limit: 5, windowMs: 200_000 / 3, expected: 5 },
      { limit: 2.5, windowMs: 60_000, expected: 2 },
      { limit: 0, windowMs: 60_000, expected: 0 },
    ])(
      'passes $expected of the first calls, for $limit in $windowMs ms',
      async ({ limit, windowMs, expected }) => {
        const { isAllowed } = await loadLimiter();
        expect(await passed(20, () => isAllowed('2001:db8::1', limit, windowMs))).toBe(expected);
        const [key = ''] = await keys('*');
        expect(await master.command('PTTL', key)).toBeGreaterThan(30_000);
        await expire('*');
        expect(await passed(20, () => isAllowed('2001:db8::1', limit, windowMs))).toBe(expected);
      },
    );

    test('counts two limits of a key separately, and a window that ends at a fixed time as one', async () => {
      const { isAllowed } = await loadLimiter();
      expect(await passed(20, () => isAllowed('ada', 5, 60_000))).toBe(5);
      let untilMidnightMs = 3_600_000;
      expect(await passed(20, () => isAllowed('ada', 10, untilMidnightMs--))).toBe(10);
    });

    test('counts in the process while Redis does not reply in time, and forgets that count', async () => {
      const { isAllowed } = await load('limiter');
      await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
      onTestFinished(async () => void (await master.command('CLIENT', 'UNPAUSE')));
      expect(await passed(20, () => isAllowed('ada', 5, 60_000))).toBe(5);
      expect(await isAllowed('grace', 1, 100)).toBe(true);
      await until(() => isAllowed('grace', 1, 100));
    });

    test('refuses a window that would limit nothing, or never end', async () => {
      const { isAllowed } = await loadLimiter();
      for (const windowMs of [0, -1, NaN, Infinity, undefined])
        await expect(isAllowed('ada', 5, windowMs)).rejects.toThrow('Invalid windowMs');
      expect(await keys('*')).toEqual([]);
    });

    test('with the advice for logins, counts every attempt of a planned failover, and fails none', async () => {
      const own = await startCluster({ replicas: 2, sentinels: 1, downAfterMs: 60_000 });
      onTestFinished(() => own.stop());
      const [, client = 'quick'] = /login attempts, use `(\w+)` instead of `quick`/.exec(page) ?? [];
      const { isAllowed, resolver } = (await loadRecipe(own, library, 'limiter', (code) =>
        code
          .replace('runScript(quick', `runScript(${client}`)
          .replace('.catch(() => countLocally(name, ttl))', ''),
      )) as Recipes;
      const attempts = (count: number): Promise<number> => passed(count, () => isAllowed('ada', 5, 600_000));
      expect(await attempts(2)).toBe(2);

      const held = new Promise((resolve) => resolver.on('hold', resolve));
      const [during] = await Promise.all([held.then(() => attempts(20)), own.failover()]);
      expect(during).toBe(3);
    });
  });
});
