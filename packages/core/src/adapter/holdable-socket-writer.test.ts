import { once } from 'node:events';
import { connect, createServer, Socket, type AddressInfo } from 'node:net';
import type { DuplexOptions } from 'node:stream';
import { text as textOf } from 'node:stream/consumers';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { encodePipeline } from '../wire/resp/encoder.ts';
import { HoldableSocketWriter } from './holdable-socket-writer.ts';

/** A socket that leads nowhere. */
class Line {
  /** What was handed to the system at a time. */
  readonly sent: string[] = [];
  readonly writes: HoldableSocketWriter;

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
    this.writes = new HoldableSocketWriter(new Socket(system));
  }

  get socket(): Socket {
    return this.writes.socket;
  }

  /** All that has left. */
  get text(): string {
    return this.sent.join('');
  }

  answer(commands: number): void {
    this.socket.emit('data', Buffer.from('+OK\r\n'.repeat(commands)));
  }

  /** A turn in which these are written. What has left while it lasted, and all in all. */
  async turn(...texts: string[]): Promise<{ readonly during: string[]; readonly all: string[] }> {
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

describe('a master gets', () => {
  it.each(written)('no more than it can answer in time, and all of it in order: %s', async (_, chunks) => {
    const line = new Line();
    // From the quickest of these it knows that the way is short.
    for (let ping = 0; ping < 20; ping++) {
      line.socket.write(encodePipeline([['PING']]));
      line.answer(1);
    }
    line.sent.length = 0;
    for (const chunk of chunks) line.socket.write(chunk);
    await new Promise((resolve) => process.nextTick(resolve));
    expect(first(1100).startsWith(line.text)).toBe(true);
    // How much leaves after an answer depends on how long that took.
    for (let answered = 0; line.text !== all;) {
      const sent = line.text.split('SET').length - 1;
      expect(sent).toBeGreaterThan(answered);
      line.answer(sent - answered);
      answered = sent;
      expect(first(answered + 1100).startsWith(line.text)).toBe(true);
    }
    line.socket.destroy();
  });

  it('a pipeline of usual size as a whole, as soon as there is any room', async () => {
    const line = new Line();
    for (let pipeline = 0; pipeline < 3; pipeline++) line.socket.write(first(800));
    await new Promise((resolve) => process.nextTick(resolve));
    expect(line.text).toBe(first(800).repeat(2));
    line.answer(1600);
    expect(line.text).toBe(first(800).repeat(3));
    line.socket.destroy();
  });

  it('everything before the socket ends', () => {
    const line = new Line();
    line.socket.write(all);
    line.socket.end();
    expect(line.text).toBe(all);
    line.socket.destroy();
  });

  it('everything, where it was told not to answer', async () => {
    const line = new Line();
    line.socket.write(all);
    await expect.poll(() => line.text === all).toBe(true);
    line.socket.destroy();
  });
});

describe('while traffic is held', () => {
  it('nothing leaves, and it is known how many commands were never sent', async () => {
    const line = new Line();
    await line.turn(first(2));
    line.writes.hold();
    expect((await line.turn(first(3), first(1))).all).toEqual([]);
    expect(line.writes.waiting).toEqual({ commands: 4, bytes: Buffer.byteLength(first(3) + first(1)) });
    line.writes.release();
    expect(line.text).toBe(first(3) + first(1));
    expect(line.writes.unsent).toBe(0);
    line.socket.destroy();
  });

  it('the rest of a pipeline leaves, and nothing after it', async () => {
    const line = new Line();
    line.socket.write(all);
    line.socket.write(first(1));
    await new Promise((resolve) => process.nextTick(resolve));
    line.writes.hold();
    expect(line.text).toBe(all);
    expect(line.writes.unsent).toBe(1);
    line.socket.destroy();
  });
});

describe('what is written', () => {
  it('alone in its turn leaves at once', async () => {
    const line = new Line();
    for (const text of ['a', 'b', 'c']) {
      expect((await line.turn(text)).during).toEqual([text]);
      line.answer(1);
    }
  });

  it('after it in the same turn leaves together, when the turn is over', async () => {
    expect(await new Line().turn('a', 'b', 'c')).toEqual({ during: ['a'], all: ['a', 'bc'] });
  });

  it('in the turn after one with several leaves together, the first as well', async () => {
    const line = new Line();
    await line.turn('a', 'b');
    line.answer(1);
    expect((await line.turn('c', 'd', 'e')).all).toEqual(['cde']);
    line.answer(1);
    expect(await line.turn('f')).toEqual({ during: [], all: ['f'] });
    line.answer(1);
    expect((await line.turn('g')).during).toEqual(['g']);
  });

  it('by what was resolved in a turn belongs to it', async () => {
    const line = new Line();
    await line.turn('a', 'b');
    line.answer(1);
    const lane = async (text: string): Promise<void> => {
      await Promise.resolve();
      line.socket.write(`${text}1`);
      await Promise.resolve();
      line.socket.write(`${text}2`);
    };
    await Promise.all([lane('c'), lane('d')]);
    expect((await line.turn()).all).toEqual(['c1d1c2d2']);
  });

  it('leaves before the turn is over when it is as much as a socket buffers', async () => {
    const line = new Line();
    const half = 'x'.repeat(line.socket.writableHighWaterMark / 2);
    const { during, all: sent } = await line.turn('a', half, half, half, half, 'b');
    expect(during).toEqual(['a', half + half, half + half]);
    expect(sent.join('')).toBe(`a${half}${half}${half}${half}b`);
  });

  it('to a socket that is destroyed in the same turn is dropped, and known not to have been sent', async () => {
    const line = new Line();
    line.socket.write(first(1));
    line.socket.write(first(1));
    line.socket.destroy();
    expect((await line.turn()).all).toEqual([first(1)]);
    expect(line.writes.unsent).toBe(1);
  });

  it('leaves once and in order, whatever the turns, the replies and the holds between', async () => {
    const step = fc.oneof(fc.nat({ max: 4 }), fc.constantFrom('answer', 'hold', 'release'));
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 20 }), async (steps) => {
        const line = new Line();
        const sent: string[] = [];
        let count = 0;
        for (const each of steps) {
          const texts = typeof each === 'number' ? Array.from({ length: each }, () => `${count++} `) : [];
          if (each === 'answer') line.answer(1);
          if (each === 'hold') line.writes.hold();
          if (each === 'release') line.writes.release();
          sent.push(...(await line.turn(...texts)).all);
        }
        line.writes.release();
        line.socket.end();
        sent.push(...(await line.turn()).all);
        expect(sent.join('')).toBe(Array.from({ length: count }, (_, n) => `${n} `).join(''));
      }),
    );
  });
});

it('the socket counts every byte that has left, of a lone command and of a batch', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const near = connect((server.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => void near.destroy());
  const [accepted] = await Promise.all([once(server, 'connection'), once(near, 'connect')]);
  const { socket } = new HoldableSocketWriter(near);
  const command = '*2\r\n$3\r\nGET\r\n$2\r\nü\r\n';
  for (let i = 0; i < 3; i++) socket.write(command);
  socket.end();
  expect(await textOf(accepted[0] as Socket)).toBe(command.repeat(3));
  expect(socket.bytesWritten).toBe(3 * Buffer.byteLength(command));
});
