import assert from 'node:assert/strict';
import type { Address } from '../wire/address.ts';
import { eventually } from '../eventually.ts';
import type { ClusterNode } from '../cluster/member.ts';
import type { Observation, SentinelEvent } from '../cluster/observer.ts';
import { maxInFlight, type Scenario, type ScenarioRun } from './scenario.ts';

const waitPromotionChannel = '+failover-state-wait-promotion';

/** The leading sentinel dies during the failover. */
export const leaders: readonly Scenario[] = [
  {
    title: 'the leading sentinel is killed at the promotion, before the others learn of it',
    run: async (t) => {
      await using observer = await t.cluster.observe({ pollMs: 1000 });
      await loseLeader(t, async () => {
        await t.cluster.failover(t.cluster.name, { via: 0 });
        await observer.waitFor((seen) => seen.kind === 'event' && seen.channel === waitPromotionChannel);
        await t.cluster.stopSentinel(0);
      });
    },
  },
  {
    title: 'the master is killed, then the leading sentinel, and the others repeat the failover',
    // The next failover can start after twice this timeout.
    cluster: { failoverTimeoutMs: 2000 },
    run: async (t) => {
      await using observer = await t.cluster.observe({ pollMs: 1000 });
      await loseLeader(t, async () => {
        await t.cluster.kill(await t.cluster.master());
        const isWaiting = (seen: Observation): seen is SentinelEvent =>
          seen.kind === 'event' && seen.channel === waitPromotionChannel;
        const { sentinel } = await observer.waitFor(isWaiting);
        await t.cluster.stopSentinel(sentinel);
      });
    },
  },
  {
    title: 'the leading sentinel crashes after its election',
    run: (t) => loseLeader(t, () => crashLeader(t, 'crash-after-election')),
  },
  {
    title: 'the leading sentinel crashes after the promotion',
    run: (t) => loseLeader(t, () => crashLeader(t, 'crash-after-promotion')),
  },
];

/** The sentinel may crash before it replies, so wait for its exit instead of the reply. */
async function crashLeader(t: ScenarioRun, when: string): Promise<void> {
  const leader = t.sentinel(0);
  await leader.command('SENTINEL', 'SIMULATE-FAILURE', when);
  const crashed = async (): Promise<boolean> => {
    if (leader.state === 'running') await leader.command('SENTINEL', 'FAILOVER', t.cluster.name);
    return leader.state === 'stopped';
  };
  await eventually(crashed, { timeoutMs: 30_000, what: 'the leading sentinel to crash' });
}

/** Checks that the client ends up on the master that the remaining sentinels agree on. */
async function loseLeader(t: ScenarioRun, lose: () => Promise<void>): Promise<void> {
  const { client, resolver } = await t.start();
  const writer = t.write(client);
  await writer.more(300);
  await lose();
  const agreed = async (): Promise<ClusterNode> => {
    const master = await t.cluster.master();
    const { phase, master: followed } = resolver.topology;
    assert.equal(phase, 'following');
    assert.ok(
      isSame(followed, master),
      `the resolver follows ${followed?.port}, but the sentinels report ${master.port}`,
    );
    return master;
  };
  const master = await eventually(agreed, { timeoutMs: 30_000, what: 'the resolver to follow the majority' });
  await writer.more(500);
  const stats = await t.finish(writer, master);
  const maxFailures = t.capabilities.inFlight === 'rejected' ? 2 * maxInFlight : 0;
  assert.ok(stats.failed <= maxFailures, `${stats.failed} writes failed: ${stats.errors.join('; ')}`);
  assert.equal(stats.hung, 0);
  assert.ok(
    isSame(resolver.topology.master, await t.cluster.master()),
    'the resolver should stay on that master',
  );
  assert.equal(client.isEnded(), false);
}

function isSame(a: Address | undefined, b: Address): boolean {
  return a?.host === b.host && a.port === b.port;
}
