import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Cluster } from './cluster.ts';
import { startCluster } from './start-cluster.ts';
import { eventually } from '../eventually.ts';
import { expectNoLeaks, type HandleCounts, snapshotHandles } from '../leaks.ts';
import type { ClusterNode } from './member.ts';
import { connectRedis, type RedisClient } from '../wire/redis-client.ts';
import { toList } from '../wire/resp.ts';

// Other systems cut only the connections to a member, not those from it.
describe.runIf(process.platform === 'linux')('isolate', () => {
  let before: HandleCounts;
  let cluster: Cluster;
  let master: ClusterNode;
  const clients: RedisClient[] = [];

  beforeEach(async () => {
    before = snapshotHandles();
    // Only two sentinels can vote. After a split vote, they retry after 2 × 2 s.
    cluster = await startCluster({ proxied: true, failoverTimeoutMs: 2000 });
    master = await cluster.master();
  });

  afterEach(async () => {
    for (const one of clients.splice(0)) one.close();
    await cluster.stop();
    await expectNoLeaks(before);
  });

  /** Connects through the proxy, as an application would. */
  async function client(to: { readonly host: string; readonly port: number }): Promise<RedisClient> {
    const one = await connectRedis({ host: to.host, port: to.port, timeoutMs: 30_000 });
    clients.push(one);
    return one;
  }

  test('an isolated master is replaced, and buffered commands arrive after the heal', async () => {
    const writer = await client(master);
    await writer.command('SET', 'key', 'before');
    await cluster.isolate(master);
    let replied = false;
    const late = writer.command('SET', 'key', 'during').finally(() => (replied = true));
    const fresh = await client(master);
    const role = fresh.command('ROLE').finally(() => (replied = true));
    const next = await cluster.masterAfter(master);
    expect(replied).toBe(false);
    expect(await master.role()).toBe('master');
    expect(await next.command('GET', 'key')).toBe('before');
    await cluster.heal();
    expect(await late).toBe('OK');
    expect(toList(await role)[0]).toBe('master');
  });

  test('a master and a sentinel, with the clients: each side has its own view', async () => {
    const minority = cluster.sentinelHandles[0];
    const majority = cluster.sentinelHandles[1];
    if (!minority || !majority) throw new Error('expected three sentinels');
    await cluster.isolate([master, minority], { clients: 'inside' });
    const next = await cluster.masterAfter(master);
    const inside = await client(master);
    expect(await inside.command('SET', 'key', 'lost')).toBe('OK');
    const sentinel = await client(minority);
    expect(await sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')).toEqual([
      master.host,
      String(master.port),
    ]);
    await cluster.heal();
    await eventually(async () =>
      expect(await sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')).toEqual([
        next.host,
        String(next.port),
      ]),
    );
  });

  test('an isolated replica receives no writes from its master', async () => {
    const [replica] = await cluster.replicas();
    if (!replica) throw new Error('expected two replicas');
    await cluster.isolate(replica);
    const writer = await client(master);
    await writer.command('SET', 'key', 'value');
    // The other replica has the write now, so this one would have it too if it were connected.
    expect(await writer.command('WAIT', 1, 20_000)).toBe(1);
    expect(await replica.command('GET', 'key')).toBeNull();
    await cluster.heal();
    await eventually(async () => expect(await replica.command('GET', 'key')).toBe('value'));
  });

  test('drop: resets open connections, and new ones get no reply', async () => {
    const open = await client(master);
    await cluster.isolate(master, { mode: 'drop' });
    await eventually(() => expect(open.open).toBe(false));
    const fresh = await client(master);
    const pong = fresh.command('PING');
    await cluster.heal();
    expect(await pong).toBe('PONG');
  });

  test('refuse: resets open connections and refuses new ones', async () => {
    const open = await client(master);
    await cluster.isolate(master, { mode: 'refuse' });
    await eventually(() => expect(open.open).toBe(false));
    await expect(client(master)).rejects.toThrow('ECONNREFUSED');
    await cluster.heal();
    expect(await (await client(master)).command('PING')).toBe('PONG');
  });

  test('a proxy can delay and cut', async () => {
    const one = await client(master);
    const proxy = cluster.proxy(master);
    proxy.delayMs = 20;
    const sentMs = performance.now();
    await one.command('PING');
    // Only a lower bound, since a busy machine may be later. Timers may fire a fraction early.
    expect(performance.now() - sentMs).toBeGreaterThan(38);
    proxy.cut();
    await eventually(() => expect(one.open).toBe(false));
  });

  test('clients can be on both sides', async () => {
    await cluster.isolate(master, { clients: 'both' });
    const next = await cluster.masterAfter(master);
    const replies = await Promise.all(
      [master, next].map(async (node) => (await client(node)).command('PING')),
    );
    expect(replies).toEqual(['PONG', 'PONG']);
  });
});
