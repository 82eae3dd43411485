import { createRequire } from 'node:module';
import { loadRenamed } from '@switchmaster/test-support/renamed-library';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { Cluster as RedisCluster, type Redis } from 'ioredis';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createRedis } from '../src/index.ts';
import { isRedisClass, privateMembers } from '../src/private-members.ts';
import { libraries } from './harness.ts';
import { resolverOf, track } from './support.ts';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

/** Closes the connection while a command is in flight. */
async function interrupt(redis: Redis): Promise<void> {
  await redis.ping();
  redis.blpop('empty', 0).catch(() => {});
  redis.stream.destroy();
  await new Promise((resolve) => redis.once('reconnecting', resolve));
}

test.each(libraries)(
  '%s has all private members, and the check runs no method of a subclass',
  async (_, Base) => {
    using warn = vi.spyOn(process, 'emitWarning');
    class Subclass extends Base {}
    const echo = vi.fn<() => void>();
    Object.assign(Subclass.prototype, { echo });
    expect([Base, RedisCluster].map(isRedisClass)).toEqual([true, false]);
    await interrupt(track(createRedis(resolverOf(cluster), { client: Subclass })));
    expect([...warn.mock.calls, ...echo.mock.calls]).toEqual([]);
  },
);

test.each([...new Set(Object.values(privateMembers).flat())])(
  'a renamed %s is reported once',
  async (name) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    // Strings, the methods of `Promise` and the commands `select()` and `auth()` keep their names.
    const pattern = new RegExp(String.raw`(?<!["'/]|Promise\.)(?!(?:select|auth)\()\b${name}\b`, 'g');
    const entry = createRequire(import.meta.url).resolve('ioredis');
    const client = loadRenamed(entry, /node_modules\/(?:ioredis|denque)\//, pattern) as typeof Redis;
    const redis = track(createRedis(resolverOf(cluster), { client }));
    const clients = [redis, track(redis.duplicate())];
    await eventually(() => clients.every(({ status }) => status === 'connect' || status === 'ready'));
    if (name.startsWith('prev')) await interrupt(redis);
    expect(warn.mock.calls.filter(([message]) => String(message).includes('lacks'))).toEqual([
      [
        expect.stringContaining(`lacks ${name}.`),
        { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_UNSUPPORTED_VERSION' },
      ],
    ]);
  },
);
