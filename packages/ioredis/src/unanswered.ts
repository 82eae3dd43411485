import { HoldableSocketWriter } from '@switchmaster/core/adapter';
import type { Command } from './command.ts';

/** The parts of a client that are needed to settle the commands that a connection left without an answer. */
export interface Unanswered {
  readonly options: object;
  /** The socket of the latest connection. */
  readonly stream: { readonly writable: boolean };
  /** The database of the present connection. */
  readonly condition: { select: number } | null;
  /** The commands in flight when the connection closed. ioredis keeps them until the next connection is ready. */
  readonly prevCommandQueue?: Queue | null;
  on(event: 'close', listener: (this: Unanswered) => void): unknown;
  select(database: number): Promise<unknown>;
  sendCommand(command: Command, stream?: unknown): unknown;
}

interface Queue {
  readonly length: number;
  shift(): Item | undefined;
}

/** An entry in a queue of ioredis. The commands of a pipeline have a `stream`. */
export interface Item {
  readonly command: Command;
  readonly stream?: unknown;
  readonly select: number;
}

/**
 * With `autoResendUnfulfilledCommands: false`, ioredis forgets the commands that were under way when a connection closes,
 * and their promises never settle. After this call, commands that were never sent are given again, and the others are rejected.
 */
export function settleUnanswered(client: Unanswered): void {
  client.on('close', settle);
}

function settle(this: Unanswered): void {
  const { options, stream, prevCommandQueue: queue } = this;
  const isLeftToUs = Reflect.get(options, 'autoResendUnfulfilledCommands') === false;
  if (!queue || !isLeftToUs) return;
  const unsent = HoldableSocketWriter.of(stream)?.unsent ?? 0;
  for (let item = queue.shift(); item; item = queue.shift()) {
    if (queue.length < unsent || isSubscription(item) || item.command.name === 'quit') giveAgain(this, item);
    else item.command.reject(unknownOutcome());
  }
}

/** A subscription ends with its connection, so it is safe to repeat. ioredis itself subscribes after each reconnect. */
export function isSubscription({ command, stream }: Item): boolean {
  return !stream && /^[ps]?subscribe$/.test(command.name);
}

/** ioredis queues the command for the next connection. */
function giveAgain(client: Unanswered, { command, stream, select }: Item): void {
  if (select !== client.condition?.select) client.select(select).catch(() => {});
  client.sendCommand(command, stream);
}

function unknownOutcome(): Error {
  return new Error('The connection closed before the reply: whether the command was run is unknown');
}
