import { once } from 'node:events';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { eventually, startCluster, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { describe, expect, test } from 'vitest';
import { addressOf, createResolver, formatAddress } from '../../src/index.ts';
import { loopback, fastResolver } from '../support/index.ts';

describe('a dead connection', () => {
  test('to a healthy master is detected, and client sockets are destroyed so that they reconnect', async (context) => {
    requireLoopbacks(context);
    await using cluster = await startCluster({ proxied: true });
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    const socket = await resolver.connect();
    const faults: unknown[] = [];
    const moves: unknown[] = [];
    socket.on('error', (error) => faults.push(error));
    resolver.follow({ hold: (why) => moves.push(why), move: (to) => moves.push(to), release: () => {} });
    const master = await cluster.master();

    const closed = new Promise((resolve) => socket.once('close', resolve));
    cluster.proxy(master).blackholeExisting((source) => source === '127.0.0.1');
    await closed;

    expect(faults).toMatchObject([
      { code: 'MASTER_UNREACHABLE', message: expect.stringContaining(master.address) as unknown },
    ]);
    const again = await resolver.connect();
    const address = addressOf(again);
    expect(address && formatAddress(address)).toBe(master.address);
    again.write('PING\r\n');
    expect(String((await once(again, 'data'))[0])).toBe('+PONG\r\n');
    again.destroy();
    expect(moves).toEqual([]);
  });

  test('is not assumed if the master was slow for all connections', async () => {
    await using master = await startFakeNode({ host: loopback });
    await using sentinel = await startFakeSentinel({ host: loopback, master });
    await using resolver = fastResolver({ sentinels: [sentinel], commandTimeoutMs: 4000 });
    const socket = await resolver.connect();
    const queried = (): number => master.received.filter(({ text }) => text === 'ROLE').length;

    master.hang('role');
    const before = queried();
    // One ROLE on the old connection, then one on a new connection after two seconds without a reply. The reply times
    // out two seconds later.
    await eventually(() => expect(queried()).toBe(before + 2));
    master.resume();
    await eventually(() => expect(queried()).toBeGreaterThan(before + 6));

    expect([socket.destroyed, resolver.topology.phase]).toEqual([false, 'following']);
    socket.destroy();
  });
});
