import assert from 'node:assert/strict';
import { eventually } from '../eventually.ts';
import type { Scenario } from './scenario.ts';

/** Features other than plain commands keep working after a failover. */
export const features: readonly Scenario[] = [
  {
    title: 'a subscription is restored on the new master',
    brief: true,
    needs: 'pubSub',
    run: async (t) => {
      const { client, resolver } = await t.start();
      const subscriber = await t.connect(resolver);
      const received = new Set<string>();
      assert.ok(subscriber.subscribe);
      await subscriber.subscribe('events', (message) => received.add(message));
      const old = await t.cluster.master();
      await t.cluster.failover();
      await t.cluster.masterAfter(old);
      // Pub/Sub does not buffer messages, and the subscription is restored just after the connection.
      const receives = async (): Promise<void> => {
        await client.command('PUBLISH', 'events', 'after');
        assert.ok(received.has('after'));
      };
      await eventually(receives, { what: 'a message after the failover' });
    },
  },
  {
    title: 'a blocking command completes on the new master',
    brief: true,
    needs: 'blocking',
    run: async (t) => {
      const { client, resolver } = await t.start();
      const blocked = await t.connect(resolver);
      const popped = blocked.command('BLPOP', 'list', '0');
      popped.catch(() => {});
      const old = await t.cluster.master();
      await t.cluster.failover();
      await t.cluster.masterAfter(old);
      await client.command('SET', 'key', 'value');
      await client.command('RPUSH', 'list', 'item');
      // A client may resend a blocking command even if it rejects other in-flight commands.
      const mayFail = t.capabilities.inFlight === 'rejected';
      const reply = mayFail ? popped.catch(() => blocked.command('BLPOP', 'list', '0')) : popped;
      assert.deepEqual(await reply, ['list', 'item']);
    },
  },
  {
    title: 'a duplicate and its duplicate also follow the master',
    needs: 'duplicate',
    run: async (t) => {
      const { client } = await t.start();
      assert.ok(client.duplicate);
      const child = t.destroyLater(await client.duplicate());
      assert.ok(child.duplicate);
      const grandchild = t.destroyLater(await child.duplicate());
      const writers = [child, grandchild].map((one, i) => t.write(one, { prefix: `${i}:`, perSecond: 300 }));
      await Promise.all(writers.map((writer) => writer.more(50)));
      const old = await t.cluster.master();
      await t.cluster.failover();
      const master = await t.cluster.masterAfter(old);
      await Promise.all(writers.map((writer) => writer.more(100)));
      for (const writer of writers) t.assertLossless(await t.finish(writer, master));
    },
  },
  {
    title: 'a replica client reads from replicas, and from the master while there is none',
    needs: 'replicas',
    run: async (t) => {
      const { client, resolver } = await t.start();
      await client.command('SET', 'key', 'value');
      await eventually(() => resolver.replicas().length === 2, { what: 'both replicas' });
      const reader = await t.connect(resolver, 'replica');
      const role = async (): Promise<unknown> => ((await reader.command('ROLE')) as unknown[])[0];
      await eventually(async () => assert.equal(await role(), 'slave'));
      await eventually(async () => assert.equal(await reader.command('GET', 'key'), 'value'));
      for (const replica of await t.cluster.replicas()) await t.cluster.kill(replica);
      await eventually(async () => assert.equal(await role(), 'master'), { timeoutMs: 20_000 });
      assert.equal(await reader.command('GET', 'key'), 'value');
      for (const node of t.cluster.nodes) if (node.state === 'stopped') await t.cluster.restart(node);
      await eventually(async () => assert.equal(await role(), 'slave'), { timeoutMs: 30_000 });
      assert.equal(reader.isEnded(), false);
    },
  },
];
