import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { eventually } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import {
  addressOf,
  leastLag,
  sameZone,
  type NodeAddress,
  type ReplicaSelector,
  type Resolver,
} from '../../src/index.ts';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import { addressOnly, assertNoLeaks, fastResolver, startFakes, within } from '../support/index.ts';

assertNoLeaks();

async function readFrom(resolver: Resolver, prefer?: ReplicaSelector): Promise<unknown> {
  const socket = await resolver.connect({ role: 'replica', prefer, ...within(20_000) });
  socket.destroy();
  return addressOf(socket);
}

it('sameZone() reads from the local zone, and from another one when it is down', async () => {
  await using fakes = await startFakes({ replicas: 3 });
  const [, here, there, nowhere] = fakes.nodes;
  if (!here || !there || !nowhere) throw new Error('there are three replicas');
  here.zone = 'a';
  there.zone = 'b';
  there.offset = 10;
  await using resolver = fastResolver({ sentinels: fakes.addresses, prefer: sameZone('a') });
  for (let n = 0; n < 5; n++) expect(await readFrom(resolver)).toEqual(addressOnly(here));
  expect(await readFrom(resolver, leastLag)).toEqual(addressOnly(there));
  await here.close();
  expect([there, nowhere].map(addressOnly)).toContainEqual(await readFrom(resolver));
});

it('a client returns to its zone when the zone recovers', async () => {
  await using fakes = await startFakes({ replicas: 3 });
  const [, here, there, third] = fakes.nodes;
  if (!here || !there || !third) throw new Error('there are three replicas');
  here.zone = 'a';
  await here.refuse();
  await using resolver = fastResolver({ sentinels: fakes.addresses, prefer: sameZone('a') });
  const reported: string[] = [];
  const leave = (to: NodeAddress | undefined): void => void reported.push(`leave for ${to?.port}`);
  const reader = new RoleConnection(
    resolver,
    { role: 'replica' },
    { hold: () => reported.push('hold'), reconnect: leave },
  );
  const socket = await reader.open();
  expect([there, third].map(addressOnly)).toContainEqual(addressOnly(reader.address ?? here));
  await here.accept();
  // Any topology change makes the client choose again.
  for (const sentinel of fakes.sentinels) sentinel.replicas = sentinel.replicas.slice(0, 2);
  await eventually(() => expect(reported).toEqual(['hold', `leave for ${here.port}`]));
  reader.close();
  socket.destroy();
});

it('an error in a replica selector is reported and leaks no connection', async () => {
  await using fakes = await startFakes();
  await using resolver = fastResolver({ sentinels: fakes.addresses });
  const prefer = (): never => {
    throw new Error('no such zone');
  };
  const reading = resolver.connect({ role: 'replica', prefer, attempt: {}, ...within(20_000) });
  await expect(reading).rejects.toMatchObject({
    code: 'INVALID_OPTION',
    message: expect.stringContaining('`prefer` function threw: no such zone') as string,
  });
});

it('does not return a connection that closed while another replica was probed', async () => {
  await using fakes = await startFakes({ replicas: 2 });
  const [, preferred, slow] = fakes.nodes;
  if (!preferred || !slow) throw new Error('there are two replicas');
  preferred.zone = 'a';
  slow.hang();
  const sockets: Socket[] = [];
  const collect = (message: unknown): void => void sockets.push((message as { socket: Socket }).socket);
  subscribe('net.client.socket', collect);
  onTestFinished(() => void unsubscribe('net.client.socket', collect));
  await using resolver = fastResolver({
    sentinels: fakes.addresses,
    prefer: sameZone('a'),
    commandTimeoutMs: 60_000,
  });
  const connecting = resolver.connect({ role: 'replica', ...within(20_000) });
  await eventually(() => expect(JSON.stringify(preferred.received)).toMatch(/role.*hello/i));
  const probes = sockets.filter(({ remotePort }) => remotePort === preferred.port);
  await preferred.close();
  // The client can skip the connection only after it has seen it close.
  await eventually(() => probes.length > 0 && probes.every(({ destroyed }) => destroyed));
  await slow.close();
  const socket = await connecting;
  expect([socket.destroyed, addressOf(socket)]).toEqual([false, addressOnly(fakes.master)]);
  socket.destroy();
});
