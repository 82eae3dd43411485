import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { eventually, retryOnStall } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { formatAddress, type SentinelEvent } from '../../src/index.ts';
import {
  addressOnly,
  at,
  deadAddress,
  fastTimeouts,
  assertNoLeaks,
  expiredSignal,
  fastResolver,
  Recorder,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();

/** Writes for as long as the client reads, and counts the bytes. */
function flood(socket: Socket, chunk: Buffer, count: (bytes: number) => void): void {
  const more = (): void => {
    while (!socket.destroyed && socket.write(chunk)) count(chunk.length);
  };
  socket.on('drain', more);
  more();
}

interface BadPeer {
  readonly does: string;
  readonly serve: (socket: Socket, count: (bytes: number) => void) => void;
  readonly code: string;
  readonly expectedMessage: RegExp;
  /** The most bytes that the resolver may read before it closes the connection. */
  readonly maxBytes?: number;
}

/** The count includes bytes in kernel buffers. */
const maxReadBytes = 8 * 1024 * 1024;
const deadline = /did not reply to HELLO within 500 ms/;
const invalidResp = (why: string): RegExp => new RegExp(`sent invalid RESP: .*${why}`);

const peers: readonly BadPeer[] = [
  { does: 'sends nothing', serve: () => {}, code: 'TIMED_OUT', expectedMessage: deadline },
  {
    does: 'closes the connection immediately',
    serve: (socket) => socket.end(),
    code: 'SENTINELS_UNREACHABLE',
    expectedMessage: /disconnected: the server closed the connection\. If it expects TLS, set `sentinel.tls`/,
  },
  {
    does: 'resets the connection',
    serve: (socket) => socket.resetAndDestroy(),
    code: 'SENTINELS_UNREACHABLE',
    expectedMessage: /(was lost|cannot be reached): /,
  },
  {
    does: 'never ends a line',
    serve: (socket, count) => flood(socket, Buffer.alloc(16_384, 'x'), count),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp(''),
    maxBytes: maxReadBytes,
  },
  {
    does: 'never ends a simple string',
    serve: (socket, count) => {
      socket.write('+');
      flood(socket, Buffer.alloc(16_384, 'x'), count);
    },
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp('a line is longer than 65536 bytes'),
    maxBytes: maxReadBytes,
  },
  {
    does: 'never ends an array',
    serve: (socket, count) => {
      socket.write('*60000\r\n');
      flood(socket, Buffer.from(`$65000\r\n${'x'.repeat(65_000)}\r\n`), count);
    },
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp('a reply is longer than 4194304 bytes'),
    maxBytes: 2 * maxReadBytes,
  },
  {
    does: 'nests arrays endlessly',
    serve: (socket, count) => flood(socket, Buffer.from('*1\r\n'.repeat(100)), count),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp('nested deeper than 32'),
    maxBytes: maxReadBytes,
  },
  {
    does: 'declares a huge bulk string',
    serve: (socket) => void socket.write('$999999999999\r\n'),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp('a bulk string is longer than 1048576 bytes'),
  },
  {
    does: 'declares a huge array',
    serve: (socket) => void socket.write('*99999999\r\n'),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp('more than 65536 elements'),
  },
  {
    does: 'sends garbage',
    serve: (socket) => void socket.write(Buffer.concat([Buffer.from([0]), randomBytes(5000)])),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp(''),
  },
  {
    does: 'speaks HTTP',
    serve: (socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp(''),
  },
  {
    does: 'sends its reply very slowly',
    serve: (socket) => {
      const wire = Buffer.from(`+${'OK'.repeat(10_000)}\r\n`);
      let sent = 0;
      const timer = setInterval(() => socket.write(wire.subarray(sent, ++sent)), 10);
      socket.on('close', () => clearInterval(timer));
    },
    code: 'TIMED_OUT',
    expectedMessage: deadline,
  },
  {
    does: 'sends an unsolicited reply',
    serve: (socket) => void socket.write('+OK\r\n+OK\r\n+OK\r\n+OK\r\n+OK\r\n'),
    code: 'PROTOCOL_ERROR',
    expectedMessage: invalidResp('a reply arrived with no command pending'),
  },
  {
    does: 'sends unsolicited push messages endlessly',
    serve: (socket) => {
      const push = '>3\r\n$7\r\nmessage\r\n$14\r\n+switch-master\r\n$23\r\nmymaster 10.0.0.1 1 x 1\r\n';
      const timer = setInterval(() => socket.write(push), 5);
      socket.on('close', () => clearInterval(timer));
    },
    code: 'TIMED_OUT',
    expectedMessage: deadline,
  },
];

describe('a sentinel that', () => {
  it.each(peers)('$does is disconnected with a clear error, without affecting the others', async (peer) => {
    await using fakes = await startFakes({ sentinels: 2 });
    let bytes = 0;
    await using bad = await startServer((socket) => peer.serve(socket, (more) => (bytes += more)));
    await using resolver = fastResolver({
      sentinels: [bad, ...fakes.addresses],
      // No reconnects.
      backoff: { initialMs: 60_000 },
      // A busy machine needs time to read this much data.
      commandTimeoutMs: peer.code === 'TIMED_OUT' ? 500 : 5000,
    });
    const { events } = new Recorder(resolver);
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    const lost = (): readonly SentinelEvent[] => events.sentinel.filter(({ state }) => state === 'lost');
    await eventually(() => expect(lost()).toMatchObject([{ address: addressOnly(bad) }]));
    const error = lost()[0]?.error;
    expect(error?.message).toMatch(peer.expectedMessage);
    expect(error).toMatchObject({ name: 'SwitchmasterError', code: peer.code });
    expect(events.error).toEqual(peer.code === 'SENTINELS_UNREACHABLE' ? [] : [error]);
    await eventually(() => expect(bad.sockets.size).toEqual(0));
    expect(bytes).toBeLessThanOrEqual(peer.maxBytes ?? 0);
    expect(resolver.topology.phase).toBe('following');
  });

  const table: readonly [does: string, command: string, reply: string, says: RegExp][] = [
    [
      'declares a huge bulk string',
      'sentinel master',
      '$999999999999\r\n',
      invalidResp('a bulk string is longer'),
    ],
    ['nests too deeply', 'sentinel replicas', '*1\r\n'.repeat(40), invalidResp('nested deeper')],
    [
      'replies with the wrong type',
      'sentinel master',
      '+OK\r\n',
      /sent an invalid reply for master 'mymaster': expected/,
    ],
    [
      'replies with numbers',
      'sentinel replicas',
      '*1\r\n:5\r\n',
      /sent an invalid reply for master 'mymaster': expected/,
    ],
    [
      'replies with an odd number of fields',
      'sentinel sentinels',
      '*1\r\n*1\r\n+name\r\n',
      /sent an invalid reply/,
    ],
    [
      'replies with an error',
      'sentinel get-master-addr-by-name',
      '-ERR boom\r\n',
      /sent an invalid reply for master 'mymaster': ERR boom/,
    ],
    [
      'replies to HELLO with an error',
      'hello',
      '-BUSY try later\r\n',
      /rejected the connection: BUSY try later/,
    ],
    ['replies to SUBSCRIBE with an error', 'subscribe', '-BUSY no\r\n', /rejected the connection: BUSY no/],
  ];
  it.each(table)('%s (command: %s) is ignored', async (_, command, reply, expectedMessage) => {
    await using fakes = await startFakes();
    at(fakes.sentinels, 0).reply(command, reply);
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    // The sentinel is queried repeatedly, and accepted as soon as its reply is valid.
    await using alone = fastResolver({ sentinels: fakes.addresses.slice(0, 1) });
    await eventually(() => expect(alone.master(expiredSignal())).rejects.toThrow(expectedMessage));
    at(fakes.sentinels, 0).reply(command, undefined);
    expect(await alone.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });

  it('lists two thousand peers has its list truncated', async () => {
    await using fakes = await startFakes();
    const { port } = await deadAddress();
    at(fakes.sentinels, 0).others = Array.from({ length: 2000 }, (_, index) => ({
      host: `127.1.${index >> 8}.${index & 255}`,
      port,
    }));
    // With the default backoff, an unreachable address is retried once a second.
    await using resolver = fastResolver({ sentinels: fakes.addresses, backoff: {} });
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
    await eventually(() => expect(resolver.topology.sentinels.length).toBeGreaterThan(3));
    expect(resolver.topology.sentinels.length).toBeLessThanOrEqual(64);
  });
});

describe('events', () => {
  it.each([
    ['for another master', '+switch-master', 'other 127.0.0.1 1 127.0.0.1 2'],
    ['with an empty payload', '+switch-master', ''],
    ['with a truncated payload', '+switch-master', 'mymaster 127.0.0.1'],
    ['for a failover of another master', '+selected-slave', 'slave x 127.0.0.1 2 @ other 127.0.0.1 1'],
    ['for an abort of an unknown failover', '-failover-abort-not-elected', 'master mymaster 127.0.0.1 1'],
    ['on an unknown channel', '+tilt', '#tilt mode entered'],
  ])('%s change nothing', async (_, channel, payload) => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const { calls } = new Recorder(resolver);
    await resolver.master(within(20_000));
    for (const fake of fakes.sentinels) fake.publish(channel, payload);
    // Later replies on the same connections prove that these messages were read.
    const queried = fakes.sentinels.map(({ received }) => received.length);
    for (const fake of fakes.sentinels) fake.publishReplica('+slave', fakes.replica);
    await eventually(() =>
      expect(fakes.sentinels.every(({ received }, index) => received.length > at(queried, index))).toBe(true),
    );
    expect(calls).toEqual([]);
    expect(resolver.topology).toMatchObject({ phase: 'following', master: addressOnly(fakes.master) });
  });

  it('that name a nonexistent candidate cause only a bounded hold and no move', async () => {
    await using fakes = await startFakes();
    const nothing = await deadAddress();
    await using resolver = fastResolver({ sentinels: fakes.addresses, hold: { timeoutMs: 200 } });
    const { calls } = new Recorder(resolver);
    await resolver.master(within(20_000));
    at(fakes.sentinels, 0).publishReplica('+selected-slave', nothing);
    at(fakes.sentinels, 0).publishReplica('+failover-state-wait-promotion', nothing);
    await eventually(() => expect(calls.length).toEqual(2));
    expect(calls[0]).toBe('hold failover');
    expect(calls[1]).toMatch(/^release /);
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });

  it('that announce a switch to an unreachable node hold traffic until there is a usable master', () =>
    retryOnStall(async () => {
      await using fakes = await startFakes();
      const nothing = await deadAddress();
      await using resolver = fastResolver({ sentinels: fakes.addresses, hold: { timeoutMs: 200 } });
      const { calls, events } = new Recorder(resolver);
      await resolver.master(within(20_000));
      for (const fake of fakes.sentinels) fake.switchMaster(nothing);
      await eventually(() => expect(calls).toEqual(['hold announced']));
      await eventually(() => expect(events.error.at(-1)?.code).toBe('MASTER_UNREACHABLE'));
      // The sentinels return to valid replies.
      fakes.replica.promote();
      for (const fake of fakes.sentinels) fake.switchMaster(addressOnly(fakes.replica));
      await eventually(() =>
        expect(calls).toEqual(['hold announced', `move ${formatAddress(fakes.replica)} announcement`]),
      );
    }));
});

describe('a node that', () => {
  it.each<[string, string, RegExp]>([
    ['declares a huge bulk string', '$999999999999\r\n', invalidResp('a bulk string is longer')],
    ['replies with the wrong type', '+master\r\n', /ROLE failed on node \S+: /],
    ['replies with an error', '-LOADING Redis is loading\r\n', /ROLE failed on node \S+: LOADING/],
  ])('%s is not accepted as the master', async (_, reply, expectedMessage) => {
    await using fakes = await startFakes();
    fakes.master.reply('role', reply);
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await eventually(() => expect(resolver.master(expiredSignal())).rejects.toThrow(expectedMessage));
    fakes.master.reply('role', undefined);
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.master));
  });

  it('hangs is not accepted as the master, and does not block discovery', async () => {
    await using fakes = await startFakes();
    fakes.master.hang();
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...fastTimeouts });
    await eventually(() =>
      expect(resolver.master(expiredSignal())).rejects.toMatchObject({
        code: 'MASTER_UNREACHABLE',
        message: expect.stringMatching(/did not reply to .* within 500 ms/) as string,
      }),
    );
    fakes.announce(fakes.replica);
    fakes.replica.promote();
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.replica));
  });
});
