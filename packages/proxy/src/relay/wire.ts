import type { Socket } from 'node:net';
import { applyDueHolds, sameAddress } from '@switchmaster/core';
import {
  DirectWriter,
  FollowingConnection,
  InFlightLimiter,
  type ConnectionOwner,
} from '@switchmaster/core/adapter';
import type { Session } from '../session/session.ts';
import { Answers } from './answers.ts';
import type { Door } from './door.ts';
import type { Batch } from './inbox.ts';

const minus = 0x2d;
/** How long a server that the proxy leaves may take for its last answers. */
const lastAnswerMs = 1000;

export interface WireOwner {
  /** Traffic is held: no command is sent for a while. */
  hold(): void;
  /** There may be room for commands. */
  send(): void;
  answer(bytes: Buffer): void;
  /** The client cannot go on at this server. */
  refuse(problem: string): void;
  /**
   * The connection has ended. Called once, and only after it was open. `isPlanned`: another server has all data of this
   * server, and takes over.
   */
  lost(wire: Wire, isPlanned: boolean): void;
}

/**
 * - `dialling`: there is no server yet.
 * - `introducing`: the server is told what the client did at the last one.
 * - `ready`: it takes commands.
 * - `leaving`: it is sent nothing more, and its last answers are awaited.
 * - `closed`: for good.
 */
type State = 'dialling' | 'introducing' | 'ready' | 'leaving' | 'closed';

/** One connection to a server, until it is lost or another server is the right one. */
export class Wire implements ConnectionOwner {
  readonly #door: Door;
  readonly #owner: WireOwner;
  readonly #session: Session;
  readonly #connection: FollowingConnection;
  readonly #outlet: InFlightLimiter;
  readonly #answers: Answers;
  #socket: Socket | undefined;
  #writer: DirectWriter | undefined;
  #state: State = 'dialling';
  /** The server does not read as fast as it is sent commands. */
  #isFull = false;

  constructor(door: Door, session: Session, owner: WireOwner) {
    this.#door = door;
    this.#owner = owner;
    this.#session = session;
    this.#connection = new FollowingConnection(door.resolver, { role: door.role }, this);
    this.#outlet = new InFlightLimiter(() => owner.send());
    this.#answers = new Answers(session);
  }

  /** Whether commands may be sent. */
  get isOpen(): boolean {
    return this.#state === 'ready' && !this.#connection.isHeld;
  }

  get isHeld(): boolean {
    return this.#connection.isHeld;
  }

  /** How many commands may leave now. */
  get room(): number {
    return this.isOpen && !this.#isFull ? this.#outlet.capacity : 0;
  }

  /** Whether the client has received no partial answer. */
  get isWhole(): boolean {
    return this.#answers.isWhole;
  }

  /** Slow commands are held earlier: one that is under way at the promotion is lost. */
  get slowestMs(): number {
    return this.#outlet.slowestMs;
  }

  /** @throws SwitchmasterError as {@link FollowingConnection.open}. */
  async open(): Promise<void> {
    try {
      const socket = await this.#connection.open();
      if (this.#state === 'closed') return void socket.destroy();
      this.#begin(socket);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** Ends the wait of {@link open}, which then fails with the reason. */
  giveUp(): void {
    this.#connection.cancel(new DOMException('waitMs has passed', 'TimeoutError'));
  }

  write({ bytes, commands }: Batch): void {
    if (commands > 0) this.#outlet.sent(commands, this.#session.isBlocked);
    this.#isFull = this.#writer?.write(bytes) === false;
  }

  /** The client sends nothing more. The server closes the connection when it has read everything. */
  end(): void {
    this.#socket?.end();
  }

  pause(): void {
    this.#socket?.pause();
  }

  resume(): void {
    this.#socket?.resume();
  }

  close(): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#connection.close();
    this.#outlet.close();
    this.#socket?.destroy();
  }

  /** Ends a blocking command, which must not take an item from the old master after the promotion. */
  hold(): void {
    if (this.#state === 'ready' && this.#session.isBlocked) this.#leaveInPeace();
    this.#owner.hold();
  }

  release(): void {
    this.#introduced();
    this.#owner.send();
  }

  reconnect(): void {
    if (!this.#socket || this.#state === 'leaving') return;
    if (this.#door.role === 'replica' && !this.#session.isAnswered) return this.#leaveInPeace();
    // The resolver's event `switch` follows this call, and says whether the failover was planned.
    queueMicrotask(() => this.#lose(this.#door.role === 'replica' || this.#door.wasPlanned()));
  }

  /** Closes the proxy's side. The server then sends its last answers, drops a blocking command, and closes its side. */
  #leaveInPeace(): void {
    this.#state = 'leaving';
    this.#socket?.end();
    setTimeout(() => this.#lose(false), lastAnswerMs).unref();
  }

  #begin(socket: Socket): void {
    this.#state = 'introducing';
    this.#socket = socket;
    this.#writer = new DirectWriter(socket);
    socket.on('data', (chunk: Buffer) => this.#hear(chunk));
    socket.resume();
    socket.on('drain', () => {
      this.#isFull = false;
      this.#owner.send();
    });
    socket.on('close', () => this.#lose(this.#state === 'leaving' || this.#isPromoted));
    const introduction = this.#session.introduce(socket);
    if (introduction.length > 0) socket.write(introduction);
    this.#introduced();
  }

  #hear(chunk: Buffer): void {
    this.#outlet.received(chunk);
    // If a master was demoted without an announcement, its answers to writes are the first sign.
    if (chunk[0] === minus && chunk.toString('latin1', 0, 9) === '-READONLY')
      this.#connection.suspect(new Error('READONLY'));
    const bytes = this.#answers.read(chunk);
    if (bytes.length > 0) this.#owner.answer(bytes);
    if (this.#state === 'introducing') this.#introduced();
  }

  #introduced(): void {
    if (this.#state !== 'introducing') return;
    const { refused } = this.#session;
    if (refused !== undefined) return this.#owner.refuse(`the server refuses ${refused}`);
    if (this.#connection.isHeld || !this.#session.isIntroduced) return;
    this.#state = 'ready';
    applyDueHolds();
    this.#owner.send();
  }

  /** A replica ends its connections when it becomes the master. */
  get #isPromoted(): boolean {
    const { address } = this.#connection;
    const { candidate } = this.#door.resolver.topology;
    return (
      this.#door.role === 'replica' &&
      address !== undefined &&
      candidate !== undefined &&
      sameAddress(address, candidate)
    );
  }

  #lose(isPlanned: boolean): void {
    if (this.#state === 'closed') return;
    this.close();
    this.#owner.lost(this, isPlanned);
  }
}
