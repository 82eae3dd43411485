import type { Command } from '../internals.ts';

/** Calls `listener` before the application gets the command's reply or error. */
export function onSettled(command: Command, listener: (error?: Error) => void): void {
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    listener();
    resolve(reply);
  };
  onRejected(command, listener);
}

export function onRejected(command: Command, listener: (error: Error) => void): void {
  const reject = command.reject.bind(command);
  command.reject = (error) => {
    listener(error);
    reject(error);
  };
}
