import assert from 'node:assert/strict';
import { eventually } from '../eventually.ts';
import type { Scenario, ScenarioRun } from './scenario.ts';
import type { ConnectWithCredentials, RotatingClient } from './types.ts';

const username = 'app';
const oldPassword = 'old-secret';
const newPassword = 'new-secret';

/** The default user is disabled, so that a connection without the right credentials cannot go unnoticed. */
const cluster = { nodeUsers: ['user default off', `user ${username} on >${oldPassword} ~* &* +@all`] };

/** The password is rotated by one of the client library's methods: before, during and after a planned failover. */
export function rotations(method: string, connect: ConnectWithCredentials): readonly Scenario[] {
  return (['before', 'during', 'after'] as const).map((when) => ({
    title: `the password is rotated with ${method} ${when} a failover`,
    cluster,
    ...(when === 'during' && { brief: true }),
    run: async (t) => {
      const { name, sentinels } = t.cluster;
      const client = await connect({ name, sentinels }, { username, password: oldPassword });
      const writer = t.write(t.destroyLater(client));
      await writer.more(100);
      await onAllNodes(t, 'ACL', 'SETUSER', username, `>${newPassword}`);
      const old = await t.cluster.master();

      if (when === 'before') {
        await client.setPassword(newPassword);
        await revokeOldPassword(t);
        // Connections that the resolver opened earlier would hide a stale password.
        for (const replica of await t.cluster.replicas())
          await replica.command('CLIENT', 'KILL', 'USER', username);
      }
      await t.cluster.failover();
      if (when === 'during') await client.setPassword(newPassword);
      const master = await t.cluster.masterAfter(old);
      await writer.more(100);
      if (when === 'after') await client.setPassword(newPassword);
      await revokeOldPassword(t);
      await writer.more(100);

      t.assertLossless(await t.finish(writer, master));
      await assertReconnects(t, client);
      assert.equal(await master.command('GET', 'reconnected'), 'yes');
    },
  }));
}

async function assertReconnects(t: ScenarioRun, client: RotatingClient): Promise<void> {
  assert.equal(await client.command('ACL', 'WHOAMI'), username);
  await onAllNodes(t, 'CLIENT', 'KILL', 'USER', username);
  await eventually(() => client.command('SET', 'reconnected', 'yes'), {
    what: 'the client to reconnect with the new password',
  });
  assert.equal(await client.command('ACL', 'WHOAMI'), username);
}

function revokeOldPassword(t: ScenarioRun): Promise<void> {
  return onAllNodes(t, 'ACL', 'SETUSER', username, 'resetpass', `>${newPassword}`);
}

/** ACL changes are not replicated. */
async function onAllNodes(t: ScenarioRun, ...args: readonly string[]): Promise<void> {
  await Promise.all(t.cluster.nodes.map((node) => node.command(...args)));
}
