import type { Socket } from 'node:net';
import type { DuplexOptions } from 'node:stream';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { HeldCommands } from '@switchmaster/core';
import type { FollowingConnectionOptions, ResolverLease } from '@switchmaster/core/adapter';
import type { Durable } from './durable.ts';
import type { Gate, Traffic } from './gate.ts';
import { LeftError, Session, type SessionOwner } from './session.ts';
import { ledBy } from './socket.ts';
import { showServer } from './tracing.ts';
import { waitingOf } from './waiting.ts';

/** Options for connections. Where they lead, the resolver decides. */
export interface SocketOptions {
  /** How long a connection may take in milliseconds, the wait for a master included. Default: 5000. */
  readonly connectTimeout?: number | undefined;
  /** Ends a connection that was silent for this long, in milliseconds. Default: never. */
  readonly socketTimeout?: number | undefined;
  /** Asked when a connection failed, never at a move. Default: 50 ms more at each attempt, up to 500 ms. */
  readonly reconnectStrategy?: false | number | ReconnectStrategy | undefined;
}

/** How long a client that is being closed may look for a master, to send what waits. */
const lastAttemptMs = 1000;

export type ReconnectStrategy = (retries: number, cause: Error) => false | Error | number;

/** A client or a pool. */
export interface Listened {
  listenerCount(event: 'error'): number;
}

/** What node-redis passes on to `net.createConnection()`, and that to the stream. */
type NetOptions = DuplexOptions & {
  readonly lookup: () => void;
  readonly reconnectStrategy: ReconnectStrategy;
};

/**
 * The sockets of one client, or of the clients of a pool. node-redis makes them, and each leads to a connection that the
 * resolver has opened.
 */
export class Sockets implements SessionOwner, Traffic {
  /** The gates of the clients that have a connection. */
  readonly gates: Set<Gate> = new Set();
  /** The clients that have writes without a `WAIT` behind them. */
  readonly unconfirmed: Set<Durable> = new Set();
  /** Whether a {@link Gate} keeps the client from writing to a socket that broke. */
  isGated = true;
  /** Whether an open connection keeps the process alive. */
  isRef = true;
  readonly #lease: ResolverLease;
  readonly #connection: FollowingConnectionOptions;
  readonly #isPatient: boolean;
  readonly #open = new Set<Session>();
  #broken = 0;
  #isEnded = false;
  #onNone: (() => void) | undefined;
  #owner: Listened | undefined;
  #connecting = 0;
  /** The error that ended `connect()`, if nobody listens for errors. */
  #unheard: Error | undefined;

  /** `isPatient`: a first attempt that fails ends nothing, though nobody listens for errors. */
  constructor(lease: ResolverLease, connection: FollowingConnectionOptions, isPatient: boolean) {
    this.#lease = lease;
    this.#connection = connection;
    this.#isPatient = isPatient;
  }

