import { offlineCommands, type Client, type Command, type PendingCommand } from '../internals.ts';
import { isSubscription } from './in-flight.ts';

/**
 * ioredis 5 and iovalkey set up a connection with these commands. An application's `SELECT` cannot wait either: ioredis would
 * consider the database selected, and send older commands to the wrong one.
 */
const handshakeCommands: ReadonlySet<string> = new Set(['auth', 'select', 'readonly', 'info']);

/**
 * Queues an application's commands until the handshake is done, as ioredis 6 does. ioredis 5 and iovalkey send some at once,
 * and their own `INFO` then lands in the application's transaction, or fails behind its `SUBSCRIBE`.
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

/** The subscriptions that {@link afterHandshake} has queued. A plain client has sent them, so `disconnect()` must not reject them. */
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

/** `CLIENT SETINFO` stays pending, because ioredis 5 would take its end to mean that the next connection is ready. */
function settle(command: PendingCommand): void {
  if (command.name === 'select') command.resolve(Buffer.from('OK'));
  else if (!isClientSetCommand(command)) command.reject(new Error('Connection is closed.'));
}

/** ioredis enters monitor mode a microtask after the `OK`, and fails if a line arrives together with it. */
export function monitorAtOnce(client: Client, command: Command): void {
  if (!Reflect.get(client.options, 'monitor')) return;
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    client.status = 'monitoring';
    resolve(reply);
  };
}
