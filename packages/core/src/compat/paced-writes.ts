/* oxlint-disable typescript/no-deprecated -- Implements a deprecated export. */
import { Socket } from 'node:net';
import type { HeldCommands } from '../topology/state/follower.ts';
import { applyDueHolds } from '../event-loop/due-holds.ts';
import { afterNextPoll } from '../event-loop/event-loop-lag.ts';
import { DirectWriter } from './direct-writer.ts';
import { MessageCounter } from '../wire/resp/message-counter.ts';
import { WriteCoalescer } from './write-coalescer.ts';
import { Outlet } from './outlet.ts';
import { endsInBlockingCommand, waitsByIntent } from './commands.ts';

/** One write of a client: a command or a pipeline. */
type Chunk = string | Uint8Array;

/**
 * Takes over a socket's `write()`, and queues commands while traffic is held or too many are in flight.
 *
 * @deprecated Use `createFailoverStream()`.
 */
export class PacedWrites {
  readonly socket: Socket;
  readonly #limiter: Outlet;
  readonly #batch: WriteCoalescer;
  readonly #writer: DirectWriter;
  readonly #queued: Chunk[] = [];
  /** Whether the first queued chunk is the rest of a partly sent pipeline. */
  #isPartlySent = false;
  #isHeld = false;
  #isListening = false;

  /** Returns the instance that has taken over `socket`, if any. */
  static of(socket: object): PacedWrites | undefined {
    return (socket as Partial<PacedSocket>)[writesOf];
  }

  constructor(socket: Socket) {
    const sendMore = (): void => this.#sendMore();
    this.#limiter = new Outlet(sendMore);
    this.#batch = new WriteCoalescer(sendMore);
    this.#writer = new DirectWriter(socket);
    this.socket = Object.assign(socket, { [writesOf]: this, write, end });
    Object.defineProperty(socket, 'bytesWritten', { get: bytesWritten });
  }

  /** How many bytes were sent. */
  get bytesWritten(): number {
    return Reflect.get(Socket.prototype, 'bytesWritten', this.socket) + this.#writer.bytesWritten;
  }

  /** The queued commands, without the rest of a partly sent pipeline. */
  get waiting(): HeldCommands {
    const queued = this.#queued.slice(this.#isPartlySent ? 1 : 0);
    return {
      commands: queued.reduce((sum, chunk) => sum + commandsIn(chunk), 0),
      bytes: queued.reduce((sum, chunk) => sum + Buffer.byteLength(chunk), 0),
    };
  }

  /** How many commands are {@link waiting}. */
  get unsent(): number {
    return this.waiting.commands;
  }

  /** The latency of the slowest recent command. */
  get slowestMs(): number {
    return this.#limiter.slowestMs;
  }

  /** Whether traffic is held. */
  get isHeld(): boolean {
    return this.#isHeld;
  }

  /** Whether traffic is held, and no command is queued or in flight. */
  get isHeldIdle(): boolean {
    return this.#isHeld && this.#queued.length === 0 && this.#limiter.isIdle;
  }

