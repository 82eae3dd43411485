import type { Connection } from './client.ts';
import { serverError } from './server-errors.ts';

export interface ConnectionStateListener {
  /** The client connected or reconnected. */
  ready(): void;
  /** The client lost its connection, or has moved to another master without losing it. */
  lost(cause: 'disconnected' | 'moved'): void;
}

/** Turns a client's events into calls of `ready()` and `lost()` that strictly alternate. */
export class ConnectionState {
  readonly #listener: ConnectionStateListener;
  readonly #waiters: (() => void)[] = [];
  #connection: Connection | undefined;
  #phase: 'starting' | 'failing' | 'ready' | 'lost' = 'starting';
  #unlisten: () => void = () => {};
  #isClosed = false;
  #problem: string | undefined;

  constructor(listener: ConnectionStateListener) {
    this.#listener = listener;
  }

  /** The connection, if it can take commands now. */
  get usable(): Connection | undefined {
    return this.#connection?.isReady ? this.#connection : undefined;
  }

  get hasConnected(): boolean {
    return this.#phase === 'ready' || this.#phase === 'lost';
  }

  /** Whether the first connection attempt has neither succeeded nor failed. */
  get isStarting(): boolean {
    return this.#phase === 'starting';
  }

  /** Whether the client has ended, or could not be created. */
  get hasClientEnded(): boolean {
    return this.#connection?.hasEnded ?? !this.isStarting;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Why commands fail, if that is known. Not an `Error`, because ioredis attaches the arguments of `AUTH` to one. */
  get problem(): string | undefined {
    return this.#problem;
  }

  attach(connection: Connection): void {
    if (this.#isClosed) return;
    this.#connection = connection;
    this.#unlisten = connection.listen({
      connected: () => this.setProblem(undefined),
      ready: () => this.#becameReady(),
      // node-redis emits `reconnecting` for a planned move too, but stays ready.
      lost: () => this.lost(connection.isReady ? 'moved' : 'disconnected'),
      error: (error) => this.failed(error),
    });
    if (connection.isReady) this.#becameReady();
    else connection.open();
  }

  async untilReady(): Promise<void> {
    if (this.#phase !== 'ready') await new Promise<void>((resolve) => this.#waiters.push(resolve));
  }

  /** Can be called twice, because a request may notice the lost connection before the client emits its event. */
  lost(cause: 'disconnected' | 'moved'): void {
    // Before the first connection, commands wait instead of opening the breaker.
    if (this.#phase !== 'ready') return;
    this.#phase = 'lost';
    this.#listener.lost(cause);
  }

  /** Keeps an error reply, which names the cause, instead of the reset or timeout that follows it. */
  setProblem(error: unknown): void {
    const { message = '', code } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
    if (serverError.test(message) || !serverError.test(this.#problem ?? '')) this.#problem = message || code;
  }

  /** Also forgets an error reply, unlike `setProblem(undefined)`. */
  clearProblem(): void {
    this.#problem = undefined;
  }

  failed(error?: unknown): void {
    this.setProblem(error);
    if (this.isStarting) this.#phase = 'failing';
  }

  close(): void {
    this.#isClosed = true;
    this.#unlisten();
  }

  #becameReady(): void {
    // A client can move to another master without reporting a lost connection.
    this.lost('moved');
    this.#phase = 'ready';
    this.clearProblem();
    for (const resolve of this.#waiters.splice(0)) resolve();
    this.#listener.ready();
  }
}
