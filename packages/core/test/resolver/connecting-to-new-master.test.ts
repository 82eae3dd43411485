import type { Socket } from 'node:net';
import { eventually, retryOnStall, until } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import type { Resolver } from '../../src/index.ts';
import {
  assertNoLeaks,
  at,
  fastResolver,
  sendCommand,
  startFakes,
  startServer,
  within,
  type Fakes,
} from '../support/index.ts';

assertNoLeaks();

/** Sends the promotion, and returns when the connections for two clients and the resolver have asked for the role. */
async function promoteSlowly(fakes: Fakes, resolver: Resolver): Promise<void> {
  const leader = at(fakes.sentinels, 0);
  await until(() => resolver.topology.sentinels.every(({ state }) => state === 'connected'));
  fakes.replica.hang('role');
  fakes.select(leader, fakes.replica);
  await until(() => fakes.replica.received.some(({ text }) => text === 'ROLE'));
  fakes.promote(leader, fakes.replica);
  await eventually(() => expect(fakes.replica.connections).toBe(3));
}

async function connectTwoClients(resolver: Resolver): Promise<Disposable> {
  return closing(await Promise.all([1, 2].map(() => resolver.connect(within(20_000)))));
}

function closing(sockets: Socket[]): Disposable & { readonly sockets: Socket[] } {
  return { sockets, [Symbol.dispose]: () => sockets.forEach((socket) => socket.destroy()) };
}

const earlyMove = { switchOn: 'promotion', commandTimeoutMs: 20_000, hold: { timeoutMs: 20_000 } } as const;

// The early move and its connections expire, so a stall can leave a client without one.
it('a client gets a connection that was opened before the move, and an unused one is closed', () =>
  retryOnStall(async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...earlyMove });
    using _ = await connectTwoClients(resolver);
    await promoteSlowly(fakes, resolver);
    const { accepted } = fakes.replica;
    const connecting = resolver.connect(within(20_000));
    fakes.replica.resume();
    using client = closing([await connecting]);
    const socket = at(client.sockets, 0);
    expect(await sendCommand(socket, '*1\r\n$4\r\nPING')).toBe('+PONG');
    expect([socket.remotePort, fakes.replica.accepted]).toEqual([fakes.replica.port, accepted]);
    await eventually(() => expect(fakes.replica.connections).toBe(2));
  }));

it('closing the resolver closes the connections that it opened for clients', () =>
  retryOnStall(async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...earlyMove });
    using _ = await connectTwoClients(resolver);
    await promoteSlowly(fakes, resolver);
    await resolver.close();
    await eventually(() => expect(fakes.replica.connections).toBe(0));
  }));

it('ROLE is sent without waiting for the reply to AUTH', async () => {
  await using fakes = await startFakes();
  let received = '';
  await using silent = await startServer(
    (socket) => void socket.on('data', (data) => (received += String(data))),
  );
  for (const sentinel of fakes.sentinels) sentinel.master = { host: silent.host, port: silent.port };
  await using resolver = fastResolver({
    sentinels: fakes.addresses,
    switchOn: 'promotion',
    node: { password: 'secret' },
  });
  await eventually(() => expect(received).toMatch(/AUTH[^]*ROLE/));
  expect(resolver.topology.phase).toBe('discovering');
});

it('a report from before the promotion that arrives after it does not replace the connections', () =>
  retryOnStall(async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...earlyMove });
    using _ = await connectTwoClients(resolver);
    await promoteSlowly(fakes, resolver);
    const { accepted } = fakes.replica;
    const leader = at(fakes.sentinels, 0);
    const group = leader.group('mymaster');
    const reports = (): number =>
      leader.received.filter(({ text }) => /^SENTINEL MASTER /i.test(text)).length;
    for (const state of ['send_slaveof_noone', 'wait_promotion']) {
      group.fields = { ...group.fields, 'failover-state': state };
      const before = reports();
      await until(() => reports() >= before + 2);
    }
    expect(fakes.replica.accepted).toBe(accepted);
  }));
