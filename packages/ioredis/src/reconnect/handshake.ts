import {
  offlineQueueOf,
  optionsOf,
  sendToOfflineQueue,
  type Client,
  type Command,
  type PendingCommand,
} from '../internals.ts';
import { isSubscription } from './in-flight.ts';

/*
 * Queues the application's commands until the handshake is complete, as ioredis 6 does. ioredis 5 and iovalkey send
 * some commands immediately, so their ready check (`INFO`) could run inside the application's transaction, or fail
 * after a `SUBSCRIBE`.
 */

/**
 * The handshake commands of ioredis 5 and iovalkey, which are never queued. This includes a `SELECT` from the
 * application: ioredis records the new database immediately, and would send previously queued commands to that
 * database.
 */
const handshakeCommands: ReadonlySet<string> = new Set(['auth', 'select', 'readonly', 'info']);

/** Calls `send`, which queues the command if the handshake must come first. */
export function afterHandshake<Result>(client: Client, command: Command, send: () => Result): Result {
  const isHandshake = handshakeCommands.has(command.name) || isClientSetCommand(command);
  return sendsDuringHandshake(client) && !isHandshake ? sendToOfflineQueue(client, send) : send();
}

/**
 * Returns the subscribe commands that {@link afterHandshake} has queued. An unpatched client would already have sent
 * them, so `disconnect()` must not reject them.
 */
export function heldSubscriptions(client: Client): Command[] {
  if (!sendsDuringHandshake(client)) return [];
  return offlineQueueOf(client)
    .toArray()
    .filter(isSubscription)
    .map(({ command }) => command);
}

/** Whether a handshake is running, and the library would not queue commands by itself. Only ioredis 6 has `handshake`. */
function sendsDuringHandshake(client: Client): boolean {
  const { status, condition } = client;
  const hasQueue = Boolean(optionsOf(client).enableOfflineQueue);
  return status === 'connect' && hasQueue && !!condition && !('handshake' in condition);
}

/** `CLIENT SETNAME` and `CLIENT SETINFO`. */
export function isClientSetCommand({ name, args }: PendingCommand): boolean {
  return name === 'client' && /^set/i.test(String(args[0]));
}
