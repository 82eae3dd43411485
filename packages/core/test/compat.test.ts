/* oxlint-disable typescript/no-deprecated -- This file tests the deprecated names. */
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import {
  createClientFactory,
  DurableWrites,
  FollowingConnection,
  Outlet,
  ScanCursors,
  type NodeAddress,
} from '../src/index.ts';
import { addressOnly, assertNoLeaks, at, deadAddress, fastResolver, startFakes, within } from './support.ts';

assertNoLeaks();

describe('the option and member names of earlier releases', () => {
  it('work in FollowingConnection', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const moves: (NodeAddress | undefined)[] = [];
    const connection = new FollowingConnection(
      resolver,
      { role: 'master' },
      { leave: (to) => moves.push(to) },
    );
    const socket = await connection.open();
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    fakes.promote(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(moves).toEqual([addressOnly(fakes.replica)]));
    connection.close();
    socket.destroy();
  });

  it('work in connection attempts', async () => {
    await using resolver = fastResolver({ sentinels: [await deadAddress()] });
    const reasons = new Set<string>();
    const owner = { waits: () => reasons.add('owner'), leave() {} };
    const connection = new FollowingConnection(resolver, { role: 'master', endsEarly: true }, owner);
    const attempts = Promise.allSettled([
      connection.open(),
      resolver.connect({ attempt: { waits: () => reasons.add('connect') }, ...within(20_000) }),
    ]);
    await eventually(() => expect(reasons).toEqual(new Set(['owner', 'connect'])));
    connection.close();
    await resolver.close();
    await attempts;
  });

  it('work in createClientFactory()', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const options = { create: () => ({}), close() {} };
    await using clients = createClientFactory(resolver, { ...options, diagnose: () => 'refused' });
    let tries = 0;
    const call = (): Promise<number> =>
      ++tries === 1 ? Promise.reject(new Error('READONLY')) : Promise.resolve(tries);
    expect(await clients.run(call)).toBe(2);

    await using lost = fastResolver({ sentinels: [await deadAddress()] });
    await using impatient = createClientFactory(lost, { ...options, patienceMs: 1 });
    const outcome = impatient.run(call).catch(() => 'timed out');
    expect(await Promise.race([outcome, sleep(5000, 'still waiting', { ref: false })])).toBe('timed out');
  });

  it('work in Outlet, ScanCursors and DurableWrites', async () => {
    const outlet = new Outlet(() => {});
    expect(Outlet.leastPart).toBe(1000);
    // Both are off for a moment after an event-loop stall.
    await eventually(() => expect([outlet.room, outlet.isInTime]).toEqual([1000, true]));
    const cursors = new ScanCursors({ remoteAddress: '10.0.0.1', remotePort: 6379 });
    expect(cursors.toSend(cursors.toReturn('17', '0'))).toBe('17');
    const client = { connection: 1, wait: () => Promise.resolve(1) };
    const writes = new DurableWrites(client, { replicas: 1, timeoutMs: 100 }, () => {});
    const reply = writes.given('set')?.confirmed('set', Promise.resolve('OK'));
    await writes.confirm();
    expect(await reply).toBe('OK');
  });
});
