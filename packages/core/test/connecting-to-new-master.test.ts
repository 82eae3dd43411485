import { eventually, until } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import type { Resolver } from '../src/index.ts';
import {
  assertNoLeaks,
  at,
  fastResolver,
  sendCommand,
  startFakes,
  startServer,
  within,
  type Fakes,
} from './support.ts';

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

const longTimeouts = { commandTimeoutMs: 20_000, hold: { timeoutMs: 20_000 } };

it('a client gets a connection that was opened before the move, and an unused one is closed', async () => {
  await using fakes = await startFakes();
  await using resolver = fastResolver({ sentinels: fakes.addresses, ...longTimeouts });
  const old = await Promise.all([1, 2].map(() => resolver.connect(within(20_000))));
  await promoteSlowly(fakes, resolver);
  const { accepted } = fakes.replica;
  const connecting = resolver.connect(within(20_000));
  fakes.replica.resume();
  const socket = await connecting;
  expect(await sendCommand(socket, '*1\r\n$4\r\nPING')).toBe('+PONG');
  expect([socket.remotePort, fakes.replica.accepted]).toEqual([fakes.replica.port, accepted]);
  await eventually(() => expect(fakes.replica.connections).toBe(2));
  for (const one of [socket, ...old]) one.destroy();
});

it('closing the resolver closes the connections that it opened for clients', async () => {
  await using fakes = await startFakes();
  await using resolver = fastResolver({ sentinels: fakes.addresses, ...longTimeouts });
  const old = await Promise.all([1, 2].map(() => resolver.connect(within(20_000))));
  await promoteSlowly(fakes, resolver);
  await resolver.close();
  await eventually(() => expect(fakes.replica.connections).toBe(0));
  for (const one of old) one.destroy();
});

it('ROLE is sent without waiting for the reply to AUTH', async () => {
  await using fakes = await startFakes();
  let received = '';
  await using silent = await startServer(
    (socket) => void socket.on('data', (data) => (received += String(data))),
  );
  for (const sentinel of fakes.sentinels) sentinel.master = { host: silent.host, port: silent.port };
  await using resolver = fastResolver({ sentinels: fakes.addresses, node: { password: 'secret' } });
  await eventually(() => expect(received).toMatch(/AUTH[^]*ROLE/));
  expect(resolver.topology.phase).toBe('discovering');
});
