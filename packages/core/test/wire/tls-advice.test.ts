import { connect, type Socket } from 'node:net';
import { eventually, selfSignedCertificate, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { createResolver } from '../../src/index.ts';
import { createServers } from '../../src/adapter/servers.ts';
import { assertNoLeaks, fastTimeouts, startServer } from '../support/index.ts';

assertNoLeaks();

const certificate = selfSignedCertificate();
const host = '127.0.0.1';
const crash = (socket: Socket): unknown => socket.once('data', () => socket.destroy());
const hang = (socket: Socket): unknown => socket.resume();

it.each([
  { kind: 'node', tls: undefined, fault: crash, problem: 'disconnected' },
  { kind: 'sentinel', tls: undefined, fault: crash, problem: 'disconnected' },
  { kind: 'node', tls: certificate, fault: hang, problem: 'no TLS handshake' },
] as const)(
  '$problem advises changing `tls` only until the $kind has replied',
  async ({ kind, tls, fault, problem }) => {
    let isUp = false;
    await using server = await startServer((socket) => socket.on('data', () => socket.write('+PONG\r\n')), {
      host,
      ...(tls && { tls }),
    });
    await using port = await startServer(
      (socket) => {
        if (!isUp) return void fault(socket);
        const upstream = connect(server.port, host).on('error', () => {});
        socket
          .on('close', () => upstream.destroy())
          .pipe(upstream)
          .pipe(socket);
      },
      { host },
    );
    const servers = createServers({
      name: 'mymaster',
      sentinels: [port],
      [kind]: { tls: tls && { ca: tls.ca } },
      connectTimeoutMs: 300,
    });
    const ping = async (): Promise<unknown> => {
      using connection = await servers.connect(kind, port);
      return await connection.request('PING');
    };

    await eventually(() => expect(ping()).rejects.toThrow(`\`${kind}.tls\``));
    isUp = true;
    await eventually(ping);
    isUp = false;
    await eventually(() => expect(ping()).rejects.toThrow(new RegExp(`${problem}[^\`]*$`)));
  },
);

it.each([
  [undefined, 'If it is only slow, raise `commandTimeoutMs`.'],
  [
    certificate,
    'It may be overloaded with TLS handshakes. Check its CPU usage before you raise `commandTimeoutMs`.',
  ],
])('a reply timeout names handshakes only if the node uses TLS (%#)', async (tls, advice) => {
  await using master = await startFakeNode({ host, ...(tls && { tls }) });
  await using sentinel = await startFakeSentinel({ host, master });
  master.hang('role');
  const node = { tls: tls && { ca: tls.ca } };
  await using resolver = createResolver({ ...fastTimeouts, name: 'mymaster', sentinels: [sentinel], node });
  await eventually(() => expect(resolver.diagnose()?.message).toContain(`ms. ${advice}`));
});

it('so does the timeout of a TLS node that has never replied, without Sentinel', async () => {
  await using node = await startFakeNode({ host, tls: certificate });
  node.hang('role');
  await using resolver = createResolver({
    ...fastTimeouts,
    nodes: [node],
    node: { tls: { ca: certificate.ca } },
  });
  await eventually(() => expect(resolver.diagnose()?.message).toContain('overloaded with TLS handshakes'));
});
