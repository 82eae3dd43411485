import { once } from 'node:events';
import { stat } from 'node:fs/promises';
import { Duplex } from 'node:stream';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { now } from '../../src/clock.ts';
import { polledThrough, recentMs } from '../../src/event-loop/poll-clock.ts';
import { createFailoverStream, type Resolver } from '../../src/index.ts';
import { markAddress } from '../../src/wire/socket-address.ts';
import { fullPoll } from '../support/full-poll.ts';
import { untilClockIsQuiet } from '../support/quiet-clock.ts';

beforeAll(untilClockIsQuiet);

const iteration = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** A stream on a socket in memory. */
async function connect(): Promise<{ stream: Duplex; socket: Duplex }> {
  const master = { host: 'master', port: 6379 };
  const socket = Object.assign(new Duplex({ read() {}, write: (_, __, done) => done() }), { ref() {} });
  const resolver = {
    name: 'full-chunk',
    topology: { phase: 'following', verified: true, master, sentinels: [], replicas: [] },
    on: () => () => {},
    follow: () => () => {},
    connect: () => Promise.resolve(markAddress(socket as never, master)),
  };
  const stream = createFailoverStream(resolver as unknown as Resolver);
  onTestFinished(() => void stream.destroy());
  await once(stream, 'connect');
  return { stream: stream.resume(), socket };
}

// After a full chunk, Node.js reads the same socket again while sentinel events may be unread.
test.each([
  [16_383, true],
  [16_384, false],
])('a reply behind a chunk of %i bytes shows that the event loop has polled: %s', async (bytes, isProof) => {
  const { stream, socket } = await connect();
  stream.write('GET large\r\n');
  await iteration();
  socket.emit('data', Buffer.from(`+${'x'.repeat(bytes - 3)}\r\n`));
  await fullPoll();
  await iteration();
  // Continues in the poll phase. After a slow write, a new iteration of the event loop would be a proof by itself.
  await stat('.');
  const writtenAt = now();
  stream.write('GET a\r\n');
  // Makes the poll clock old enough to be advanced.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * recentMs);
  await new Promise((resolve) => process.nextTick(resolve));
  socket.emit('data', Buffer.from('$-1\r\n'));
  await iteration();
  expect(polledThrough() >= writtenAt).toBe(isProof);
});
