import { Socket } from 'node:net';
import type { HeldCommands } from '../topology/follower.ts';
import { applyDueHolds } from '../resolver/due-holds.ts';
import { afterNextPoll } from '../resolver/event-loop-lag.ts';
import { DirectWriter } from '../wire/direct-writer.ts';
import { MessageCounter } from '../wire/resp/message-counter.ts';
import { WriteCoalescer } from './write-coalescer.ts';
import { InFlightLimiter } from './in-flight-limiter.ts';
import { endsInWait, isBlockingCommand } from './commands.ts';

/** One write of a client: a command or a pipeline. */
type Chunk = string | Uint8Array;

/**
 * Keeps the commands that a client writes to a socket while there is no room (see {@link InFlightLimiter}), and while traffic
 * is held.
 *
 * @example
 * const writes = new PacedWrites(await resolver.connect());
 * client.use(writes.socket); // writes whole commands, as text or as bytes
 */
export class HoldableSocketWriter {
  readonly socket: Socket;
  readonly #outlet: InFlightLimiter;
  readonly #batch: WriteCoalescer;
  readonly #writer: DirectWriter;
  readonly #kept: Chunk[] = [];
  /** Whether the first kept chunk is the rest of a half-sent pipeline. */
  #isBegun = false;
  #isHeld = false;
  #isListening = false;

  /** The `PacedWrites` of a socket, if it has one. */
  static of(socket: object): HoldableSocketWriter | undefined {
    return (socket as Partial<PacedSocket>)[writesOf];
  }

  constructor(socket: Socket) {
    const sendMore = (): void => this.#sendMore();
    this.#outlet = new InFlightLimiter(sendMore);
    this.#batch = new WriteCoalescer(sendMore);
    this.#writer = new DirectWriter(socket);
    this.socket = Object.assign(socket, { [writesOf]: this, write, end });
    Object.defineProperty(socket, 'bytesWritten', { get: bytesWritten });
  }

  /** How many bytes were sent. */
  get bytesWritten(): number {
    return Reflect.get(Socket.prototype, 'bytesWritten', this.socket) + this.#writer.bytesWritten;
  }

  /** The commands that were not sent. The rest of a pipeline whose beginning was sent does not count. */
  get waiting(): HeldCommands {
    const kept = this.#kept.slice(this.#isBegun ? 1 : 0);
    return {
      commands: kept.reduce((sum, chunk) => sum + commandsIn(chunk), 0),
      bytes: kept.reduce((sum, chunk) => sum + Buffer.byteLength(chunk), 0),
    };
  }

  /** How many commands are {@link waiting}. */
  get unsent(): number {
    return this.waiting.commands;
  }

  /** How long the slowest of the recent commands took. */
  get slowestMs(): number {
    return this.#outlet.slowestMs;
  }

  /** Whether traffic is held. */
  get isHeld(): boolean {
    return this.#isHeld;
  }

  /** Whether traffic is held, no command is kept, and all commands are answered. */
  get isHeldIdle(): boolean {
    return this.#isHeld && this.#kept.length === 0 && this.#outlet.isIdle;
  }

  /**
   * Sends nothing more, except the rest of a pipeline whose beginning was sent. If the promotion may be too near,
   * the rest is kept, and the client reports it as failed.
   */
  hold(): void {
    this.#isHeld = true;
    if (this.#isBegun && this.#outlet.canFinishPipeline) this.#send(Infinity);
  }

  release(): void {
    this.#isHeld = false;
    this.#sendMore();
  }

  write(chunk: Chunk): void {
    if (!this.#isListening) this.#listen();
    this.#kept.push(chunk);
    this.#batch.add(chunk.length);
  }

  /** Sends all commands that are not held, even without room: the client writes nothing after this, and may exit. */
  sendAll(): void {
    applyDueHolds();
    if (!this.#mayLeave) return;
    if (!this.#outlet.canFinishPipeline) this.#readNewsFirst();
    this.#send(Infinity);
  }

  /** The master may have been replaced during a long turn. Its replies would then acknowledge writes that are lost. */
  #readNewsFirst(): void {
    this.socket.pause();
    afterNextPoll(() => void (this.#isHeld ? this.socket.destroy() : this.socket.resume()));
  }

  /**
   * This listener is called before the client's own. If it were added before the first command, it would take data that
   * the client has yet to listen for.
   */
  #listen(): void {
    this.#isListening = true;
    this.socket.prependListener('data', (chunk: Buffer) => {
      this.#batch.answered();
      this.#outlet.received(chunk);
    });
    this.socket.once('close', () => this.#outlet.close());
  }

  #sendMore(): void {
    if (this.#kept.length === 0) return;
    applyDueHolds();
    while (this.#mayLeave) {
      const room = this.#outlet.capacity;
      // The outlet calls this again when there is room.
      if (room === 0) return;
      const only = this.#kept.length === 1 ? this.#kept[0] : undefined;
      if (only !== undefined && isCommand(only)) return this.#sendOnly(only);
      this.#send(room);
    }
  }

  /** The usual case, which needs no list. */
  #sendOnly(command: string): void {
    this.#kept.pop();
    this.#writer.write(command);
    // The server works meanwhile.
    this.#outlet.sentCommand(command);
  }

  get #mayLeave(): boolean {
    return this.#kept.length > 0 && !this.#isHeld && !this.socket.destroyed;
  }

  #send(room: number): void {
    const kept = this.#kept;
    let commands = 0;
    let next = 0;
    let rest: Uint8Array | undefined;
    let isWaiting = false;
    for (let chunk = kept[0]; chunk !== undefined && commands < room && !rest; chunk = kept[next]) {
      if (this.#isHeld && !(this.#isBegun && next === 0)) break;
      if (isCommand(chunk)) {
        commands++;
        isWaiting ||= isBlockingCommand(chunk);
      } else {
        isWaiting ||= typeof chunk === 'string' && endsInWait(chunk);
        const bytes = toBytes(chunk);
        const counter = new MessageCounter();
        const until = counter.read(bytes, 0, Math.max(room - commands, InFlightLimiter.minPipelineChunk));
        commands += counter.total;
        kept[next] = bytes.subarray(0, until);
        if (until < bytes.length) rest = bytes.subarray(until);
      }
      next++;
    }
    const leaving = kept.splice(0, next);
    if (next > 0) this.#isBegun = rest !== undefined;
    if (rest) kept.unshift(rest);
    this.#outlet.sent(commands, isWaiting);
    writeTogether(this.socket, leaving);
  }
}

const writesOf: unique symbol = Symbol('switchmaster.writes');

interface PacedSocket extends Socket {
  readonly [writesOf]: HoldableSocketWriter;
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

/** One long text is written far faster than many short ones. */
function writeTogether(socket: Socket, chunks: readonly Chunk[]): void {
  if (chunks.length === 1) return pass(socket, chunks[0]);
  let text = '';
  socket.cork();
  for (const chunk of chunks) {
    if (typeof chunk === 'string') text += chunk;
    if (typeof chunk === 'string' && text.length < socket.writableHighWaterMark) continue;
    pass(socket, text);
    text = '';
    if (typeof chunk !== 'string') pass(socket, chunk);
  }
  pass(socket, text);
  socket.uncork();
}

function pass(socket: Socket, chunk: Chunk = ''): void {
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
