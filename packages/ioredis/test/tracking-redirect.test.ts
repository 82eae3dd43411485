import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { libraries } from './harness.ts';
import { controlFailover, resolverOf, track } from './support.ts';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

describe.each([
  ...libraries.map(([name, client]) => ({ name, client, protocol: 2 as const })),
  { name: 'ioredis', client: Redis, protocol: 3 as const },
])('$name with RESP$protocol, in a planned move', ({ client, protocol }) => {
  test.each([
    { channel: '__redis__:invalidate', isPending: false, expected: ['close', 'ready'] },
    { channel: '__redis__:invalidate', isPending: true, expected: ['close', 'ready'] },
    { channel: 'news', isPending: false, expected: ['ready'] },
  ])(
    'a subscriber of $channel emits $expected (pending: $isPending)',
    async ({ channel, isPending, expected }) => {
      const control = controlFailover(resolverOf(cluster));
      const redis = track(createRedis(control.resolver, { client, protocol }));
      await redis.client('ID');
      if (isPending) control.hold();
      const subscribed = redis.subscribe(channel);
      if (!isPending) await subscribed;
      const events: string[] = [];
      for (const event of ['close', 'ready']) redis.on(event, () => events.push(event));
      control.move({ host: 'next', port: 6379 });
      await eventually(() => expect(events).toEqual(expected));
      await subscribed;
    },
  );
});
