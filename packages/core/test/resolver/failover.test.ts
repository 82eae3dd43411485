import { eventually, startCluster, retryOnStall, until, type Observer } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import {
  addressOf,
  confirmWrite,
  createClientFactory,
  formatAddress,
  type Resolver,
} from '../../src/index.ts';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import {
  addressOnly,
  sendCommand,
  assertNoLeaks,
  Recorder,
  resolverOf,
  within,
  write,
} from '../support/index.ts';

assertNoLeaks();

/** With a shorter time, the sentinels of a busy machine can mark the new master as down, and fail over again. */
const downAfterMs = 2000;

/** Returns when the resolver moved to the address, and when the sentinels announced it. */
async function movedAndAnnounced(
  { events }: Recorder,
  observer: Observer,
): Promise<{ movedAt: number; announcedAt: number }> {
  await observer.waitFor((seen) => seen.kind === 'event' && seen.channel === '+switch-master');
  const announcedAt = performance.timeOrigin + (observer.firstSwitchMasterAt() ?? 0);
  return { movedAt: events.switch.at(-1)?.at ?? Infinity, announcedAt };
}

/** Increments a counter on the master in a loop. A repeated value means that a confirmed write was lost. */
async function count(resolver: Resolver, isOver: () => boolean): Promise<void> {
  let last = 0;
  while (!isOver()) {
    let leave = (): void => {};
    const left = new Promise<void>((resolve) => (leave = resolve));
    const connection = new RoleConnection(resolver, { role: 'master' }, { reconnect: leave });
    const socket = await connection.open();
    const address = await until(() => addressOf(socket));
    const next = async (): Promise<void> => {
      while (!isOver()) {
        await eventually(() => expect(connection.isHeld).toBe(false), { intervalMs: 1 });
        const number = Number((await sendCommand(socket, 'INCR n')).slice(1));
        if (!(await confirmWrite(resolver, address))) return;
        expect.soft(number).toBeGreaterThan(last);
        last = number;
      }
    };
    try {
      await Promise.race([left, next()]);
    } finally {
      connection.close();
      socket.destroy();
    }
  }
}

// Losses are soft assertions, which fail a test even if a retry passes. Only timing may be retried.
describe('a failover', () => {
  it("that is planned causes a hold, and with switchOn: 'promotion' a move before any sentinel announces it", () =>
    retryOnStall(async () => {
      await using cluster = await startCluster();
      await using observer = await cluster.observe();
      await using resolver = resolverOf(cluster, { switchOn: 'promotion' });
      const recorder = new Recorder(resolver);
      const clients = createClientFactory(resolver, {
        create: (address) => ({ address: formatAddress(address), closed: false }),
        close: (client) => (client.closed = true),
      });
      const old = await cluster.master();
      expect(await write(resolver, 'before')).toBe(old.address);
      const client = await clients.get(within(20_000));
      expect(client.address).toBe(old.address);

      await cluster.failover();
      await eventually(() => expect(recorder.calls).toHaveLength(2));
      const to = resolver.topology.master;
      expect(recorder.calls).toEqual(['hold failover', `move ${to && formatAddress(to)} promotion`]);
      expect.soft(await write(resolver, 'after')).toBe(to && formatAddress(to));
      expect(client.closed).toBe(true);
      expect((await clients.get(within(20_000))).address).toBe(to && formatAddress(to));

      const { movedAt, announcedAt } = await movedAndAnnounced(recorder, observer);
      expect(movedAt).toBeLessThan(announcedAt);
      const master = await cluster.masterAfter(old);
      expect(to).toEqual(addressOnly(master));
      expect.soft(await master.command('MGET', 'before', 'after')).toEqual(['before', 'after']);
      // The old master keeps its role for about ten seconds, which `stale-master` reports.
      await eventually(() => expect(recorder.events['stale-master'].length).toBeGreaterThan(0));
      expect(recorder.events['stale-master'][0]).toMatchObject({ address: addressOnly(old), master: to });
      // No client has written to it since the move.
      const loss = await until(() => recorder.events.loss[0]);
      expect.soft(loss).toMatchObject({ from: addressOnly(old), to, bytes: 0 });
      await eventually(() => expect(resolver.topology.phase).toBe('following'));
      await clients.close();
    }));

  it('holds traffic before the promotion when its leader has 40 ms of latency', () =>
    retryOnStall(async () => {
      await using cluster = await startCluster({ proxied: true });
      for (const sentinel of cluster.sentinelHandles) cluster.proxy(sentinel).delayMs = 40;
      await using resolver = resolverOf(cluster);
      const recorder = new Recorder(resolver);
      const counting = count(resolver, () => recorder.events.loss.length > 0);
      await eventually(async () => expect(await (await cluster.master()).command('GET', 'n')).not.toBeNull());
      await cluster.failover();
      await counting;
      // After a stall, a write may reach the old master. `count()` checks that such a write is never confirmed.
      expect(recorder.events.loss[0]).toMatchObject({ bytes: 0 });
    }));

  it.each(['kill', 'freeze'] as const)(
    'after a %s causes a move, and the old master is not used when it returns',
    (fault) =>
      retryOnStall(async () => {
        await using cluster = await startCluster({ downAfterMs });
        await using resolver = resolverOf(cluster);
        const recorder = new Recorder(resolver);
        const old = await cluster.master();
        expect(await write(resolver, 'before')).toBe(old.address);

        await cluster[fault](old);
        const master = await cluster.masterAfter(old);
        expect.soft(await write(resolver, 'after')).toBe(master.address);
        expect(recorder.calls.at(-1)).toBe(`move ${master.address} announcement`);
        const { downAt, promotedAt = NaN, movedAt = NaN } = recorder.events.switch.at(-1)?.phases ?? {};
        expect(downAt).toBeLessThan(promotedAt);
        expect(promotedAt).toBeLessThanOrEqual(movedAt);

        const calls = recorder.calls.length;
        if (fault === 'kill') await cluster.restart(old);
        else await cluster.thaw(old);
        await eventually(() => expect(recorder.events['stale-master'].length).toBeGreaterThan(0));
        expect.soft(await write(resolver, 'later')).toBe(master.address);
        expect(recorder.calls).toHaveLength(calls);
      }),
  );

  it('that is repeated several times always ends on the latest master', async () => {
    await using cluster = await startCluster();
    await using resolver = resolverOf(cluster);
    const { calls } = new Recorder(resolver);
    await resolver.master(within(20_000));
    for (let round = 1; round <= 3; round++) {
      const old = await cluster.master();
      await cluster.failover();
      const master = await cluster.masterAfter(old);
      expect(await write(resolver, `round${round}`)).toBe(master.address);
    }
    await eventually(() => expect(resolver.topology.phase).toBe('following'));
    // Each election has its own epoch. A busy machine may cause more elections than the test requested.
    const moves = calls.filter((call) => call.startsWith('move')).length;
    expect(moves).toBeGreaterThanOrEqual(3);
    expect(moves).toBeLessThanOrEqual(resolver.topology.configEpoch);
  });
});