  /** Stops sending. The rest of a partly sent pipeline is still sent, unless the promotion may be too close. */
  hold(): void {
    this.#isHeld = true;
    if (this.#isPartlySent && this.#limiter.isInTime) this.#send(Infinity);
  }

  release(): void {
    this.#isHeld = false;
    this.#sendMore();
  }

  write(chunk: Chunk): void {
    if (!this.#isListening) this.#listen();
    this.#queued.push(chunk);
    this.#batch.add(chunk.length);
  }

  /** Sends all queued commands regardless of capacity, unless traffic is held. For a client that is about to close. */
  sendAll(): void {
    applyDueHolds();
    if (!this.#maySend) return;
    if (!this.#limiter.isInTime) this.#deferRepliesUntilPoll();
    this.#send(Infinity);
  }

  /** The master may have been replaced during an event-loop stall, and its replies would acknowledge lost writes. */
  #deferRepliesUntilPoll(): void {
    this.socket.pause();
    afterNextPoll(() => void (this.#isHeld ? this.socket.destroy() : this.socket.resume()));
  }

  /**
   * Adds the `data` listener. Called at the first write, because an earlier listener would consume data before the
   * client has added its own.
   */
  #listen(): void {
    this.#isListening = true;
    this.socket.prependListener('data', (chunk: Buffer) => {
      this.#batch.received();
      this.#limiter.received(chunk);
    });
    this.socket.once('close', () => this.#limiter.close());
  }

  #sendMore(): void {
    if (this.#queued.length === 0) return;
    applyDueHolds();
    while (this.#maySend) {
      const capacity = this.#limiter.room;
      // The limiter calls this method again when there is capacity.
      if (capacity === 0) return;
      const only = this.#queued.length === 1 ? this.#queued[0] : undefined;
      if (only !== undefined && isCommand(only)) return this.#sendOnly(only);
      this.#send(capacity);
    }
  }

  /** The common case of a single command. */
  #sendOnly(command: string): void {
    this.#queued.pop();
    this.#writer.write(command);
    // After the write, so that the server can already work on it.
    this.#limiter.sentCommand(command);
  }

  get #maySend(): boolean {
    return this.#queued.length > 0 && !this.#isHeld && !this.socket.destroyed;
  }

  #send(capacity: number): void {
    const queued = this.#queued;
    let commands = 0;
    let next = 0;
    let rest: Uint8Array | undefined;
    let isBlocking = false;
    for (let chunk = queued[0]; chunk !== undefined && commands < capacity && !rest; chunk = queued[next]) {
      if (this.#isHeld && !(this.#isPartlySent && next === 0)) break;
      if (isCommand(chunk)) {
        commands++;
        isBlocking ||= waitsByIntent(chunk);
      } else {
        isBlocking ||= typeof chunk === 'string' && endsInBlockingCommand(chunk);
        const bytes = toBytes(chunk);
        const counter = new MessageCounter();
        const until = counter.read(bytes, 0, Math.max(capacity - commands, Outlet.leastPart));
        commands += counter.total;
        queued[next] = bytes.subarray(0, until);
        if (until < bytes.length) rest = bytes.subarray(until);
      }
      next++;
    }
    const outgoing = queued.splice(0, next);
    if (next > 0) this.#isPartlySent = rest !== undefined;
    if (rest) queued.unshift(rest);
    this.#limiter.sent(commands, isBlocking);
    writeTogether(this.socket, outgoing);
  }
}

const writesOf: unique symbol = Symbol('switchmaster.writes');

interface PacedSocket extends Socket {
  readonly [writesOf]: PacedWrites;
}

function write(this: PacedSocket, chunk: Chunk): boolean {
  this[writesOf].write(chunk);
  return true;
}

function bytesWritten(this: PacedSocket): number {
  return this[writesOf].bytesWritten;
}

function end(this: PacedSocket, ...args: Parameters<Socket['end']>): PacedSocket {
  this[writesOf].sendAll();
  return Socket.prototype.end.apply(this, args) as PacedSocket;
}

/** Writing one long string is much faster than writing many short ones. */
function writeTogether(socket: Socket, chunks: readonly Chunk[]): void {
  if (chunks.length === 1) return writeToSocket(socket, chunks[0]);
  let text = '';
  socket.cork();
  for (const chunk of chunks) {
    if (typeof chunk === 'string') text += chunk;
    if (typeof chunk === 'string' && text.length < socket.writableHighWaterMark) continue;
    writeToSocket(socket, text);
    text = '';
    if (typeof chunk !== 'string') writeToSocket(socket, chunk);
  }
  writeToSocket(socket, text);
  socket.uncork();
}

function writeToSocket(socket: Socket, chunk: Chunk = ''): void {
  if (chunk.length > 0) Socket.prototype.write.call(socket, chunk);
}

function isCommand(chunk: Chunk): chunk is string {
  return typeof chunk === 'string' && !chunk.includes('\r\n*');
}

function toBytes(chunk: Chunk): Uint8Array {
  return typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
}

function commandsIn(chunk: Chunk): number {
  if (isCommand(chunk)) return 1;
  const counter = new MessageCounter();
  counter.read(toBytes(chunk));
  return counter.total;
}
