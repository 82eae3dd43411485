import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { connectAll, readFrom, startProxy, startWriter } from './support.ts';

/** The clients and the proxy share one event loop, so on a busy machine most attempts have a stall. */
const tries = 10;

it(
  'a hundred clients keep their connections and their writes through a planned failover',
  { timeout: tries * 30_000 },
  () =>
    retryIfRejected(async () => {
      await using cluster = await startCluster();
      await using proxy = await startProxy(cluster);
      const clients = await connectAll(proxy, 100);
      let next = 0;
      const set = async (key: string, value: string): Promise<unknown> =>
        await clients[next++ % clients.length]?.command('SET', key, value);
      // A server that lacks one of these commands replies with an error, which must not affect the session either.
      const recentCommands = [
        'MSETEX 1 b 1 EX 100',
        'VSIM v VALUES 2 1 0',
        'DELIFEQ lock token',
        'JSON.GET a',
      ];
      for (const [index, command] of recentCommands.entries())
        await clients[index]?.command(...command.split(' ')).catch(() => {});
      const writer = startWriter(set, { maxPending: 100 });
      await writer.more(500);
      const old = await cluster.master();
      await cluster.failover();
      const master = await cluster.masterAfter(old);
      // After a stall the proxy may close its clients, so wait for attempts and not for acknowledgements.
      const target = next + 600;
      await eventually(() => expect(next).toBeGreaterThan(target));
      await writer.stop();
      expectLossless(await writer.check(readFrom(master)));
      expect(clients.every(({ open }) => open)).toBe(true);
      expect(proxy.stats.cut).toBe(0);
      for (const client of clients) client.close();
    }, tries),
);

it('a planned failover that loses a write closes only the client of that write', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const old = await cluster.settled();
  const [replica] = await cluster.replicas();
  await using proxy = await startProxy(cluster);
  const [writer, reader, idle] = await connectAll(proxy, 3);
  // With a wrong password, the replica cannot resume replication.
  await replica?.command('CONFIG', 'SET', 'masterauth', 'wrong');
  await old.command('CLIENT', 'KILL', 'TYPE', 'replica');
  await writer?.command('SET', 'key', 'value');
  await reader?.command('GET', 'other');
  await cluster.failover();
  const master = await cluster.masterAfter(old);
  expect(await master.command('EXISTS', 'key')).toBe(0);
  await eventually(() => expect(writer?.open).toBe(false));
  for (const client of [reader, idle]) {
    expect(await client?.command('CONFIG', 'GET', 'port')).toEqual(['port', `${master.port}`]);
    client?.close();
  }
});
