import { clientLeases, reportRejection } from '@switchmaster/core/internal';
import type { Command } from './internals.ts';

/**
 * A command that has timed out can be rejected again, by a late reply or a lost connection. It is identified by its
 * `args`, because that is all that an error reply has of it.
 */
const reported = new WeakSet<object>();

/** Reports the error of a command for the metrics, once. `options` are those of its client. */
export function reportOnce(options: object | undefined, { args }: Pick<Command, 'args'>, error: Error): void {
  if (!options || reported.has(args)) return;
  if (reportRejection(clientLeases.get(options)?.current, error)) reported.add(args);
}

/** Reports an error reply, to which ioredis has added its command. */
export function reportReply(
  options: object,
  error: Error & { readonly command?: Pick<Command, 'args'> },
): void {
  if (error.command) reportOnce(options, error.command, error);
}

/** For a command in flight on a lost connection, whose error may not be a reply. */
export function reportIfRejected(options: object, command: Command): void {
  const reject = command.reject.bind(command);
  command.reject = (error) => {
    reportOnce(options, command, error);
    reject(error);
  };
}
