import { expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { startTestCluster, resolverOf, track } from './support.ts';

test.each(libraries)(
  '%s: the commands of one event-loop iteration reach the server in a few reads',
  async (_, client) => {
    const cluster = await startTestCluster({ replicas: 0, sentinels: 1 });
    const master = await cluster.master();
    const redis = track(createRedis(resolverOf(cluster), { client }));
    await redis.ping();
    const reads = async (): Promise<number> => {
      const stats = (await master.command('INFO', 'stats')) as string;
      return Number(/total_reads_processed:(\d+)/.exec(stats)?.[1]);
    };
    const before = await reads();
    const replies = await Promise.all(Array.from({ length: 500 }, (_each, n) => redis.set(`key:${n}`, n)));
    expect(replies).toEqual(Array.from({ length: 500 }, () => 'OK'));
    expect((await reads()) - before).toBeLessThan(50);
  },
);
