import type { Command } from '../command.ts';

/**
 * Called whenever a command is written to a connection. A rule may change the command, or return a text that is written
 * in its place.
 */
export type Rule = (connection: object) => string | undefined;

/** Rejects a command that is about to be written. ioredis expects a reply, so a `PING` is written instead. */
export function refuse(command: Command, error: Error): string {
  const reject = command.reject.bind(command);
  command.resolve = () => reject(error);
  command.reject = () => reject(error);
  return '*1\r\n$4\r\nping\r\n';
}
