import type { Command } from '../internals.ts';
import { inDoubt, mayHaveRun } from './in-flight.ts';

/** Called each time a command is written to a connection. May change the command, or return what to write in its place. */
export type Rewriter = (connection: object) => string | undefined;

/** A client's `WATCH` and `MULTI` state, which the server discards when the connection closes. */
interface Transaction {
  /** The connection on which each `WATCH` was last written. */
  readonly watches: Map<Command, object>;
  /** The connection on which `MULTI` was written outside a pipeline. */
  openedOn?: object;
}

/** The transaction is stored on the client and not in a `WeakMap`, because it is read for every command. */
const transactionOf: unique symbol = Symbol('switchmaster.transaction');

interface Owner {
  [transactionOf]?: Transaction | undefined;
}

/** Written in place of a command that must not run, because ioredis expects a reply. */
export const ping = '*1\r\n$4\r\nping\r\n';

const endCommands: ReadonlySet<string> = new Set(['unwatch', 'exec', 'discard', 'reset']);
const transactionCommands: ReadonlySet<string> = new Set(['watch', 'multi', ...endCommands]);
/** ioredis sends these by itself after each reconnect. */
const setupCommands: ReadonlySet<string> = new Set([
  ...['hello', 'auth', 'client', 'info', 'readonly', 'select'],
  ...['subscribe', 'psubscribe', 'ssubscribe'],
]);

/**
 * Protects a transaction against a reconnect. On a new connection, the remaining commands would run outside the
 * transaction, and `EXEC` would run without its `WATCH`. The remaining commands are therefore rejected, and `EXEC`
 * after a lost `WATCH` returns `null`, as if a watched key had changed.
 */
export function transactionRewriter(client: object, command: Command, name: string): Rewriter | undefined {
  // A pipeline that contains MULTI and EXEC needs no rewrite: ioredis resends all of it or none of it.
  if (command.inTransaction || setupCommands.has(name)) return undefined;
  const isOpen = isInTransaction(client);
  if (!isOpen && !transactionCommands.has(name)) return undefined;
  const isLast = endCommands.has(name) && !(isOpen && name === 'unwatch');
  let transaction: Transaction | undefined;
  // ioredis may reject a queued EXEC without writing it, if its MULTI was sent on a lost connection. End the
  // transaction in that case too.
  if (isOpen && isLast) command.promise.catch(() => transaction ?? finish(client));
  return (connection) => {
    transaction ??= isLast ? finish(client) : current(client);
    if (name === 'watch') transaction.watches.set(command, connection);
    if (name === 'multi') open(client, transaction, command, connection);
    if (transaction.openedOn && transaction.openedOn !== connection) return abort(command);
    const isWatched = [...transaction.watches.values()].every((watchedOn) => watchedOn === connection);
    const mayRunTwice = transaction.watches.size > 0 && mayHaveRun(command);
    return name === 'exec' && (!isWatched || mayRunTwice) ? discardInstead(command) : undefined;
  };
}

/** Whether a client has written `MULTI` outside a pipeline, and no `EXEC` yet. */
export function isInTransaction(client: object): boolean {
  return (client as Owner)[transactionOf]?.openedOn !== undefined;
}

function open(client: object, transaction: Transaction, command: Command, connection: object): void {
  // If the server refuses MULTI, there is no transaction.
  if (!transaction.openedOn) command.promise.catch(() => finish(client));
  transaction.openedOn = connection;
}

/** `null` means that nothing was run, which is unknown if this `EXEC` was sent before. */
function discardInstead(command: Command): string {
  const resolve = command.resolve.bind(command);
  command.resolve = () => (mayHaveRun(command) ? command.reject(inDoubt(command)) : resolve(null));
  return '*1\r\n$7\r\ndiscard\r\n';
}

function abort(command: Command): string {
  const reject = command.reject.bind(command);
  command.resolve = command.reject = () =>
    reject(new Error('EXECABORT Transaction discarded because its connection was lost'));
  return ping;
}

function current(client: Owner): Transaction {
  return (client[transactionOf] ??= { watches: new Map() });
}

function finish(client: Owner): Transaction {
  const transaction = current(client);
  client[transactionOf] = undefined;
  return transaction;
}
