import { AsyncResource } from 'node:async_hooks';
import type { Command } from '../internals.ts';
import type { Client } from '../library.ts';

export interface NodeConnectionOptions {
  readonly masterTimeoutMs: number;
  /** Returns the reason why there is no master, or `undefined` if there is one. */
  readonly diagnose: () => Error | undefined;
  /** `isLoss` is true if the error closed a working connection, and false if a connection attempt failed. */
  readonly onError: (error: Error, isLoss: boolean) => void;
}

interface WaitingCommand {
  readonly send: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * One client of a sentinel object. As in node-redis, a command waits outside the client until the client is ready, so
 * `commandOptions.timeout` does not count the outage. The wait ends after `masterTimeoutMs`; the client keeps reconnecting.
 */
export class NodeConnection {
  readonly client: Client;
  readonly #options: NodeConnectionOptions;
  #waiting: WaitingCommand[] = [];
  #timer: NodeJS.Timeout | undefined;
  #lastError: Error | undefined;

  constructor(client: Client, options: NodeConnectionOptions) {
    this.client = client;
    this.#options = options;
    let wasReady = false;
    client.on('ready', () => {
      wasReady = true;
      this.#sendWaiting();
    });
    client.on('error', (error: Error) => {
      this.#lastError = error;
      const isLoss = wasReady;
      wasReady = client.isReady;
      options.onError(error, isLoss);
    });
  }

  /** Starts connecting. Failures go to `onError` and to the commands that wait. */
  open(): this {
    this.client.connect().catch(() => {});
    return this;
  }

  run<T>(command: Command<T>): Promise<T> {
    const { client } = this;
    if (client.isReady || !client.isOpen) return command(client);
    return new Promise((resolve, reject) => {
      const send = async (): Promise<T> => await command(client);
      this.#waiting.push({ send: AsyncResource.bind(() => resolve(send())), reject });
      this.#timer ??= setTimeout(() => this.#timeOut(), this.#options.masterTimeoutMs);
    });
  }

  ready(): Promise<void> {
    return this.run(() => Promise.resolve());
  }

  async close(): Promise<void> {
    this.#sendWaiting();
    if (this.client.isOpen) await this.client.close();
  }

  destroy(reason: unknown): void {
    for (const { reject } of this.#takeWaiting()) reject(reason);
    this.client.destroy();
  }

  #sendWaiting(): void {
    for (const { send } of this.#takeWaiting()) send();
  }

  #timeOut(): void {
    const waiting = this.#takeWaiting();
    const { diagnose, masterTimeoutMs } = this.#options;
    const fallback = new Error(`The master did not complete the handshake within ${masterTimeoutMs} ms.`);
    const reason = diagnose() ?? this.#lastError ?? fallback;
    for (const { reject } of waiting) reject(reason);
  }

  #takeWaiting(): readonly WaitingCommand[] {
    const waiting = this.#waiting;
    this.#waiting = [];
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return waiting;
  }
}
