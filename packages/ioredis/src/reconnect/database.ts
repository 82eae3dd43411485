import type { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers';
import type { Client, Command, PendingCommand } from '../internals.ts';
import { isClientSetCommand } from './handshake.ts';

/* Keeps a client in its database when it reconnects. By itself, ioredis can end up in database 0. */

/** Connects to the database that was selected last, and settles the commands of an interrupted handshake. */
export function reconnectToLastDatabase<Result>(client: Client, connect: () => Result): Result {
  const { condition: last, commandQueue, prevCommandQueue } = client;
  const result = connect();
  const { condition } = client;
  if (!last || !condition || condition === last) return result;
  condition.select = last.select;
  if (commandQueue === prevCommandQueue) return result;
  for (let item = commandQueue.shift(); item; item = commandQueue.shift()) settle(item.command);
  return result;
}

/** Leaves `CLIENT SETINFO` pending, because ioredis 5 would treat its completion as the next connection being ready. */
function settle(command: PendingCommand): void {
  if (command.name === 'select') command.resolve(Buffer.from('OK'));
  else if (!isClientSetCommand(command)) command.reject(new Error('Connection is closed.'));
}

/** Call this after a `SELECT` was issued without a connection. ioredis 5 would return to the database of the last one. */
export function keepSelected({ condition }: Client, previous: Client['prevCondition']): void {
  if (previous && condition) previous.select = condition.select;
}

/** Reconnects if a busy server refuses the handshake's `SELECT`. */
export function requireSelect(client: Client, command: Command): void {
  if (command.name !== 'select' || client.status !== 'connect') return;
  const { stream } = client;
  const reject = command.reject.bind(command);
  command.reject = (error) => {
    if (error.message.startsWith('BUSY')) abandon(stream);
    reject(error);
  };
}

/**
 * The reply to the ready check may be in the same chunk. If the stream closed before ioredis 5 had handled that reply,
 * the client would become ready without a connection, and never reconnect.
 */
function abandon(stream: Client['stream']): void {
  Reflect.set(stream, 'writable', false);
  setImmediate(() => (stream as Partial<Duplex>).destroy?.());
}
