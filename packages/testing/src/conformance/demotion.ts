import assert from 'node:assert/strict';
import type { Scenario } from './scenario.ts';

/** Roles change without any Sentinel event. */
export const demotions: readonly Scenario[] = [
  {
    title: 'the master is demoted without the sentinels',
    brief: true,
    run: async (t) => {
      const { client } = await t.start();
      const writer = t.write(client);
      await writer.more(200);
      const old = await t.cluster.master();
      const [successor] = await t.cluster.replicas();
      assert.ok(successor);
      await successor.command('REPLICAOF', 'NO', 'ONE');
      await old.command('REPLICAOF', successor.host, successor.port);
      // Writes that the old master acknowledged between the promotion and the demotion are lost with any
      // client, so only later writes are checked.
      const after = t.write(client, { prefix: 'after:' });
      await after.more(500);
      const stats = await t.finish(after, successor, 'writes after the demotion');
      const { lost, failed, hung } = stats;
      assert.deepEqual({ lost, hung }, { lost: 0, hung: 0 });
      if (t.capabilities.refused !== 'rejected') assert.equal(failed, 0, stats.errors.join('; '));
      assert.equal(client.isEnded(), false);
    },
  },
];
