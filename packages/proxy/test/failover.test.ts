import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { connectAll, readFrom, startProxy, write } from './support.ts';

it('a hundred clients keep their connections and their writes through a planned failover', () =>
  retryIfRejected(async () => {
    await using cluster = await startCluster();
    await using proxy = await startProxy(cluster);
    const clients = await connectAll(proxy, 100);
    let turn = 0;
    const set = async (key: string, value: string): Promise<unknown> =>
      await clients[turn++ % clients.length]?.command('SET', key, value);
    const writer = write(set, { maxPending: 100 });
    await writer.more(500);
    const old = await cluster.master();
    await cluster.failover();
    const master = await cluster.masterAfter(old);
    await writer.more(500);
    await writer.stop();
    expectLossless(await writer.check(readFrom(master)));
    expect(clients.every(({ open }) => open)).toBe(true);
    expect(proxy.stats.cut).toBe(0);
    for (const client of clients) client.close();
  }));
