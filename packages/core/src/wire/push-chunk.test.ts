import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { pushChunk } from './push-chunk.ts';

/** A socket, and a stream that receives its bytes through `pushChunk()`. */
async function connectPair(): Promise<{ near: Readable; far: Socket }> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const accepted = once(server, 'connection');
  const socket = connect({ host: '127.0.0.1', port });
  const near = new Readable({ read: () => void socket.resume() });
  socket.on('data', (chunk: Buffer) => pushChunk(near, chunk) || socket.pause());
  socket.on('end', () => near.push(null));
  const [far] = (await accepted) as [Socket];
  server.close();
  onTestFinished(() => void [socket, far].map((end) => end.destroy()));
  return { near, far };
}

test('bytes pushed before there is a listener are buffered and delivered first', async () => {
  const stream = new Readable({ read() {} }).resume();
  pushChunk(stream, Buffer.from('first '));
  const received: string[] = [];
  stream.on('data', (chunk) => received.push(String(chunk)));
  pushChunk(stream, Buffer.from('second'));
  stream.push(null);
  await once(stream, 'end');
  expect(received.join('')).toBe('first second');
});

test('a slow reader receives a large stream complete and in order', async () => {
  const { near, far } = await connectPair();
  const sent = Buffer.from(Uint32Array.from({ length: 1_000_000 }, (_, n) => n).buffer);
  far.end(sent);
  // Nothing reads yet, so the stream fills up and applies backpressure.
  await once(near, 'readable');
  expect(near.readableLength).toBeLessThan(sent.length);
  expect((await buffer(near)).equals(sent)).toBe(true);
});