  /** Whether no command may be written now. */
  get isHeld(): boolean {
    return [...this.#open].some((session) => session.isHeld);
  }

  /** The client's option `socket`. */
  options(user: SocketOptions): SocketOptions & NetOptions {
    const { reconnectStrategy: strategy = growing } = user;
    const options: SocketOptions & NetOptions = {
      ...user,
      reconnectStrategy: (retries, cause) => this.#next(strategy, retries, cause),
      // It is never answered, so that the socket itself dials nobody.
      lookup: unanswered,
      ...ledBy((socket) => this.#begin(socket)),
    };
    return showServer(options, () => this.#server);
  }

  get #server(): ReturnType<Parameters<typeof showServer>[1]> {
    const { name, current } = this.#lease;
    const address = [...this.#open].findLast((session) => session.address)?.address;
    return address ?? current?.topology.master ?? { host: `sentinel:${name}` };
  }

  /** The first connection, of a client or a pool: as in node-redis, its failure is thrown if nobody listens for errors. */
  async connect<T>(owner: Listened, connect: () => Promise<T>): Promise<T> {
    this.#owner = owner;
    this.#isEnded = false;
    this.#connecting++;
    this.#unheard = undefined;
    try {
      return await connect();
    } catch (error) {
      throw this.#unheard ?? error;
    } finally {
      this.#connecting--;
    }
  }

  waiting(session: Session): HeldCommands | undefined {
    const sessions = [...this.#open];
    const gates = [...this.gates];
    if (session !== sessions[0] || gates.length === 0) return undefined;
    // Before version 5.12, node-redis does not say.
    const pending = gates.reduce((sum, gate) => sum + (gate.pending ?? NaN), 0);
    const unsent = sessions.reduce((rest, one) => rest - one.unanswered, pending);
    const kept = gates.flatMap((gate) => gate.kept);
    return Number.isNaN(unsent) ? undefined : waitingOf(unsent, kept);
  }

  writes(): boolean {
    const { size } = this.unconfirmed;
    for (const durable of this.unconfirmed) durable.confirm();
    this.unconfirmed.clear();
    return size > 0;
  }

  changed(): void {
    for (const gate of this.gates) gate.update();
  }

  closed(session: Session, error: Error | undefined): void {
    this.#open.delete(session);
    if (error && session.isJoined && !this.isGated) this.#broken++;
    if (this.#open.size === 0) this.#onNone?.();
    this.changed();
  }

  setRef(isRef: boolean): void {
    this.isRef = isRef;
    for (const session of this.#open) session.setRef(isRef);
  }

  /** Resolves when a client that is being closed has no socket left. An attempt that is under way gets a little time. */
  async none(): Promise<void> {
    const timer = setTimeout(() => {
      for (const session of this.#open) if (!session.isJoined) session.destroy(clientClosed());
    }, lastAttemptMs);
    // A socket that node-redis asks for in this turn has not begun.
    await setImmediate();
    while (this.#open.size > 0) {
      await new Promise<void>((resolve) => (this.#onNone = resolve));
      await setImmediate();
    }
    clearTimeout(timer);
  }

  /** Resolves when there has been no connection for a while: with `false` if `over` was aborted before. */
  async lost(over: AbortSignal): Promise<boolean> {
    for (let misses = 0; misses < 2 && !over.aborted;) {
      await sleep(lastAttemptMs / 2, undefined, { signal: over }).catch(() => {});
      misses = [...this.#open].some((session) => session.isJoined) ? 0 : misses + 1;
    }
    return !over.aborted;
  }

  /** Ends every socket, since node-redis forgets those that are still connecting. */
  destroy(): void {
    this.#isEnded = true;
    for (const session of this.#open) session.destroy(clientClosed());
  }

  #begin(socket: Socket): Session | undefined {
    // The client was ended in the turn in which it asked for the socket.
    if (this.#isEnded) {
      this.#lease.release(socket);
      socket.destroy(clientClosed());
      return undefined;
    }
    if (this.#broken > 0) return this.#failOnce(socket);
    const session = new Session(this.#lease, socket, this.#connection, this);
    this.#open.add(session);
    return session;
  }

  #next(
    strategy: false | number | ReconnectStrategy,
    retries: number,
    cause: Error,
  ): ReturnType<ReconnectStrategy> {
    // A move is no failure: the next connection is wanted at once.
    if (cause instanceof LeftError) return 0;
    if (cause instanceof ClosedError) return false;
    const next = typeof strategy === 'function' ? strategy(retries, cause) : strategy;
    // One listener is ours.
    const isHeard =
      this.#isPatient || this.#connecting === 0 || (this.#owner?.listenerCount('error') ?? 0) > 1;
    if (isHeard || typeof next !== 'number') return next;
    this.#unheard ??= cause;
    return false;
  }

  /**
   * When an attempt fails, node-redis rejects what it has written to the broken socket. So one attempt fails on purpose,
   * before replies of another connection come, and after node-redis has written what it writes at the end of the turn.
   */
  #failOnce(socket: Socket): undefined {
    this.#broken--;
    void setImmediate().then(() =>
      socket.destroy(new LeftError('commands that were given to a broken connection are rejected')),
    );
  }
}

/** The end of an attempt that the user no longer wants. */
class ClosedError extends Error {}

function clientClosed(): ClosedError {
  return new ClosedError('the client was closed');
}

function unanswered(): void {}

function growing(retries: number): number {
  return Math.min(retries * 50, 500);
}
