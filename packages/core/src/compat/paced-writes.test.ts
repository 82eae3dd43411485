/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
import { once } from 'node:events';
import { connect, createServer, Socket, type AddressInfo } from 'node:net';
import type { DuplexOptions } from 'node:stream';
import { text as textOf } from 'node:stream/consumers';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { encodePipeline } from '../wire/resp/encoder.ts';
import { PacedWrites } from './paced-writes.ts';
import { fullLength } from './write-coalescer.ts';

/** A writer on a socket that records what is written to it. */
class FakeConnection {
  /** One entry per system call. */
  readonly sent: string[] = [];
  readonly writes: PacedWrites;

  constructor() {
    const system: DuplexOptions = {
      write: (chunk, _encoding, done) => {
        this.sent.push(String(chunk));
        done();
      },
      writev: (chunks, done) => {
        this.sent.push(chunks.map(({ chunk }) => String(chunk)).join(''));
        done();
      },
    };
    this.writes = new PacedWrites(new Socket(system));
  }

  get socket(): Socket {
    return this.writes.socket;
  }

  /** Everything that was sent. */
  get text(): string {
    return this.sent.join('');
  }

  reply(commands: number): void {
    this.socket.emit('data', Buffer.from('+OK\r\n'.repeat(commands)));
  }

  /** Writes `texts` in one event-loop iteration. Returns what was sent synchronously, and what was sent in total. */
  async iteration(...texts: string[]): Promise<{ readonly during: string[]; readonly all: string[] }> {
    for (const text of texts) this.socket.write(text);
    const during = this.sent.splice(0);
    await new Promise(setImmediate);
    return { during, all: [...during, ...this.sent.splice(0)] };
  }
}

const commands = Array.from({ length: 2500 }, (_, i) => ['SET', `key:${i}`, 'ü']);
const all = encodePipeline(commands);
const first = (count: number): string => encodePipeline(commands.slice(0, count));
const written: readonly (readonly [string, readonly (string | Uint8Array)[]])[] = [
  ['one by one', commands.map((command) => encodePipeline([command]))],
  ['as a pipeline', [all]],
  ['as a pipeline of bytes', [Buffer.from(all)]],
];

describe('sends', () => {
  it.each(written)('all commands in order, with a limited number in flight: %s', async (_, chunks) => {
    const connection = new FakeConnection();
    // The fastest of these round trips sets the baseline latency.
    for (let ping = 0; ping < 20; ping++) {
      connection.socket.write(encodePipeline([['PING']]));
      connection.reply(1);
    }
    connection.sent.length = 0;
    for (const chunk of chunks) connection.socket.write(chunk);
    await new Promise((resolve) => process.nextTick(resolve));
    expect(first(1100).startsWith(connection.text)).toBe(true);
    // How much is sent after a reply depends on its latency.
    for (let replies = 0; connection.text !== all;) {
      const sent = connection.text.split('SET').length - 1;
      expect(sent).toBeGreaterThan(replies);
      connection.reply(sent - replies);
      replies = sent;
      expect(first(replies + 1100).startsWith(connection.text)).toBe(true);
    }
    connection.socket.destroy();
  });

  it('a pipeline of ordinary size whole, as soon as there is any capacity', async () => {
    const connection = new FakeConnection();
    for (let pipeline = 0; pipeline < 3; pipeline++) connection.socket.write(first(800));
    await new Promise((resolve) => process.nextTick(resolve));
    expect(connection.text).toBe(first(800).repeat(2));
    connection.reply(1600);
    expect(connection.text).toBe(first(800).repeat(3));
    connection.socket.destroy();
  });

  it('a command after the rest of a partly sent pipeline', () => {
    const connection = new FakeConnection();
    const last = encodePipeline([['GET', 'last']]);
    connection.writes.hold();
    connection.socket.write(all);
    connection.socket.write(last);
    connection.writes.release();
    connection.socket.end();
    expect(connection.text.indexOf(last)).toBe(all.length);
    connection.socket.destroy();
  });

  it('everything before the socket ends', () => {
    const connection = new FakeConnection();
    connection.socket.write(all);
    connection.socket.end();
    expect(connection.text).toBe(all);
    connection.socket.destroy();
  });

  it('everything if the server does not reply', async () => {
    const connection = new FakeConnection();
    connection.socket.write(all);
    await expect.poll(() => connection.text === all).toBe(true);
    connection.socket.destroy();
  });
});

