import { setImmediate } from 'node:timers/promises';
import { startCluster, type Cluster } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { track } from './support.ts';

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  await (await cluster.master()).command('SET', 'text', 'a');
});

afterAll(() => cluster.stop());

/** Like `@nestjs/observe`, returns a promise that it derives from each method's result. */
function traced(client: Redis, endSpan: (method: PropertyKey) => void = () => {}): Redis {
  return new Proxy(client, {
    get(_, key, receiver): unknown {
      const member: unknown = Reflect.get(client, key);
      if (typeof member !== 'function' || key === 'constructor') return member;
      return (...args: unknown[]): unknown => {
        const result: unknown = member.apply(receiver, args);
        return result instanceof Promise ? result.finally(() => endSpan(key)) : result;
      };
    },
  });
}

describe.each(libraries)('%s behind a tracing Proxy', (_, client) => {
  const open = (enableAutoPipelining = false): Redis =>
    track(
      createRedis({ name: cluster.name, sentinels: cluster.sentinels }, { client, enableAutoPipelining }),
    );

  test.each<[string, (redis: Redis) => Promise<unknown>, string]>([
    ['command', (redis) => redis.lpop('text'), 'WRONGTYPE'],
    ['pipeline', (redis) => redis.pipeline().lpop('text').exec(), 'WRONGTYPE'],
    ['automatic pipeline', (redis) => redis.lpop('text'), 'WRONGTYPE'],
    ['transaction', (redis) => redis.multi().call('INCR').exec(), 'EXECABORT'],
  ])('reports a failed %s only to the caller', async (kind, send, code) => {
    const onUnhandled = vi.fn<() => void>();
    process.on('unhandledRejection', onUnhandled);
    onTestFinished(() => void process.off('unhandledRejection', onUnhandled));
    const redis = traced(open(kind === 'automatic pipeline'));
    for (const when of ['while connecting', 'when ready'])
      expect(await send(redis).then(String, String), `sent ${when}`).toContain(code);
    await setImmediate();
    expect(onUnhandled).not.toHaveBeenCalled();
  });

  test('still gives the Proxy a promise for each command of a pipeline', async () => {
    const spans: PropertyKey[] = [];
    const redis = traced(open(), (method) => spans.push(method));
    await redis.pipeline().get('text').get('text').exec();
    await setImmediate();
    expect(spans).toEqual(['sendCommand', 'sendCommand']);
  });
});
