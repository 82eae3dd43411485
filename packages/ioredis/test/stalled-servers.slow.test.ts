import { setTimeout } from 'node:timers/promises';
import { eventually, type Cluster, type ClusterNode, type ClusterSentinel } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { resolverOf, startTestCluster, track } from './support.ts';

/** Longer than the wait for a server that has failed. */
const stallMs = 3500;

/** Freezes the only replica, and returns once the leader has sent it `REPLICAOF NO ONE`. */
async function stallPromotion(
  cluster: Cluster,
  leader: ClusterSentinel,
  candidate: ClusterNode,
): Promise<void> {
  await cluster.freeze(candidate);
  await leader.command('SENTINEL', 'FAILOVER', cluster.name);
  await eventually(async () =>
    expect(await leader.command('SENTINEL', 'MASTER', cluster.name)).toContain('wait_promotion'),
  );
}

test.each([
  ['candidate', 'promotion'],
  ['leader', 'promotion'],
  ['leader', 'announcement'],
] as const)(
  'a planned failover loses no write if the %s stalls, with switchOn %s',
  async (server, switchOn) => {
    const cluster = await startTestCluster({ replicas: 1, downAfterMs: 30_000, failoverTimeoutMs: 60_000 });
    const [leader] = cluster.sentinelHandles as [ClusterSentinel];
    const [candidate] = (await cluster.replicas()) as [ClusterNode];
    const resolver = resolverOf(cluster, { switchOn });
    const redis = track(createRedis(resolver));
    await redis.ping();

    await stallPromotion(cluster, leader, candidate);
    if (server === 'leader') {
      await cluster.freeze(leader);
      await cluster.thaw(candidate);
    }
    const writes: Promise<number>[] = [];
    const timer = setInterval(() => writes.push(redis.incr('counter')), 50);
    await setTimeout(stallMs);
    clearInterval(timer);
    await cluster.thaw(server === 'leader' ? leader : candidate);

    expect(await Promise.all(writes)).toEqual(writes.map((_, index) => index + 1));
    await eventually(async () => expect(await cluster.master()).toBe(candidate), { timeoutMs: 20_000 });
    expect(await candidate.command('GET', 'counter')).toBe(`${writes.length}`);
  },
);
