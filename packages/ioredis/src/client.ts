import { SwitchmasterError } from '@switchmaster/core';
import { queueDuringMove } from './offline-queue.ts';
import { settleUnanswered } from './unanswered.ts';
import type { Command } from './command.ts';
import { afterHandshake, connectAgain, monitorAtOnce, keptSubscriptions } from './handshake.ts';
import { markMended } from './mended.ts';
import { fitToServer } from './one-server/fit.ts';
import { forgetQuit, quit, type Quitting } from './quit.ts';

/** The parts of a client that the adapter uses. ioredis 5 and 6 and iovalkey all have them. */
export interface Client extends Quitting {
  on(event: 'close' | 'end', listener: (this: Client) => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  /** An error that nobody listens for is printed. */
  silentEmit(event: 'error', error: Error): unknown;
  connect(): Promise<void>;
  duplicate(override?: object): Client;
}

/** The class of a client, such as `Redis` of ioredis or of iovalkey. */
export type ClientConstructor<Instance> = new (options: never) => Instance;

/** The class of ioredis itself, where no other is given. */
export function loadIoredis(): ClientConstructor<Client> {
  // Not named `require`, which the CommonJS build needs itself; and no import of `createRequire`, which bundles declare.
  const load = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  try {
    return (load('ioredis') as { default: ClientConstructor<Client> }).default;
  } catch (cause) {
    throw new SwitchmasterError(
      'INVALID_OPTION',
      'createRedis() found no ioredis: install it (`npm install ioredis`), or give the class of another ' +
        'client, as in `createRedis(resolver, { client: Redis })` with `import { Redis } from "iovalkey"`',
      { cause },
    );
  }
}

/**
 * Does what a connector cannot, for a client and its duplicates:
 *
 * - With `autoResendUnfulfilledCommands: false`, ioredis forgets the commands that are under way when a connection closes.
 *   Here they are settled: see {@link settleUnanswered}.
 * - A client that is disconnected between two connections would never end, nor would the commands in its queue. One more
 *   attempt, which the connector refuses, ends them.
 * - Cursors, transactions, timeouts and scripts are fitted to the next server: see {@link fitToServer}.
 * - A client without an offline queue keeps its commands during a move: see {@link queueDuringMove}.
 * - Commands wait until the handshake is done: see {@link afterHandshake}.
 */
export function mend<Instance extends Client>(client: Instance): Instance {
  if (Object.hasOwn(client, 'duplicate')) return client;
  markMended(client);
  settleUnanswered(client);
  // Functions that all clients share: there may be many clients.
  return Object.assign(client, { connect, disconnect, duplicate, sendCommand });
}

function connect(this: Client, ...args: Parameters<Client['connect']>): Promise<void> {
  return connectAgain(this, () => unmended(this).connect.apply(this, args));
}

function disconnect(this: Client, reconnect = false): void {
  if (!reconnect) {
    forgetQuit(this);
    for (const command of keptSubscriptions(this)) unmended(this).sendCommand.call(this, command);
  }
  unmended(this).disconnect.call(this, reconnect);
  if (!reconnect && this.status === 'reconnecting') this.connect().catch(() => {});
}

function duplicate(this: Client, override?: object): Client {
  if (!leadsElsewhere(override)) return mend(unmended(this).duplicate.call(this, override));
  return unmended(this).duplicate.call(this, { ...override, Connector: undefined });
}

/**
 * Whether a duplicate is given other servers. It is a plain client then, which connects there. The options of another
 * client name servers, too, but come with their `Connector`.
 */
export function leadsElsewhere(override: object = {}): boolean {
  const has = (option: string): boolean => (Reflect.get(override, option) ?? undefined) !== undefined;
  return !has('Connector') && ['host', 'port', 'path', 'sentinels'].some(has);
}

function sendCommand(this: Client, command: Command, stream?: unknown): unknown {
  fitToServer(this, command);
  if (command.name === 'monitor') monitorAtOnce(this, command);
  const isUsual = this.status === 'ready' && this.stream.writable && command.name !== 'quit';
  return isUsual
    ? unmended(this).sendCommand.call(this, command, stream)
    : sendUnusual(this, command, stream);
}

/** A function of its own, so that the usual command does not pay for these closures. */
function sendUnusual(client: Client, command: Command, stream: unknown): unknown {
  const write = (): unknown => unmended(client).sendCommand.call(client, command, stream);
  const send = (): unknown => queueDuringMove(client, () => afterHandshake(client, command, write));
  return command.name === 'quit' ? quit(client, command, send) : send();
}

function unmended(client: Client): Client {
  return Object.getPrototypeOf(client) as Client;
}
