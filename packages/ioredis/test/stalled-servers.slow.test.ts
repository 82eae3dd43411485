import { setTimeout } from 'node:timers/promises';
import { eventually, type Cluster, type ClusterNode, type ClusterSentinel } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { resolverOf, startTestCluster, track } from './support.ts';

/** Longer than the wait for a server that has failed. */
const stallMs = 3500;
/** The test kit shortens it to 1 s. */
const defaultTiltMs = 30_000;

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

async function untilFailoverEnds(cluster: Cluster, leader: ClusterSentinel): Promise<void> {
  await eventually(
    async () =>
      expect(await leader.command('SENTINEL', 'MASTER', cluster.name)).not.toContain('failover-state'),
    { timeoutMs: 2 * defaultTiltMs },
  );
}

test.for([
  ['candidate', 'announcement', defaultTiltMs],
  // With the default TILT, the promotion is undone after traffic has moved, which can lose writes.
  ['leader', 'promotion', 1000],
  ['leader', 'announcement', defaultTiltMs],
] as const)(
  'a planned failover loses no write if the %s stalls, with switchOn %s and a TILT of %i ms',
  { timeout: 120_000 },
  async ([server, switchOn, tiltMs], { skip }) => {
    const cluster = await startTestCluster({ replicas: 1, downAfterMs: 30_000, failoverTimeoutMs: 35_000 });
    const [leader] = cluster.sentinelHandles as [ClusterSentinel];
    const original = await cluster.master();
    const [candidate] = (await cluster.replicas()) as [ClusterNode];
    await leader
      .command('SENTINEL', 'DEBUG', 'TILT-PERIOD', tiltMs)
      .catch(() => skip(tiltMs !== defaultTiltMs, 'Sentinel has no DEBUG subcommand before Redis 7.'));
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
    await untilFailoverEnds(cluster, leader);
    // During a long TILT, the other sentinels undo the promotion.
    const master = server === 'leader' && tiltMs === defaultTiltMs ? original : candidate;
    await eventually(async () => expect(await cluster.master()).toBe(master), { timeoutMs: 20_000 });
    expect(await master.command('GET', 'counter')).toBe(`${writes.length}`);
  },
);
