import { clearTimeout, setTimeout } from 'node:timers';
import { abortedTransactionMs } from '@switchmaster/core/internal';
import { sendFirst } from '../internals.ts';
import { isOrdinaryError, type Client, type Library } from '../library.ts';
import { infoOf, unconfirmedReply, type Args, type Guard } from './calls.ts';
import { isLost, Transaction, type Placement, type TransactionOwner } from './transaction.ts';

/*
 * node-redis treats `MULTI`, `WATCH` and `WAIT` from `sendCommand()` as ordinary commands, and continues on the next
 * connection, where they no longer apply. A command joins this state when the application issues it, because it may leave
 * the queue unsent. Its guard then protects it until it settles, even if the state has changed since.
 */

/** The state that the application's commands create on a connection, and that node-redis does not track reliably. */
export class ConnectionState implements TransactionOwner {
  /** Whether the application has sent its own `AUTH`. */
  hasOwnAuth = false;
  /** The number of connections that have closed, which identifies the current one. */
  connection = 0;
  /** The number of failovers that may have lost a write of this client while its stream stayed open. */
  lossyMoves = 0;
  /** How often node-redis has begun to write to its socket. A command that it reads after this has changed is being sent. */
  batches = 0;
  readonly #client: Client;
  readonly #library: Library;
  readonly #onTransactionEnd: () => void;
  /** Each `WATCH` without a reply, and the first that succeeded. A later one is lost only if that one is lost too. */
  readonly #watches = new Set<Placement>();
  #firstWatch: Placement | undefined;
  #expiry: NodeJS.Timeout | undefined;
  #transaction: Transaction | undefined;

  constructor(client: Client, library: Library, onTransactionEnd: () => void) {
    this.#client = client;
    this.#library = library;
    this.#onTransactionEnd = onTransactionEnd;
  }

  /** Whether the application has sent `MULTI` as a command of its own, and has not ended that transaction. */
  get isInTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  get isWatching(): boolean {
    return this.#watches.size > 0;
  }

  /** Records a command that the application issues. Returns a guard if its result depends on its connection. */
  track(args: Args): Guard | undefined {
    const { kind, name } = infoOf(args);
    const transaction = this.#transaction;
    if (kind === 'data') return transaction?.guardCommand();
    if (kind === 'multi' && (!transaction || transaction.isAborted)) return this.#begin();
    if (kind === 'exec' || kind === 'discard' || kind === 'reset' || kind === 'quit') {
      this.#endTransaction();
      return kind === 'exec' ? transaction?.guardExec() : transaction?.guardEnd();
    }
    if (transaction) return transaction.guardCommand();
    if (kind === 'unwatch') this.#watches.clear();
    if (kind === 'watch') return this.#guardWatch();
    if (kind === 'wait') return this.#guardWait(args);
    const isAuth = name === 'auth' || (name === 'hello' && args.some((arg) => /^auth$/i.test(String(arg))));
    return isAuth
      ? afterReply((reply) => {
          this.hasOwnAuth = true;
          return reply;
        })
      : undefined;
  }

  /** Records `multi().exec()`. If keys are watched, returns a function that reports whether their connection has closed. */
  takeWatch(): (() => boolean) | undefined {
    const watches = [...this.#watches];
    // node-redis 6.4 keeps the `WATCH` of a transaction that was cancelled before it was sent.
    if (watches.length === 0 && this.#client.isWatching) watches.push({ connection: this.connection });
    this.#watches.clear();
    this.#transaction = undefined;
    return watches.length === 0 ? undefined : () => watches.some((watch) => isLost(watch, this));
  }

  /** Records a `RESET`, after which node-redis repeats its handshake, or the end of the client. */
  reset(): void {
    this.hasOwnAuth = false;
    this.#endTransaction();
  }

  /**
   * Called when a pool lends the client. An aborted transaction that an earlier `execute()` has left open is forgotten,
   * unless the application sends each of its commands through the pool (`spansUses`).
   *
   * For example, `pool.sendCommand(['MULTI'])` and a following `pool.set(…)` are two uses, and the first ends right after
   * `MULTI`. If that transaction were forgotten, the `SET` would run outside it.
   */
  beginUse(): void {
    const transaction = this.#transaction;
    if (!transaction) return;
    transaction.spansUses ||= !transaction.hasCommands;
    if (transaction.isAborted && !transaction.spansUses) this.#endTransaction();
  }

  onClose(): void {
    clearTimeout(this.#expiry);
    this.connection++;
    this.hasOwnAuth = false;
  }

  /** Ends a transaction that its caller may have given up. The commands that were issued until then keep their guards. */
  scheduleExpiry(): void {
    const transaction = this.#transaction;
    if (!transaction?.isRejected || !this.#client.isReady) return;
    clearTimeout(this.#expiry);
    this.#expiry = setTimeout(() => this.#forget(transaction), abortedTransactionMs).unref();
  }

  discard(): void {
    sendFirst(this.#client, ['DISCARD']);
  }

  isOrdinaryError(error: unknown): boolean {
    return isOrdinaryError(this.#library, error);
  }

  #begin(): Guard {
    const transaction = (this.#transaction = new Transaction(this, [...this.#watches]));
    return transaction.guardMulti(() => this.#forget(transaction));
  }

  #forget(transaction: Transaction): void {
    if (this.#transaction !== transaction) return;
    this.#transaction = undefined;
    // A `DISCARD` may still have to be enqueued.
    queueMicrotask(this.#onTransactionEnd);
  }

  #endTransaction(): void {
    this.#watches.clear();
    this.#transaction = undefined;
    // The command that ends the transaction has not been enqueued yet.
    queueMicrotask(this.#onTransactionEnd);
  }

  #guardWatch(): Guard {
    const watch: Placement = { connection: undefined };
    this.#watches.add(watch);
    return {
      prepare: (args) => {
        watch.connection = this.connection;
        return args;
      },
      finish: (reply) =>
        reply.then(
          (value) => {
            if (this.#firstWatch && this.#watches.has(this.#firstWatch)) this.#watches.delete(watch);
            else this.#firstWatch = watch;
            return value;
          },
          (error: unknown) => {
            this.#watches.delete(watch);
            throw error;
          },
        ),
    };
  }

  /** The stream cannot tell that a `WAIT` from node-redis' queue was issued before the failover. */
  #guardWait(args: Args): Guard {
    const { lossyMoves } = this;
    return afterReply((reply) => (lossyMoves === this.lossyMoves ? reply : unconfirmedReply(args)));
  }
}

function afterReply(map: (reply: unknown) => unknown): Guard {
  return { prepare: (args) => args, finish: (reply) => reply.then(map) };
}
