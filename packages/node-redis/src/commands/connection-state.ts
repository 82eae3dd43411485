import { infoOf, type Args } from './calls.ts';

/** The state that the application's commands create on a connection, and that node-redis does not track reliably. */
export class ConnectionState {
  /** Whether the application has sent its own `AUTH`. */
  hasOwnAuth = false;
  /** Whether the application has sent `MULTI` with `sendCommand()`, and has not ended that transaction. */
  isInTransaction = false;
  readonly #onTransactionEnd: () => void;
  /** The number of connections that have closed, which identifies the current one. */
  #connection = 0;
  #watchedOn: number | undefined;
  #pendingWatches = 0;

  constructor(onTransactionEnd: () => void) {
    this.#onTransactionEnd = onTransactionEnd;
  }

  get isWatching(): boolean {
    return this.#watchedOn !== undefined || this.#pendingWatches > 0;
  }

  /** Records a command that has just been enqueued. */
  record(args: Args, reply: Promise<unknown>): void {
    const { kind, name } = infoOf(args);
    if (kind === 'data') return;
    if (name === 'auth' || (name === 'hello' && args.some((arg) => /^auth$/i.test(String(arg)))))
      reply.then(() => (this.hasOwnAuth = true), ignore);
    else if (kind === 'watch') this.#watch(reply);
    else if (kind === 'unwatch') this.#watchedOn = undefined;
    else if (kind === 'multi' && !this.isInTransaction) this.#begin(reply);
    else if (kind === 'exec' || kind === 'discard' || kind === 'reset') this.#endTransaction();
  }

  /** Ends the current `WATCH`. If there was one, returns a function that reports whether its connection has closed. */
  takeWatch(): (() => boolean) | undefined {
    const watchedOn = this.isWatching ? (this.#watchedOn ?? this.#connection) : undefined;
    this.#watchedOn = undefined;
    return watchedOn === undefined ? undefined : () => watchedOn !== this.#connection;
  }

  /** Records a `RESET`, after which node-redis repeats its handshake. */
  reset(): void {
    this.hasOwnAuth = false;
    this.#endTransaction();
  }

  onClose(): void {
    this.#connection++;
    this.hasOwnAuth = false;
    this.isInTransaction = false;
  }

  #endTransaction(): void {
    this.#watchedOn = undefined;
    this.isInTransaction = false;
    this.#onTransactionEnd();
  }

  #watch(reply: Promise<unknown>): void {
    this.#pendingWatches++;
    const settle = (isWatching: boolean): void => {
      this.#pendingWatches--;
      if (isWatching) this.#watchedOn ??= this.#connection;
    };
    reply.then(
      () => settle(true),
      () => settle(false),
    );
  }

  #begin(reply: Promise<unknown>): void {
    const connection = this.#connection;
    this.isInTransaction = true;
    reply.catch(() => connection === this.#connection && this.#endTransaction());
  }
}

function ignore(): void {}
