/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { DirectWriter } from './direct-writer.ts';

it.each([
  ['bytes', (part: string) => Buffer.from(part)],
  ['texts', (part: string) => part],
])('keeps the order of %s when the send buffer is full, and counts the bytes', async (_, chunkOf) => {
  const { near, far } = await connectPair();
  const writer = new DirectWriter(near);
  const sent: Buffer[] = [];
  const write = (): boolean => {
    const part = `${sent.length}ü€`.repeat(15_001);
    sent.push(Buffer.from(part));
    return writer.write(chunkOf(part));
  };
  let hasRoom = true;
  while (near.writableLength < 200_000 && sent.length < 1000) hasRoom = write();
  expect(hasRoom).toBe(false);
  const received = buffer(far);
  await once(far, 'readable');
  write();
  near.end();
  expect((await received).equals(Buffer.concat(sent))).toBe(true);
  expect(writer.bytesWritten + near.bytesWritten).toBe(Buffer.concat(sent).length);
});

it("does not write to a new connection that reuses a closed socket's descriptor", async () => {
  const old = await connectPair();
  const writers = [new DirectWriter(old.near), new DirectWriter(old.far)];
  await Promise.all([once(old.near.destroy(), 'close'), once(old.far.destroy(), 'close')]);
  const { near, far } = await connectPair();
  for (const writer of writers) expect(writer.write(Buffer.from('late'))).toBe(false);
  expect(await Promise.all([text(near.end()), text(far.end())])).toEqual(['', '']);
});

async function connectPair(): Promise<{ near: Socket; far: Socket }> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const near = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [accepted] = await Promise.all([once(server, 'connection'), once(near, 'connect')]);
  const [far] = accepted as [Socket];
  server.close();
  onTestFinished(() => void [near, far].map((socket) => socket.destroy()));
  return { near, far };
}
