import type { Credentials } from '@switchmaster/core';
import { setHandshakeAuth, type Client, type Command } from '../internals.ts';

/*
 * After a lost connection, ioredis authenticates with its options, and forgets an `AUTH` that the application has sent.
 * The new connection must have the user and the database of the lost one before any of the application's commands runs.
 *
 * That user may lack the permission for `SELECT`, so the handshake becomes:
 *
 *   SELECT (the "early" one, as the resolver's user) -> AUTH -> SELECT (ioredis' own, whose NOPERM is then ignored)
 */

interface EarlySelect {
  /** Set when the server has accepted it. */
  database?: number;
}

/** By connection: `due` until the handshake begins, and then the state of the early `SELECT`. */
const earlySelects = new WeakMap<object, 'due' | EarlySelect>();

/** By client: the last database that a server has accepted. ioredis also records one that was refused. */
const acceptedDatabases = new WeakMap<Client, number>();

export function recordSelect(client: Client, command: Command): void {
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    // The commands of an interrupted handshake are resolved without a reply.
    if (client.status !== 'connecting') acceptedDatabases.set(client, Number(command.args[0]));
    resolve(reply);
  };
}

/** Makes the handshake of the connection that is being made authenticate as the user of the application's `AUTH`. */
export function restoreIdentity(client: Client, { username, password }: Credentials): void {
  if (password === undefined || !client.condition) return;
  setHandshakeAuth(client, username, password);
  if (client.condition.select && acceptedDatabases.get(client)) earlySelects.set(client.condition, 'due');
}

/**
 * The application may have selected its database before it changed to a user that may not run `SELECT`. ioredis would
 * then continue in database 0, so the database is also selected before the handshake's `AUTH`.
 */
export function selectBeforeAuth(client: Client, command: Command): void {
  const { condition } = client;
  const early = condition && earlySelects.get(condition);
  if (!early || client.status !== 'connect') return;
  if (early === 'due') {
    // `sendSelect()` calls this function again through `sendCommand()`. Without the entry, that call returns at once.
    earlySelects.delete(condition);
    earlySelects.set(condition, sendSelect(client, command, acceptedDatabases.get(client) ?? 0));
  } else if (command.name === 'select') {
    earlySelects.delete(condition);
    const reject = command.reject.bind(command);
    command.reject = (error) =>
      early.database === Number(command.args[0]) && error.message.startsWith('NOPERM')
        ? command.resolve(Buffer.from('OK'))
        : reject(error);
  }
}

/** The result is recorded while the reply is parsed, before the next reply of the same chunk. */
function sendSelect(client: Client, template: Command, database: number): EarlySelect {
  const Class = template.constructor as new (name: string, args: unknown[]) => Command;
  const command = new Class('select', [database]);
  const early: EarlySelect = {};
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    early.database = database;
    resolve(reply);
  };
  command.promise.catch(() => {});
  client.sendCommand(command);
  return early;
}
