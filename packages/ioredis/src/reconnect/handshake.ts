import type { Duplex } from 'node:stream';
import { offlineCommands, type Client, type Command, type PendingCommand } from '../internals.ts';
import { isSubscription } from './in-flight.ts';

/**
 * The handshake commands of ioredis 5 and iovalkey, which are never queued. This includes a `SELECT` from the
 * application: ioredis records the new database immediately, and would send previously queued commands to that
 * database.
 */
const handshakeCommands: ReadonlySet<string> = new Set(['auth', 'select', 'readonly', 'info']);

/**
 * Queues the application's commands until the handshake is complete, as ioredis 6 does. ioredis 5 and iovalkey send
 * some commands immediately, so their ready check (`INFO`) could run inside the application's transaction, or fail
 * after a `SUBSCRIBE`.
 */
export function afterHandshake<Result>(client: Client, command: Command, send: () => Result): Result {
  const { status, prevCondition } = client;
  const isHandshake = handshakeCommands.has(command.name) || isClientSetCommand(command);
  const mustWait = status === 'connect' && needsQueueing(client) && !isHandshake;
  if (mustWait) client.status = 'connecting';
  try {
    return send();
  } finally {
    if (mustWait) client.status = status;
    if (command.name === 'select' && prevCondition && client.condition)
      prevCondition.select = client.condition.select;
  }
}

/**
 * Returns the subscribe commands that {@link afterHandshake} has queued. An unpatched client would already have sent
 * them, so `disconnect()` must not reject them.
 */
export function heldSubscriptions(client: Client): Command[] {
  if (client.status !== 'connect' || !needsQueueing(client)) return [];
  return offlineCommands(client)
    .filter(isSubscription)
    .map(({ command }) => command);
}

function needsQueueing({ condition, options }: Client): boolean {
  return (
    Reflect.get(options, 'enableOfflineQueue') !== false && condition !== null && !('handshake' in condition)
  );
}

/** Reconnects if a busy server refuses the handshake's `SELECT`. ioredis would continue in database 0. */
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

/** `CLIENT SETNAME` and `CLIENT SETINFO`. */
function isClientSetCommand({ name, args }: PendingCommand): boolean {
  return name === 'client' && /^set/i.test(String(args[0]));
}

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

/**
 * Enters monitor mode as soon as the `OK` is parsed. ioredis does so a microtask later, and fails if a `MONITOR` line
 * arrives in the same chunk.
 */
export function monitorAtOnce(client: Client, command: Command): void {
  if (!Reflect.get(client.options, 'monitor')) return;
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    client.status = 'monitoring';
    resolve(reply);
  };
}
