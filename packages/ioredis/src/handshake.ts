import type { Command } from './command.ts';
import { queuedOffline } from './offline-queue.ts';
import { isSubscription, type Unanswered } from './unanswered.ts';

/** The parts of a client that are used while it sets up a connection. */
export interface Connecting extends Unanswered {
  status: string;
  /** The database of the last ready connection. ioredis 5 selects it when the next connection is ready. */
  readonly prevCondition?: Unanswered['condition'];
  /** The unanswered commands of the latest connection. */
  readonly commandQueue: { readonly length: number; shift(): { readonly command: Settleable } | undefined };
}

type Settleable = Pick<Command, 'name' | 'args' | 'resolve' | 'reject'>;

/**
 * ioredis 5 and iovalkey set up a connection with these commands. A program's `SELECT` does not wait either: ioredis would take
 * the database for selected, and send older commands to the wrong one.
 */
const ofHandshake: ReadonlySet<string> = new Set(['auth', 'select', 'readonly', 'info']);

/**
 * Keeps a program's commands until the handshake is done, as ioredis 6 does. ioredis 5 and iovalkey send some commands at once:
 * their own `INFO` would then land in the program's transaction, or fail behind its `SUBSCRIBE`.
 */
export function afterHandshake<Result>(client: Connecting, command: Command, send: () => Result): Result {
  const { status, prevCondition } = client;
  const waits = status === 'connect' && mayWait(client) && !isHandshake(command);
  if (waits) client.status = 'connecting';
  try {
    return send();
  } finally {
    if (waits) client.status = status;
    if (command.name === 'select' && prevCondition && client.condition)
      prevCondition.select = client.condition.select;
  }
}

/** The subscriptions that {@link afterHandshake} keeps. The plain client has sent them, so `disconnect()` does not reject them. */
export function keptSubscriptions(client: Connecting): Command[] {
  if (client.status !== 'connect' || !mayWait(client)) return [];
  return queuedOffline(client)
    .filter(isSubscription)
    .map(({ command }) => command);
}

function mayWait({ condition, options }: Connecting): boolean {
  const { enableOfflineQueue }: { enableOfflineQueue?: boolean } = options;
  return enableOfflineQueue !== false && condition !== null && !('handshake' in condition);
}

function isHandshake(command: Command): boolean {
  return ofHandshake.has(command.name) || isIntroduction(command);
}

/** `CLIENT SETNAME` and `CLIENT SETINFO`. */
function isIntroduction({ name, args }: Pick<Command, 'name' | 'args'>): boolean {
  return name === 'client' && /^set/i.test(String(args[0]));
}

/** Connects to the database that was chosen last, and settles the commands of a handshake that was cut short. */
export function connectAgain<Result>(client: Connecting, connect: () => Result): Result {
  const { condition: last, commandQueue, prevCommandQueue } = client;
  const result = connect();
  const { condition } = client;
  if (!last || !condition || condition === last) return result;
  condition.select = last.select;
  if (commandQueue === prevCommandQueue) return result;
  for (let item = commandQueue.shift(); item; item = commandQueue.shift()) settle(item.command);
  return result;
}

/** ioredis 5 takes an answer to its introduction for a sign that the next connection is ready. */
function settle(command: Settleable): void {
  if (command.name === 'select') command.resolve(Buffer.from('OK'));
  else if (!isIntroduction(command)) command.reject(new Error('Connection is closed.'));
}

/** ioredis begins to monitor a microtask after the `OK`. It fails if a line comes with the `OK`, such as the resolver's `ROLE`. */
export function monitorAtOnce(client: Connecting, command: Command): void {
  if (!Reflect.get(client.options, 'monitor')) return;
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    client.status = 'monitoring';
    resolve(reply);
  };
}
