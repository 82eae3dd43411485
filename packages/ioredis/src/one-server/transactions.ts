import type { Command } from '../command.ts';
import { refuse, type Rule } from './rule.ts';

/** A client's next transaction. The server forgets it when the connection closes. */
interface Transaction {
  /** The connection on which each `WATCH` was written last. */
  readonly watches: Map<Command, object>;
  /** The connection on which `MULTI` was written, if it was sent by itself and not in a pipeline. */
  begunOn?: object;
}

/** A property of the client, since every command reads it. */
const transactionOf: unique symbol = Symbol('switchmaster.transaction');

interface Transacting {
  [transactionOf]?: Transaction | undefined;
}

const ends: ReadonlySet<string> = new Set(['unwatch', 'exec', 'discard', 'reset']);
const concerned: ReadonlySet<string> = new Set(['watch', 'multi', ...ends]);
/** ioredis sends these commands by itself, whenever it has connected. */
const ofConnection: ReadonlySet<string> = new Set([
  ...['hello', 'auth', 'client', 'info', 'readonly', 'select'],
  ...['subscribe', 'psubscribe', 'ssubscribe'],
]);

/**
 * On another connection, a server would run the commands of a transaction one by one, and `EXEC` unguarded by a `WATCH`:
 *
 * - A transaction that was begun on a connection ends there, or all of its further commands are rejected.
 * - Where a `WATCH` was lost, `EXEC` becomes `DISCARD` and gives `null`, as it does when a watched key was changed.
 */
export function transactionRule(client: object, command: Command, name: string): Rule | undefined {
  // ioredis sends a pipeline with a transaction of its own as a whole, or not at all.
  if (command.inTransaction || ofConnection.has(name)) return undefined;
  const isBegun = isInTransaction(client);
  if (!isBegun && !concerned.has(name)) return undefined;
  const isLast = ends.has(name) && !(isBegun && name === 'unwatch');
  let own: Transaction | undefined;
  // ioredis rejects an `EXEC` that waits for a connection without its `MULTI`.
  if (isBegun && isLast) command.promise.catch(() => own ?? finished(client));
  return (connection) => {
    own ??= isLast ? finished(client) : current(client);
    if (name === 'watch') own.watches.set(command, connection);
    if (name === 'multi') begin(client, own, command, connection);
    if (own.begunOn && own.begunOn !== connection) return refuse(command, interrupted());
    const isGuarded = [...own.watches.values()].every((watched) => watched === connection);
    return name === 'exec' && !isGuarded ? discardInstead(command) : undefined;
  };
}

/** Whether a client has written `MULTI` by itself, and no `EXEC` yet. */
export function isInTransaction(client: object): boolean {
  return (client as Transacting)[transactionOf]?.begunOn !== undefined;
}

export function isTransactionCommand(name: string): boolean {
  return concerned.has(name);
}

function begin(client: object, own: Transaction, command: Command, connection: object): void {
  // If the server refuses `MULTI`, it runs the commands behind it one by one.
  if (!own.begunOn) command.promise.catch(() => finished(client));
  own.begunOn = connection;
}

function discardInstead(command: Command): string {
  const resolve = command.resolve.bind(command);
  command.resolve = () => resolve(null);
  return '*1\r\n$7\r\ndiscard\r\n';
}

function current(client: Transacting): Transaction {
  return (client[transactionOf] ??= { watches: new Map() });
}

function finished(client: Transacting): Transaction {
  const transaction = current(client);
  client[transactionOf] = undefined;
  return transaction;
}

function interrupted(): Error {
  return new Error('EXECABORT Transaction discarded because the connection on which it began was closed');
}
