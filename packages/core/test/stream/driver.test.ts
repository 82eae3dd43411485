import { once } from 'node:events';
import { stat } from 'node:fs/promises';
import { Duplex } from 'node:stream';
import { eventually } from '@switchmaster/testing';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { now } from '../../src/clock.ts';
import { createFailoverStream, type Follower, type Resolver } from '../../src/index.ts';
import { scheduleHold } from '../../src/event-loop/due-holds.ts';
import { polledThrough, recentMs } from '../../src/event-loop/poll-clock.ts';
import type { AdapterStreamOptions } from '../../src/stream/options.ts';
import { markAddress } from '../../src/wire/socket-address.ts';
import { fullPoll } from '../full-poll.ts';
import { untilClockIsQuiet } from '../quiet-clock.ts';
import { assertNoLeaks } from '../support.ts';

assertNoLeaks();
beforeAll(untilClockIsQuiet);

const iteration = (): Promise<void> => new Promise(setImmediate);

/** A stream on a socket in memory, with a resolver that only has a master. */
async function setUp(options: AdapterStreamOptions = {}) {
  const master = { host: 'master', port: 6379 };
  const written: string[] = [];
  const followers: Follower[] = [];
  const socket = Object.assign(
    new Duplex({ read() {}, write: (chunk, _, done) => done(void written.push(String(chunk))) }),
    {
      ref() {},
    },
  );
  const resolver = {
    name: 'driver',
    topology: { phase: 'following', verified: true, master, sentinels: [], replicas: [] },
    on: () => () => {},
    follow: (follower: Follower) => {
      followers.push(follower);
      return () => {};
    },
    suspect: () => {},
    connect: vi.fn<Resolver['connect']>(() => Promise.resolve(markAddress(socket as never, master))),
  };
  const stream = createFailoverStream(resolver as unknown as Resolver, options);
  onTestFinished(() => void stream.destroy());
  await once(stream, 'connect');
  await iteration();
  return { stream, socket, written, followers, resolver };
}

test('a hold that is due begins before the next write, and is reported after it', async () => {
  const { stream, written, followers } = await setUp();
  const events: string[] = [];
  stream.on('hold', () => events.push('hold'));
  scheduleHold(() => followers[0]?.hold('failover'), now());
  stream.cork();
  stream.write('SET a 1\r\n');
  stream.uncork();
  events.push('returned');
  await iteration();
  expect([written, events]).toEqual([[], ['returned', 'hold']]);
});

test.each([
  ['the beginning of a reply', '', true],
  ['the rest of an earlier message', '>1\r\n$1\r\n', false],
])('%s shows that the event loop has polled since the write: %s', async (_, before, isProof) => {
  const { stream, socket } = await setUp();
  socket.emit('data', Buffer.from(before));
  await fullPoll();
  await iteration();
  // Continues in the poll phase. After a slow write, a new iteration of the event loop would be a proof by itself.
  await stat('.');
  const writtenAt = now();
  stream.write('GET a\r\n');
  // Makes the poll clock old enough to be advanced.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * recentMs);
  await new Promise((resolve) => process.nextTick(resolve));
  socket.emit('data', Buffer.from(`${before && 'a\r\n'}$-1\r\n`));
  await iteration();
  expect(polledThrough() >= writtenAt).toBe(isProof);
});

test('the delay before a new connection leaves no timer behind', async () => {
  const { stream, socket, written, resolver } = await setUp();
  resolver.connect.mockImplementation(
    ({ signal } = {}) => new Promise((_, reject) => signal?.addEventListener('abort', reject)),
  );
  stream.write('SET a 1\r\n');
  await eventually(() => expect(written.join('')).toContain('SET a 1'));
  socket.emit('data', Buffer.from("-READONLY You can't write against a read only replica.\r\n"));
  await eventually(() => expect(resolver.connect).toHaveBeenCalledTimes(2));
});

test.each(['end', 'error'])('nothing is sent between the socket events `%s` and `close`', async (event) => {
  let sent = 0;
  const { stream, socket } = await setUp({ onSent: (commands) => (sent += commands) });
  stream.on('error', () => {});
  socket.on('error', () => {}).emit(event, new Error('ECONNRESET'));
  stream.write('INCR a\r\n');
  await iteration();
  await fullPoll();
  expect(sent).toBe(0);
});
