import type { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import { setImmediate } from 'node:timers';
import { ScanCursors } from '@switchmaster/core';
import { InFlightLimiter, isBlockingCommand } from '@switchmaster/core/adapter';
import { Joiner } from './joiner.ts';
import { written, type Writer } from './late.ts';
import type { Chunk } from './socket.ts';

export interface PaceOwner {
  /** node-redis is about to write. Commands that are given now join the batch. Returns whether it ends in a `WAIT`. */
  writes(): boolean;
  /** The rest of a pipeline has left, see {@link Pace.finish}. */
  finished(): void;
}

/**
 * Lets a socket of node-redis take no more commands than there is room for. node-redis asks after each of them whether the
 * socket has to drain first, keeps the others, and goes on when it has.
 */
export class Pace implements Writer {
  readonly #socket: Socket;
  readonly #outlet = new InFlightLimiter(() => this.#goOn());
  /** A handshake is written whole: node-redis does not go on with it when the socket has drained. */
  #isAnswered = false;
  /**
   * A transaction is written whole: node-redis 5 would put a command of `asap()` into one that it has written in part.
   */
  #isInTransaction = false;
  /** The transaction that is being written is not to be run. */
  #isDiscarding = false;
  /** The commands that node-redis writes in one go. With a `WAIT` at its end, it is written whole, as a pipeline is. */
  #batch = { sent: 0, endsInWait: false, isOver: false };
  #cursors: ScanCursors | undefined;
  #joiner: Joiner | undefined;
  /** The commands that the outlet has not been told of: it reads the clock each time. */
  #untold = 0;
  #isUntoldWaiting = false;
  /** How many more commands may leave before the outlet is asked again. */
  #room = 0;
  /** How many commands have left of the pipeline that is being written, and how many have not. */
  #pipeline = { sent: 0, rest: 0 };
  /** Traffic is held: `rest` while the rest of a pipeline leaves, `all` when it has. */
  #held: 'no' | 'rest' | 'all' = 'no';
  readonly #owner: PaceOwner;

  constructor(socket: Socket, owner: PaceOwner) {
    this.#socket = socket;
    this.#owner = owner;
    Object.defineProperties(socket, { [paceOf]: { value: this }, ...paced });
  }

  /** Leads the commands of node-redis to this connection. */
  join(connection: Writable): void {
    this.#joiner = new Joiner(connection);
    connection.on('drain', () => this.#goOn());
  }

  /** Whether the rest of a pipeline is leaving, though traffic is held. */
  get isFinishing(): boolean {
    return this.#held === 'rest';
  }

  /**
   * At the start of a hold, sends the rest of a half-sent pipeline. node-redis would reject it at the move.
   */
  finish(): void {
    if (this.#pipeline.rest === 0 || !this.#outlet.canFinishPipeline) return;
    this.#held = 'rest';
    this.#goOn();
    // node-redis writes it at the end of this turn, unless it was cancelled. Nothing else may leave in its place later on.
    setImmediate(() => this.#endPipeline());
  }

  /** How many commands were sent and have no answer. */
  get unanswered(): number {
    return this.#outlet.unanswered;
  }

  /** How long the slowest of the recent commands took. */
  get slowestMs(): number {
    return this.#outlet.slowestMs;
  }

  get cursors(): ScanCursors {
    return (this.#cursors ??= new ScanCursors(this.#socket));
  }

  beginPipeline(commands: number): void {
    this.#pipeline = { sent: 1, rest: commands - 1 };
  }

  endBatch(): void {
    this.#batch.isOver = true;
  }

  discardTransaction(): void {
    this.#isDiscarding = true;
  }

  /** To be called before node-redis reads it. */
  received(chunk: Uint8Array): void {
    this.#isAnswered = true;
    this.#outlet.received(chunk);
  }

  /** To be called when traffic is held no more. */
  release(): void {
    if (this.#held === 'no') return;
    this.#held = 'no';
    this.#goOn();
  }

  close(): void {
    this.#outlet.close();
  }

  /** node-redis begins to write. A batch takes so little time that the room is asked for once. */
  cork(): void {
    this.#room = 0;
    this.#batch = { sent: 0, endsInWait: this.#owner.writes(), isOver: false };
  }

  uncork(): void {
    this.#joiner?.flush();
    this.#tellOutlet();
  }

  get mustStop(): boolean {
    const batch = this.#batch;
    if (batch.isOver) return true;
    if (this.#isInTransaction || (batch.endsInWait && batch.sent < InFlightLimiter.minPipelineChunk))
      return false;
    const { sent, rest } = this.#pipeline;
    const isWhole = rest > 0 && (sent < InFlightLimiter.minPipelineChunk || this.#held === 'rest');
    return !isWhole && (this.#held === 'all' || this.#isFull);
  }

  get #isFull(): boolean {
    if (!this.#joiner?.hasRoom) return true;
    if (!this.#isAnswered || this.#room > 0) return false;
    this.#tellOutlet();
    this.#room = this.#outlet.capacity;
    return this.#room === 0;
  }

  /** Each command comes in parts, of which the first begins with the number of its arguments. */
  write(part: Chunk): void {
    if (typeof part === 'string' && part.startsWith('*')) this.#begin(part);
    const isDiscarded = part === exec && this.#isDiscarding;
    if (isDiscarded) this.#isDiscarding = false;
    this.#joiner?.add(isDiscarded ? discard : written(part, this));
  }

  #tellOutlet(): void {
    if (this.#untold > 0) this.#outlet.sent(this.#untold, this.#isUntoldWaiting);
    this.#untold = 0;
    this.#isUntoldWaiting = false;
  }

  #begin(command: string): void {
    this.#untold++;
    this.#isUntoldWaiting ||= isBlockingCommand(command);
    this.#room--;
    this.#batch.sent++;
    if (command === multi) this.#isInTransaction = true;
    else if (command === exec || command === discard) this.#isInTransaction = false;
    const pipeline = this.#pipeline;
    if (pipeline.rest === 0) return;
    pipeline.sent++;
    pipeline.rest--;
    if (pipeline.rest === 0) this.#endPipeline();
  }

  #endPipeline(): void {
    if (this.#held !== 'rest') return;
    this.#held = 'all';
    this.#owner.finished();
  }

  /** After `drain` from a socket that has ended, node-redis would write to the next one, amid its handshake. */
  #goOn(): void {
    if (!this.#socket.destroyed) this.#socket.emit('drain');
  }
}

const paceOf: unique symbol = Symbol('switchmaster.pace');

/** In place of the socket's own methods. All sockets share these functions. */
const paced = Object.getOwnPropertyDescriptors({
  cork(): void {
    this[paceOf].cork();
  },
  uncork(): void {
    this[paceOf].uncork();
  },
  write(part: Chunk): boolean {
    this[paceOf].write(part);
    return true;
  },
  get writableNeedDrain(): boolean {
    return this[paceOf].mustStop;
  },
} satisfies Partial<Socket> & ThisType<{ readonly [paceOf]: Pace }>);

const multi = '*1\r\n$5\r\nMULTI\r\n';
const exec = '*1\r\n$4\r\nEXEC\r\n';
const discard = '*1\r\n$7\r\nDISCARD\r\n';
