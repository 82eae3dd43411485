import assert from 'node:assert/strict';
import { eventually } from '../eventually.ts';
import { blockEventLoop } from '../stalls/stall.ts';
import type { Scenario } from './scenario.ts';

/** Planned failovers: the old master stays alive, so no write may be lost. */
export const planned: readonly Scenario[] = [
  {
    title: 'a planned failover loses, fails and duplicates no writes',
    brief: true,
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      const counter = t.write(client, { set: () => client.command('INCR', 'counter'), perSecond: 200 });
      await writer.more(300);
      const old = await t.cluster.master();
      await t.cluster.failover();
      const master = await t.cluster.masterAfter(old);
      await writer.more(300);
      await counter.stop();
      const stats = await t.finish(writer, master);
      t.assertLossless(stats);
      assert.equal(
        Number(await master.command('GET', 'counter')),
        counter.acked,
        'each INCR ran exactly once',
      );
      assert.equal(client.isEnded(), false);
    },
  },
  {
    title: 'a process that stalls during the promotion does not write to the old master afterwards',
    run: async (t) => {
      const { client, resolver } = await t.start();
      const old = await t.cluster.master();
      const written = new Promise<unknown>((resolve) => {
        const undo = resolver.on('topology', () => {
          if (!resolver.topology.candidate) return;
          undo();
          // Some clients send a command immediately, others at the end of the event-loop iteration.
          const early = client.command('SET', 'early', '1');
          blockEventLoop(maxPromotionDelayMs);
          resolve(Promise.all([early, client.command('SET', 'late', '1')]));
        });
      });
      await t.cluster.failover();
      await written;
      assert.equal(await old.command('EXISTS', 'late'), 0);
      const master = await t.cluster.masterAfter(old);
      assert.equal(await master.command('EXISTS', 'early', 'late'), 2);
    },
  },
  {
    title: 'a second failover right after the first ends on the last master',
    cluster: { replicas: 3 },
    run: async (t) => {
      const { client, resolver } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const first = await t.cluster.master();
      await t.cluster.failover();
      const second = await t.cluster.masterAfter(first);
      let switches = 0;
      resolver.on('switch', () => switches++);
      // Use another leader: the first one needs about a second more to finish its failover.
      const third = await t.failOver(second, 1);
      const late = t.write(client, { prefix: 'late:' });
      await late.more(200);
      t.assertLossless(await t.finish(late, third, 'writes after the second failover'));
      // The third master may lack writes made on the second master, because the replicas had not synced with
      // the second yet. The first leader may also demote the third master. Each master change closes a
      // connection that may have a `WAIT` in flight.
      const { failed, hung, errors } = await t.finish(writer, third);
      assert.equal(hung, 0);
      const message = `${failed} writes failed in ${switches} switches: ${errors.join('; ')}`;
      assert.ok(failed <= t.maxFailures * switches, message);
    },
  },
  {
    title: 'consecutive failovers lose no writes and leak no connections',
    // By default, Sentinel reconfigures one replica at a time, which takes a second each.
    cluster: { replicas: 4, sentinelConfig: { 'sentinel parallel-syncs mymaster': '4' } },
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const before = (await t.connections()).length;
      let master = await t.cluster.master();
      for (let round = 0; round < 4; round++) {
        master = await t.failOver(master, round % 3);
        await t.waitForReplicas(master);
        await writer.more(1);
      }
      await writer.more(100);
      t.assertLossless(await t.finish(writer, master));
      // The resolver keeps a connection to an old master until the old master is demoted.
      await t.cluster.settled();
      const hasNoExtraConnections = async (): Promise<boolean> => (await t.connections()).length <= before;
      await eventually(hasNoExtraConnections, {
        timeoutMs: 30_000,
        intervalMs: 200,
        what: 'no more connections than before',
      });
    },
  },
  {
    title: 'a failover of another master name does not affect the client',
    cluster: { names: ['mymaster', 'other'], replicas: 1 },
    run: async (t) => {
      const { client, resolver } = await t.start();
      const seen: string[] = [];
      for (const event of ['hold', 'switch', 'release'] as const) resolver.on(event, () => seen.push(event));
      const id = await client.command('CLIENT', 'ID');
      const writer = t.write(client);
      await writer.more(200);
      const other = await t.cluster.master('other');
      await t.cluster.failover('other');
      await t.cluster.masterAfter(other);
      await writer.more(200);
      t.assertLossless(await t.finish(writer, await t.cluster.master()));
      assert.deepEqual(seen, []);
      assert.equal(await client.command('CLIENT', 'ID'), id, 'the client should keep its connection');
    },
  },
  {
    title: 'transactions and pipelines run completely and exactly once during a failover',
    brief: true,
    run: async (t) => {
      const { client } = await t.start();
      const steps = (key: string): string[][] => [
        ['INCR', `${key}:a`],
        ['INCR', `${key}:b`],
      ];
      const options = { perSecond: 200, maxPending: 20 };
      const multi = t.write(client, { ...options, set: () => client.multi(steps('multi')) });
      const pipeline = t.write(client, { ...options, set: () => client.pipeline(steps('pipeline')) });
      await multi.more(50);
      const old = await t.cluster.master();
      await t.cluster.failover();
      const master = await t.cluster.masterAfter(old);
      await multi.more(50);
      await Promise.all([multi.stop(), pipeline.stop()]);
      const values = await master.command('MGET', 'multi:a', 'multi:b', 'pipeline:a', 'pipeline:b');
      const [m, p] = [String(multi.acked), String(pipeline.acked)];
      assert.deepEqual(values, [m, m, p, p]);
      assert.deepEqual([multi.failed, pipeline.failed, multi.pending, pipeline.pending], [0, 0, 0, 0]);
    },
  },
];

/** The longest time from replica selection to promotion. Sentinel's timer runs at least ten times a second. */
const maxPromotionDelayMs = 150;
