import { SwitchmasterError } from '@switchmaster/core';
import { blockedMs, commandInfo, maxResends } from '@switchmaster/core/internal';
import { takeInFlight, type Client, type Command } from '../internals.ts';
import { rejectBecause } from './log-decision.ts';

const lossesOf = new WeakMap<Command, { readonly count: number; readonly at: number }>();

/**
 * Rejects the commands that were in flight on too many lost connections. ioredis would resend them forever if one of them
 * makes the server close the connection. The commands of a pipeline have the same count, so it is rejected as a whole.
 */
export function limitResends(client: Client): void {
  const now = performance.now();
  const commands = client.prevCommandQueue?.toArray().map(({ command }) => command) ?? [];
  const isBlocking = commands.some(({ name }) => commandInfo(name).isBlocking);
  for (const command of commands) {
    const last = lossesOf.get(command);
    const count = !last || (isBlocking && now - last.at > blockedMs) ? 1 : last.count + 1;
    lossesOf.set(command, { count, at: now });
  }
  for (const command of takeInFlight(client, (one) => (lossesOf.get(one)?.count ?? 0) > maxResends))
    rejectBecause('it was resent too often', command, tooManyLosses(command));
}

function tooManyLosses({ name }: Command): Error {
  return new SwitchmasterError(
    'IN_DOUBT',
    `The connection was lost ${maxResends + 1} times before the reply to ${name.toUpperCase()}, which may have run. ` +
      "Check whether a reply exceeds the server's client-output-buffer-limit.",
  );
}
