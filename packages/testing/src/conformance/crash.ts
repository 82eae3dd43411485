import assert from 'node:assert/strict';
import { hasManyLoopbacks } from '../cluster/network.ts';
import { eventually } from '../eventually.ts';
import type { Writer } from '../writer.ts';
import type { Scenario } from './scenario.ts';

/** After a split vote between two sentinels, the election is repeated after twice this timeout. */
const quickReelection = { failoverTimeoutMs: 2000 };

/** The master fails without warning. */
export const crashes: readonly Scenario[] = [
  {
    title: 'the master is killed',
    brief: true,
    run: async (t) => {
      await using observer = await t.cluster.observe();
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(300);
      const old = await t.cluster.master();
      await t.cluster.kill(old);
      const master = await t.cluster.masterAfter(old);
      await writer.more(300);
      t.report({ resumedAfterMs: resumedAfter(observer.promotedAt(master.address), writer) });
      t.assertRecovered(await t.finish(writer, master));
      assert.equal(client.isEnded(), false);
    },
  },
  {
    title: 'the master hangs, and no client returns to it when it resumes',
    run: async (t) => {
      await using observer = await t.cluster.observe();
      const { client, resolver } = await t.start();
      const writer = t.write(client);
      await writer.more(300);
      const old = await t.cluster.master();
      await t.cluster.freeze(old);
      const master = await t.cluster.masterAfter(old);
      await writer.more(300);
      t.report({ resumedAfterMs: resumedAfter(observer.promotedAt(master.address), writer) });
      let switches = 0;
      resolver.on('switch', () => switches++);
      await t.cluster.thaw(old);
      assert.equal(await old.role(), 'master', 'the old master should not be demoted yet');
      const another = await t.connect(resolver);
      const late = t.write(another, { prefix: 'late:', perSecond: 200 });
      await late.more(200);
      t.assertLossless(await t.finish(late, master, 'a client created after the old master resumed'));
      t.assertRecovered(await t.finish(writer, master));
      assert.equal(switches, 0);
      assert.equal(client.isEnded(), false);
    },
  },
  {
    title: 'the master and the first sentinel are killed at the same time',
    cluster: quickReelection,
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const old = await t.cluster.master();
      await Promise.all([t.cluster.kill(old), t.cluster.stopSentinel(0)]);
      const master = await t.cluster.masterAfter(old);
      await writer.more(200);
      t.assertRecovered(await t.finish(writer, master));
    },
  },
  {
    title: 'the first sentinel hangs and the master is killed',
    cluster: quickReelection,
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const old = await t.cluster.master();
      await t.cluster.freeze(t.sentinel(0));
      await t.cluster.kill(old);
      const master = await t.cluster.masterAfter(old);
      await writer.more(200);
      t.assertRecovered(await t.finish(writer, master));
    },
  },
  {
    title: 'the connections to a healthy master are silently dropped',
    // With a single loopback address, the sentinels' connections would be dropped too.
    skip: !hasManyLoopbacks,
    cluster: { proxied: true },
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const master = await t.cluster.master();
      t.cluster.proxy(master).blackholeExisting((source) => source === '127.0.0.1');
      await writer.more(200);
      t.assertRecovered(await t.finish(writer, master));
      assert.equal(client.isEnded(), false);
    },
  },
  {
    title: 'the master restarts before a failover begins',
    cluster: { downAfterMs: 5000 },
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const master = await t.cluster.master();
      await t.cluster.restart(master);
      await writer.more(200);
      await writer.stop();
      // The master has no persistence, so it holds only the writes since its restart.
      assert.equal(writer.pending, 0);
      await eventually(async () => assert.equal(await client.command('GET', 'late'), null));
      await client.command('SET', 'late', 'yes');
      assert.equal(await master.command('GET', 'late'), 'yes');
    },
  },
];

function resumedAfter(promotedAt: number | undefined, writer: Writer): number | undefined {
  return promotedAt && Math.round(writer.resumedAt - promotedAt);
}
