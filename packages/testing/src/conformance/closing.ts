import assert from 'node:assert/strict';
import { eventually, until } from '../eventually.ts';
import { expectNoLeaks, snapshotHandles } from '../leaks.ts';
import type { Scenario, Started, ScenarioRun } from './scenario.ts';

/** A client can be closed at any moment without leaking connections or timers. */
export const closing: readonly Scenario[] = [
  leakFreeScenario('closes an idle client and a busy client', async (t) => {
    const { client, resolver } = await t.start();
    await client.close();
    const busy = await t.connect(resolver);
    const replies = Array.from({ length: 20 }, (_, i) => busy.command('SET', `key${i}`, 'value'));
    await Promise.all([...replies, busy.close()]);
    return { client: busy, resolver };
  }),
  leakFreeScenario('destroys a client that is not connected yet', async (t) => {
    await t.cluster.stopSentinel(0);
    const resolver = t.resolver({ sentinels: t.cluster.sentinels.slice(0, 1) });
    const client = await t.connect(resolver);
    const pending = client.command('SET', 'key', 'value');
    client.destroy();
    await assert.rejects(pending);
    return { client, resolver };
  }),
  {
    ...leakFreeScenario('destroys a client while there is no master', async (t) => {
      const { client, resolver } = await t.start();
      await t.cluster.kill(await t.cluster.master());
      await until(() => !resolver.topology.verified, { what: 'the loss to be noticed' });
      const pending = client.command('SET', 'key', 'value');
      client.destroy();
      await assert.rejects(pending);
      return { client, resolver };
    }),
    // Without replicas, no failover can start.
    cluster: { replicas: 0 },
  },
  ...(['hold', 'switch'] as const).map((event) =>
    leakFreeScenario(`destroys a client at the ${event} event of a failover`, async (t) => {
      const { client, resolver } = await t.start();
      const writer = t.write(client);
      await writer.more(100);
      resolver.on(event, () => client.destroy());
      const old = await t.cluster.master();
      await t.cluster.failover();
      const master = await t.cluster.masterAfter(old);
      const { lost, hung } = await t.finish(writer, master);
      assert.deepEqual({ lost, hung }, { lost: 0, hung: 0 });
      return { client, resolver };
    }),
  ),
];

function leakFreeScenario(title: string, run: (t: ScenarioRun) => Promise<Started>): Scenario {
  return {
    title,
    run: async (t) => {
      const before = snapshotHandles();
      const { client, resolver } = await run(t);
      await eventually(() => client.isEnded(), { what: 'the client to close' });
      await resolver.close();
      const noConnections = async (): Promise<void> => assert.deepEqual(await t.connections(), []);
      await eventually(noConnections, { what: 'every connection to be closed' });
      await expectNoLeaks(before);
    },
  };
}
