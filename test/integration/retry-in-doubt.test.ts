// Runs `retryInDoubt()` around each kind of batch of each library.

import { retryInDoubt } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { Batch } from '@valkey/valkey-glide';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';

let cluster: Cluster;
let master: ClusterNode;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
beforeEach(async () => void (await master.command('FLUSHALL')));
afterAll(() => cluster.stop());

interface Options {
  readonly durable?: { readonly timeoutMs: number };
}
type Write = () => Promise<unknown>;
type Connect = (options: Options) => Promise<Write>;

const ignore = (): void => {};
const deployment = (): Pick<Cluster, 'name' | 'sentinels'> => ({
  name: cluster.name,
  sentinels: cluster.sentinels,
});

function ioredis(write: (redis: Redis) => Promise<unknown>): Connect {
  return async (options) => {
    const redis = createRedis(deployment(), options).on('error', ignore);
    onTestFinished(() => redis.disconnect());
    await redis.ping();
    return () => write(redis);
  };
}

function nodeRedis(method: 'exec' | 'execAsPipeline'): Connect {
  return async (options) => {
    const client = await createClient(deployment(), options).on('error', ignore).connect();
    onTestFinished(() => client.destroy());
    return () => client.multi().get('other').sAdd('set', 'a')[method]();
  };
}

function glide(isAtomic: boolean, raiseOnError: boolean): Connect {
  return async (options) => {
    const client = createGlideClient(deployment(), { ...options, requestTimeout: 30_000 });
    onTestFinished(() => client.close());
    await client.ping();
    return () => client.exec(new Batch(isAtomic).get('other').sadd('set', ['a']), raiseOnError);
  };
}

const transaction = [['multi'], ['sadd', 'set', 'a'], ['exec']];

/** These two resolve with their errors. */
const ioredisPipeline = ioredis((redis) => redis.pipeline().get('other').sadd('set', 'a').exec());
const glidePipeline = glide(false, false);

/** Resets the connection while the master has the write, and has not run it. */
async function resetDuring(write: Write, beforeReset: () => unknown = ignore): Promise<unknown> {
  await master.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  const reset = async (): Promise<void> => {
    const id = await eventually(async () => {
      const [, blocked] =
        /^id=(\d+) .* flags=x?b .* cmd=(?:sadd|exec)/m.exec(
          (await master.command('CLIENT', 'LIST')) as string,
        ) ?? [];
      expect(blocked).toBeDefined();
      return blocked as string;
    });
    await beforeReset();
    await master.command('CLIENT', 'KILL', 'ID', id);
  };
  const [result] = await Promise.all([write(), reset().finally(() => master.command('CLIENT', 'UNPAUSE'))]);
  return result;
}

describe.each<[string, Connect]>([
  ['a pipeline of ioredis', ioredisPipeline],
  ['a transaction of ioredis', ioredis((redis) => redis.multi().get('other').sadd('set', 'a').exec())],
  ['a transaction in a pipeline of ioredis', ioredis((redis) => redis.pipeline(transaction).exec())],
  ['a pipeline of node-redis', nodeRedis('execAsPipeline')],
  ['a transaction of node-redis', nodeRedis('exec')],
  ['a pipeline of GLIDE', glidePipeline],
  ['a pipeline of GLIDE with raiseOnError', glide(false, true)],
  ['a transaction of GLIDE', glide(true, false)],
  ['a transaction of GLIDE with raiseOnError', glide(true, true)],
])('%s', (_, connect) => {
  test('that is in flight at a reset has run when the call resolves', async () => {
    const write = vi.fn<Write>(await connect({}));
    await resetDuring(() => retryInDoubt(write));
    expect(await master.command('SMEMBERS', 'set')).toEqual(['a']);
    expect(write).toHaveBeenCalledTimes(2);
  });

  test('that is refused without a replica is rejected, and not repeated', async () => {
    const write = vi.fn<Write>(await connect({ durable: { timeoutMs: 10 } }));
    await expect(retryInDoubt(write)).rejects.toThrow(/^NOREPLICAS/);
    expect(write).toHaveBeenCalledOnce();
    expect(await master.command('SMEMBERS', 'set')).toEqual([]);
  });

  test('that stays in doubt is rejected after five attempts', async () => {
    await master.command('ACL', 'SETUSER', 'default', '-wait');
    onTestFinished(async () => void (await master.command('ACL', 'SETUSER', 'default', '+wait')));
    const write = vi.fn<Write>(await connect({ durable: { timeoutMs: 10 } }));
    await expect(retryInDoubt(write)).rejects.toMatchObject({ code: 'IN_DOUBT' });
    expect(write).toHaveBeenCalledTimes(5);
  });
});

describe.each([
  ['ioredis', ioredisPipeline],
  ['GLIDE', glidePipeline],
])('a pipeline of %s', (_, connect) => {
  test("keeps the server's error in its results", async () => {
    await master.command('SET', 'set', 'a string');
    const write = vi.fn<Write>(await connect({}));
    expect(String(await retryInDoubt(write))).toContain('WRONGTYPE');
    expect(write).toHaveBeenCalledOnce();
  });

  test('is rejected if the server refuses its retry', async () => {
    const write = await connect({});
    const setMaxMemory = (bytes: number): Promise<unknown> =>
      master.command('CONFIG', 'SET', 'maxmemory', bytes);
    onTestFinished(async () => void (await setMaxMemory(0)));
    const result = resetDuring(
      () => retryInDoubt(write),
      () => setMaxMemory(1),
    );
    await expect(result).rejects.toMatchObject({
      code: 'IN_DOUBT',
      cause: { message: expect.stringContaining('OOM') as string },
    });
  });
});
