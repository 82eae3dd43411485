// A node accepts a connection without a handshake, ignores one probe, and responds to the next.
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { until } from '@switchmaster/testing';
import { createResolver } from '../../src/index.ts';

const [handshakes, probes]: [Socket[], Socket[]] = [[], []];
const server = createServer((socket) =>
  socket
    .on('error', () => {})
    .once('data', (bytes) => {
      if (bytes[0] === 0x16) handshakes.push(socket);
      else if (probes.push(socket) > 1) socket.destroy();
    }),
);
await once(server.listen(0, '127.0.0.1'), 'listening');
const nodes = [{ host: '127.0.0.1', port: (server.address() as AddressInfo).port }];
const resolver = createResolver({ nodes, node: { tls: true, password: 'secret' }, connectTimeoutMs: 400 });
resolver.on('error', () => {});
await until(() => handshakes.length > 1);
await resolver.close();
server.close();
for (const socket of [...handshakes, ...probes]) socket.destroy();