describe('while traffic is held', () => {
  it('nothing is sent, and the unsent commands are counted', async () => {
    const connection = new FakeConnection();
    await connection.iteration(first(2));
    connection.writes.hold();
    expect((await connection.iteration(first(3), first(1))).all).toEqual([]);
    expect(connection.writes.waiting).toEqual({ commands: 4, bytes: Buffer.byteLength(first(3) + first(1)) });
    connection.writes.release();
    expect(connection.text).toBe(first(3) + first(1));
    expect(connection.writes.unsent).toBe(0);
    connection.socket.destroy();
  });

  it('only the rest of a partly sent pipeline is sent', async () => {
    const connection = new FakeConnection();
    connection.socket.write(all);
    connection.socket.write(first(1));
    await new Promise((resolve) => process.nextTick(resolve));
    connection.writes.hold();
    expect(connection.text).toBe(all);
    expect(connection.writes.unsent).toBe(1);
    connection.socket.destroy();
  });
});

describe('write coalescing', () => {
  it('sends a lone command at once', async () => {
    const connection = new FakeConnection();
    for (const text of ['a', 'b', 'c']) {
      expect((await connection.iteration(text)).during).toEqual([text]);
      connection.reply(1);
    }
  });

  it('combines the further commands of the same iteration', async () => {
    expect(await new FakeConnection().iteration('a', 'b', 'c')).toEqual({ during: ['a'], all: ['a', 'bc'] });
  });

  it('also delays the first command if the previous iteration had several', async () => {
    const connection = new FakeConnection();
    await connection.iteration('a', 'b');
    connection.reply(1);
    expect((await connection.iteration('c', 'd', 'e')).all).toEqual(['cde']);
    connection.reply(1);
    expect(await connection.iteration('f')).toEqual({ during: [], all: ['f'] });
    connection.reply(1);
    expect((await connection.iteration('g')).during).toEqual(['g']);
  });

  it('includes commands written from promise callbacks', async () => {
    const connection = new FakeConnection();
    await connection.iteration('a', 'b');
    connection.reply(1);
    const writeTwice = async (text: string): Promise<void> => {
      await Promise.resolve();
      connection.socket.write(`${text}1`);
      await Promise.resolve();
      connection.socket.write(`${text}2`);
    };
    await Promise.all([writeTwice('c'), writeTwice('d')]);
    expect((await connection.iteration()).all).toEqual(['c1d1c2d2']);
  });

  it('sends a batch early when it is full', async () => {
    const connection = new FakeConnection();
    const half = 'x'.repeat(fullLength / 2);
    const { during, all: sent } = await connection.iteration('a', half, half, half, half, 'b');
    expect(during).toEqual(['a', half + half, half + half]);
    expect(sent.join('')).toBe(`a${half}${half}${half}${half}b`);
  });

  it('counts a command as unsent if the socket is destroyed in the same iteration', async () => {
    const connection = new FakeConnection();
    connection.socket.write(first(1));
    connection.socket.write(first(1));
    connection.socket.destroy();
    expect((await connection.iteration()).all).toEqual([first(1)]);
    expect(connection.writes.unsent).toBe(1);
  });

  it('sends each command once and in order, for any sequence of writes, replies and holds', async () => {
    const step = fc.oneof(fc.nat({ max: 4 }), fc.constantFrom('reply', 'hold', 'release'));
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 20 }), async (steps) => {
        const connection = new FakeConnection();
        const sent: string[] = [];
        let count = 0;
        for (const each of steps) {
          const texts = typeof each === 'number' ? Array.from({ length: each }, () => `${count++} `) : [];
          if (each === 'reply') connection.reply(1);
          if (each === 'hold') connection.writes.hold();
          if (each === 'release') connection.writes.release();
          sent.push(...(await connection.iteration(...texts)).all);
        }
        connection.writes.release();
        connection.socket.end();
        sent.push(...(await connection.iteration()).all);
        expect(sent.join('')).toBe(Array.from({ length: count }, (_, n) => `${n} `).join(''));
      }),
    );
  });
});

it('bytesWritten counts lone commands and batches', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => void client.destroy());
  const [accepted] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
  const { socket } = new PacedWrites(client);
  const command = '*2\r\n$3\r\nGET\r\n$2\r\nü\r\n';
  for (let i = 0; i < 3; i++) socket.write(command);
  socket.end();
  expect(await textOf(accepted[0] as Socket)).toBe(command.repeat(3));
  expect(socket.bytesWritten).toBe(3 * Buffer.byteLength(command));
});
