import { Backlog } from '../commands/backlog.ts';
import type { Command } from '../internals.ts';
import type { Client } from '../library.ts';
import { ownEvents } from '../own-events.ts';
import { linkOf } from '../socket/client-link.ts';
import { discoveryIntervalMs } from './options.ts';

export interface NodeConnectionOptions {
  readonly masterTimeoutMs: number;
  /** The wait continues for up to this long while there is a master, and the first attempt has not failed. */
  readonly attemptTimeoutMs: number;
  /** Returns the reason why there is no master, or `undefined` if there is one. */
  readonly diagnose: () => Error | undefined;
  /** `isLoss` is true if the error closed a working connection, and false if a connection attempt failed. */
  readonly onError: (error: Error, isLoss: boolean) => void;
}

/**
 * One client of a sentinel object. As in node-redis, a command waits outside the client until the client is ready, so
 * `commandOptions.timeout` does not count the outage. The wait ends after `masterTimeoutMs`; the client keeps reconnecting.
 */
export class NodeConnection {
  readonly client: Client;
  hasBeenReady = false;
  readonly #options: NodeConnectionOptions;
  readonly #waiting = new Backlog();
  #timer: NodeJS.Timeout | undefined;
  #lastError: Error | undefined;

  constructor(client: Client, options: NodeConnectionOptions) {
    this.client = client;
    this.#options = options;
    let wasReady = false;
    ownEvents(client).on('ready', () => {
      this.hasBeenReady = wasReady = true;
      this.#sendWaiting();
    });
    ownEvents(client).on('error', (error: Error) => {
      this.#lastError = error;
      const isLoss = wasReady;
      wasReady = client.isReady;
      options.onError(error, isLoss);
    });
  }

  get isInTransaction(): boolean {
    return linkOf(this.client)?.state.isInTransaction === true;
  }

  /** Starts connecting. Failures go to `onError` and to the commands that wait. */
  open(): this {
    // Without an `error` listener, `connect()` would give up after the first failure.
    this.client
      .on('error', () => {})
      .connect()
      .catch(() => {});
    return this;
  }

  run<T>(command: Command<T>): Promise<T> {
    const { client } = this;
    // The client must see the end of an open transaction, even if no master is found in time.
    if (client.isReady || !client.isOpen || this.isInTransaction) return command(client);
    const { masterTimeoutMs } = this.#options;
    this.#timer ??= setTimeout(() => this.#timeOut(masterTimeoutMs), masterTimeoutMs);
    return this.#waiting.add(() => command(client));
  }

  ready(): Promise<void> {
    return this.run(() => Promise.resolve());
  }

  /** Puts every waiting call into node-redis' own queue, even without a connection. */
  flush(): void {
    this.#sendWaiting();
    linkOf(this.client)?.resender.flush();
  }

  async close(): Promise<void> {
    this.#sendWaiting();
    if (this.client.isOpen) await this.client.close();
  }

  destroy(reason: unknown): void {
    this.#rejectWaiting(reason);
    this.client.destroy();
  }

  #timeOut(waitedMs: number): void {
    const { diagnose, attemptTimeoutMs } = this.#options;
    const failure = diagnose() ?? this.#lastError;
    if (failure) this.#rejectWaiting(failure);
    else if (waitedMs < attemptTimeoutMs)
      this.#timer = setTimeout(() => this.#timeOut(waitedMs + discoveryIntervalMs), discoveryIntervalMs);
    else this.#rejectWaiting(new Error(`The master did not complete the handshake within ${waitedMs} ms.`));
  }

  #sendWaiting(): void {
    this.#stopTimer();
    this.#waiting.send();
  }

  #rejectWaiting(reason: unknown): void {
    this.#stopTimer();
    this.#waiting.reject(reason);
  }

  #stopTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
