import { Socket } from 'node:net';
import { Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { mendCommands } from './commands.ts';
import { Pace } from './pace.ts';
import type { Repeats } from './repeat.ts';
import type { Chunk } from './socket.ts';

interface Command {
  readonly args: readonly Chunk[];
}

const commands = (count: number): Command[] => Array.from({ length: count }, () => ({ args: ['INCR', 'n'] }));

/** Writes as node-redis does: each command in its parts, until the socket has to drain. */
function start() {
  const socket = new Socket();
  const queue: Command[] = [];
  const seen = { sent: 0, finished: 0 };
  const pace = new Pace(socket, { writes: () => false, finished: () => seen.finished++ });
  pace.join(new Writable({ highWaterMark: 2 ** 20, write: (_, __, done) => done() }));
  class Client {
    readonly _self: Client = this;
    async _executePipeline(all: readonly Command[]): Promise<void> {
      queue.push(...all);
    }
  }
  const client = new Client();
  mendCommands(client, { errors: { WatchError: Error }, repeats: { isAll: false } as Repeats });
  const write = (): void => {
    socket.cork();
    for (let next = queue.shift(); next; next = queue.shift()) {
      for (const part of ['*2\r\n', ...next.args]) socket.write(part);
      seen.sent++;
      if (socket.writableNeedDrain) break;
    }
    socket.uncork();
  };
  socket.on('drain', write);
  // The handshake was answered.
  pace.received(Buffer.from('+OK\r\n'));
  return {
    pace,
    seen,
    write,
    queue,
    pipeline: (count: number) => void client['_executePipeline'](commands(count)),
  };
}

it('a pipeline of no more than 1,000 commands leaves whole, whatever room there is', () => {
  const { seen, write, queue, pipeline } = start();
  queue.push(...commands(500));
  pipeline(1000);
  queue.push(...commands(500));
  write();
  expect(seen.sent).toBe(1500);
});

it('a longer one leaves in parts, its rest when traffic is held, and nothing after it until the release', () => {
  const { pace, seen, write, queue, pipeline } = start();
  pipeline(3000);
  queue.push(...commands(10));
  write();
  expect(seen).toEqual({ sent: 1000, finished: 0 });
  pace.finish();
  expect(seen).toEqual({ sent: 3000, finished: 1 });
  expect(pace.isFinishing).toBe(false);
  pace.received(Buffer.from(':1\r\n'.repeat(3000)));
  pace.release();
  expect(seen.sent).toBe(3010);
});

it('a rest that was cancelled opens the hold to nothing else after this turn', async () => {
  const { pace, seen, write, queue, pipeline } = start();
  pipeline(3000);
  write();
  queue.length = 0;
  pace.finish();
  await setImmediate();
  expect([seen, pace.isFinishing]).toEqual([{ sent: 1000, finished: 1 }, false]);
});

it('without a pipeline that has begun, nothing leaves when traffic is held', () => {
  const { pace, seen, write, queue } = start();
  queue.push(...commands(2000));
  write();
  pace.finish();
  expect(seen).toEqual({ sent: 1000, finished: 0 });
});
