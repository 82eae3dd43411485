import { supportsZones } from '@switchmaster/test-support/server-version';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { addressOf, createResolver, sameZone } from '../../src/index.ts';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import { addressOnly, assertNoLeaks, within } from '../support/index.ts';

assertNoLeaks();

test.runIf(supportsZones)(
  'a replica client reads in its zone, fails over to another zone, and returns',
  async () => {
    const cluster = await startCluster({ replicas: 2, sentinels: 1 });
    const master = await cluster.settled();
    const [other, near] = cluster.nodes.filter((node) => node !== master);
    if (!other || !near) throw new Error('there are two replicas');
    for (const [node, zone] of [[other, 'a'] as const, [near, 'b'] as const]) {
      await node.command('CONFIG', 'SET', 'availability-zone', zone);
      await node.command('CONFIG', 'REWRITE');
    }
    const { name, sentinels } = cluster;
    const resolver = createResolver({ name, sentinels, prefer: sameZone('b') });
    const read = async (): Promise<unknown> => {
      const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
      socket.destroy();
      return addressOf(socket);
    };
    for (let n = 0; n < 8; n++) expect(await read()).toEqual(addressOnly(near));
    await cluster.kill(near);
    expect(await read()).toEqual(addressOnly(other));

    const left: unknown[] = [];
    const reader = new RoleConnection(resolver, { role: 'replica' }, { reconnect: (to) => left.push(to) });
    const socket = await reader.open();
    expect(reader.address).toEqual(addressOnly(other));
    await cluster.restart(near);
    await eventually(() => expect(left).toEqual([addressOnly(near)]));
    reader.close();
    socket.destroy();
    await resolver.close();
    await cluster.stop();
  },
);
