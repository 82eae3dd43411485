import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { sharedReadBuffer } from './read-buffer.ts';

async function connectPair(): Promise<{ client: Socket; peer: Socket }> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const accepted = once(server, 'connection');
  const client: Socket = connect({ host: '127.0.0.1', port, ...sharedReadBuffer(() => client) });
  const [peer] = (await accepted) as [Socket];
  server.close();
  onTestFinished(() => void [client, peer].map((socket) => socket.destroy()));
  return { client, peer };
}

test('a chunk is not overwritten by a read from another socket', async () => {
  const [a, b] = await Promise.all([connectPair(), connectPair()]);
  a.peer.write('for the first');
  const [first] = (await once(a.client, 'data')) as [Buffer];
  b.peer.write('for the second');
  const [second] = (await once(b.client, 'data')) as [Buffer];
  expect([first.toString(), second.toString()]).toEqual(['for the first', 'for the second']);
});

test('a slow reader gets backpressure, and then all bytes in order', async () => {
  const { client, peer } = await connectPair();
  const sent = Buffer.from(Uint32Array.from({ length: 1_000_000 }, (_, n) => n).buffer);
  peer.end(sent);
  await once(client, 'readable');
  expect(client.readableLength).toBeLessThan(sent.length);
  expect((await buffer(client)).equals(sent)).toBe(true);
});
