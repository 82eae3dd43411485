import { startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { getRedisToken, SwitchmasterModule } from '../src/index.ts';
import { ioredis } from '../src/ioredis/index.ts';
import { nodeRedis } from '../src/node-redis/index.ts';
import { start } from './applications.ts';

const durable = { timeoutMs: 50 };

test.each([
  ['ioredis', ioredis({ durable })],
  ['node-redis', nodeRedis({ durable })],
])('durable writes of %s without a replica are logged once, with their cause', async (_, client) => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  const { name, sentinels } = cluster;
  await using started = await start([SwitchmasterModule.forRoot({ name, sentinels, client })]);
  const redis = started.app.get<{ incr(key: string): Promise<number> }>(getRedisToken());
  for (let i = 0; i < 3; i++) await expect(redis.incr('key')).rejects.toThrow('NOREPLICAS');
  expect(started.lines.filter((line) => line.includes('rejected'))).toEqual([
    expect.stringMatching(/^warn mymaster: a command was rejected with NOREPLICAS.* 0 of 1 replicas/),
  ]);
});
