import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { startLink } from '../src/benchmark/link.ts';

test('a delayed link delivers the last bytes of a connection that has closed', async () => {
  await using server = createServer((socket) => socket.end('+OK\r\n')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  using link = await startLink({ host: '127.0.0.1', port: (server.address() as AddressInfo).port });
  link.delayMs = 50;
  expect(await text(connect(link.address))).toBe('+OK\r\n');
});
