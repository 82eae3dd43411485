import type { Socket } from 'node:net';
import { formatAddress, type NodeAddress, type HeldCommands } from '@switchmaster/core';
import {
  pushChunk,
  FollowingConnection,
  registerDeferredWriter,
  type ConnectionOwner,
  type FollowingConnectionOptions,
  type DeferredWriter,
  type ResolverLease,
} from '@switchmaster/core/adapter';
import { Pace, type PaceOwner } from './pace.ts';
import type { Line } from './socket.ts';

/** The client, or the pool, that sessions belong to. */
export interface SessionOwner {
  /** Whether a connection keeps the process alive. */
  readonly isRef: boolean;
  /** The commands that wait for the end of a hold. Every session is asked, and one of them answers for all. */
  waiting(session: Session): HeldCommands | undefined;
  /** node-redis is about to write. Returns whether a `WAIT` follows. */
  writes(): boolean;
  /** Traffic is held, or goes on. */
  changed(): void;
  closed(session: Session, error: Error | undefined): void;
}

/** The connection was left on purpose: there is another node to go on with. */
export class LeftError extends Error {
  override readonly name: string = 'LeftError';
}

/**
 * One connection of a client, from the wait for a master to its end: the socket that node-redis has made leads to the one
 * that the resolver has opened.
 */
export class Session implements Line, ConnectionOwner, DeferredWriter, PaceOwner {
  readonly #socket: Socket;
  readonly #lease: ResolverLease;
  readonly #owner: SessionOwner;
  readonly #connection: FollowingConnection;
  readonly #stopPauses: () => void;
  readonly #pace: Pace;
  /** The socket that the resolver has opened. */
  #inner: Socket | undefined;
  #isPaused = false;

  constructor(
    lease: ResolverLease,
    socket: Socket,
    options: FollowingConnectionOptions,
    owner: SessionOwner,
  ) {
    // Our own deadline says why there is no connection.
    socket.setTimeout(0);
    this.#socket = socket;
    this.#lease = lease;
    this.#owner = owner;
    this.#connection = new FollowingConnection(lease.acquire(this), options, this);
    this.#stopPauses = options.role === 'master' ? registerDeferredWriter(this) : () => {};
    this.#pace = new Pace(socket, this);
    void this.#open();
  }

  get address(): NodeAddress | undefined {
    return this.#connection.address;
  }

  /** Whether a node was reached. */
  get isJoined(): boolean {
    return this.#inner !== undefined;
  }

  /** Whether no command may be written now. */
  get isHeld(): boolean {
    return this.#isPaused || (this.#connection.isHeld && !this.#pace.isFinishing);
  }

  get slowestMs(): number {
    return this.#pace.slowestMs;
  }

  get waiting(): HeldCommands | undefined {
    return this.#owner.waiting(this);
  }

  /** How many commands were sent and have no answer. */
  get unanswered(): number {
    return this.#pace.unanswered;
  }

  destroy(error: Error): void {
    this.#socket.destroy(error);
  }

  setRef(isRef: boolean): void {
    if (isRef) this.#inner?.ref();
    else this.#inner?.unref();
  }

  read(): void {
    this.#inner?.resume();
  }

  writes(): boolean {
    this.#refreshTimeout();
    return this.#owner.writes();
  }

  finished(): void {
    this.#owner.changed();
  }

  close(error: Error | undefined): void {
    this.#connection.close();
    this.#stopPauses();
    this.#pace.close();
    this.#inner?.destroy();
    this.#lease.release(this);
    this.#owner.closed(this, error);
  }

  hold(): void {
    this.#pace.finish();
    this.#owner.changed();
  }

  release(): void {
    this.#pace.release();
    this.#owner.changed();
  }

  pause(): void {
    this.#isPaused = true;
    this.#owner.changed();
  }

  resume(): void {
    this.#isPaused = false;
    this.#owner.changed();
  }

  reconnect(to: NodeAddress | undefined): void {
    if (!this.#inner) return;
    const why = to ? `${formatAddress(to)} is the node to be on` : 'another node is to be read from';
    this.destroy(new LeftError(`${why}: ${unknownOutcome}`));
  }

  /** Never rejects: node-redis hears of a failure from its socket. */
  async #open(): Promise<void> {
    try {
      this.#join(await this.#connection.open());
    } catch (error) {
      this.destroy(error as Error);
    }
  }

  #join(inner: Socket): void {
    const socket = this.#socket;
    if (socket.destroyed) return void inner.destroy();
    this.#inner = inner;
    this.#pace.join(inner);
    this.setRef(this.#owner.isRef);
    inner.on('data', (chunk: Buffer) => this.#received(chunk));
    inner.on('close', () => this.#lost());
    // For node-redis' tracing.
    const { remoteAddress, remotePort } = inner;
    Object.defineProperties(socket, {
      remoteAddress: { value: remoteAddress },
      remotePort: { value: remotePort },
    });
    socket.emit('connect');
  }

  #received(chunk: Buffer): void {
    this.#pace.received(chunk);
    this.#refreshTimeout();
    if (!pushChunk(this.#socket, chunk)) this.#inner?.pause();
  }

  #lost(): void {
    const { address } = this.#connection;
    if (this.#socket.destroyed || !address) return;
    const cause = this.#inner?.errored ?? undefined;
    this.#connection.suspect(cause);
    const message = `the connection to ${formatAddress(address)} was lost`;
    this.destroy(new Error(`${message}: ${unknownOutcome}`, { cause }));
  }

  /** `socketTimeout` is node-redis' own, and counts from the last sign of life. */
  #refreshTimeout(): void {
    const { timeout } = this.#socket;
    if (timeout) this.#socket.setTimeout(timeout);
  }
}

const unknownOutcome = 'whether commands that were sent and not answered were run is unknown';
