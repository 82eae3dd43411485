import { once } from 'node:events';
import { stat } from 'node:fs/promises';
import { Duplex } from 'node:stream';
import { eventually } from '@switchmaster/testing';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { now } from '../../src/clock.ts';
import { createFailoverStream, type Follower, type Resolver } from '../../src/index.ts';
import { scheduleHold } from '../../src/event-loop/due-holds.ts';
import { polledThrough, recentMs } from '../../src/event-loop/poll-clock.ts';
import type { AdapterStreamOptions } from '../../src/stream/options.ts';
import { markAddress } from '../../src/wire/socket-address.ts';
import { fullPoll } from '../support/full-poll.ts';
import { untilClockIsQuiet } from '../support/quiet-clock.ts';
import { assertNoLeaks } from '../support/index.ts';

assertNoLeaks();
beforeAll(untilClockIsQuiet);

const iteration = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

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

describe('a held stream that schedules its dials', () => {
  /** Moves the stream after the client has sent `before`, and received `reply`. The new master never accepts. */
  async function moved(before = '', reply = '') {
    const scheduleDial = vi.fn<(dial: () => Promise<void>) => Promise<void>>((dial) => dial());
    const { stream, socket, written, followers } = await setUp({ scheduleDial });
    stream.resume().write(before);
    await eventually(() => expect(written.join('')).toContain(before));
    if (reply) socket.push(reply);
    await eventually(() => expect(stream.bytesRead).toBe(reply.length));
    scheduleDial.mockClear().mockImplementation(() => new Promise(() => {}));
    followers[0]?.hold('failover');
    followers[0]?.move({ host: 'next', port: 6379 }, 'promotion');
    return { stream, socket, written, dials: () => scheduleDial.mock.calls.length };
  }

  test('moves later if it is idle', async () => {
    const { socket, dials } = await moved();
    expect([dials(), socket.destroyed]).toEqual([0, false]);
    await eventually(() => expect([dials(), socket.destroyed]).toEqual([1, true]));
  });

  test('moves at once when its client writes', async () => {
    const { stream, written, dials } = await moved();
    stream.cork();
    stream.write('SET a 1\r\n');
    stream.uncork();
    expect([dials(), written]).toEqual([1, []]);
  });

  test.each([
    ['has a command in flight', 'GET a\r\n', ''],
    ['is subscribed', 'SUBSCRIBE a\r\n', '*3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n'],
  ])('moves at once if it %s', async (_, before, reply) => {
    expect((await moved(before, reply)).dials()).toBe(1);
  });
});
