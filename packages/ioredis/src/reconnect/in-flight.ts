import { SwitchmasterError, type FailoverStream } from '@switchmaster/core';
import { queueFirst, type Client, type Command, type QueuedCommand } from '../internals.ts';

const possiblyRun = new WeakSet<Command>();

/**
 * Handles the commands that were in flight when a connection closed. By default ioredis resends them all. With
 * `autoResendUnfulfilledCommands: false` it would drop them, so those that never reached a server are requeued here,
 * and the others are rejected with `IN_DOUBT`.
 */
export function settleInFlight(client: Client): void {
  const { options, stream, prevCommandQueue: queue } = client;
  if (!queue) return;
  const { unsent = queue.length } = stream as Partial<FailoverStream>;
  const sent = queue.toArray().slice(0, Math.max(0, queue.length - unsent));
  for (const { command } of sent) possiblyRun.add(command);
  if (Reflect.get(options, 'autoResendUnfulfilledCommands') !== false) return;
  queueFirst(client, () => {
    for (let item = queue.shift(); item; item = queue.shift()) {
      const { command } = item;
      if (!mayHaveRun(command) || isSubscription(item) || command.name === 'quit') requeue(client, item);
      else command.reject(inDoubt(command));
    }
  });
}

/** Whether a command may have taken effect on an earlier connection. */
export function mayHaveRun(command: Command): boolean {
  return possiblyRun.has(command);
}

/** A subscription ends with its connection, so it is safe to resend. */
export function isSubscription({ command, stream }: QueuedCommand): boolean {
  return !stream && /^[ps]?subscribe$/.test(command.name);
}

export function inDoubt({ name }: Command): Error {
  const message = `The connection was lost, so whether ${name.toUpperCase()} took effect is unknown. Check before you retry it.`;
  return new SwitchmasterError('IN_DOUBT', message);
}

/** The command is separated from its pipeline, because ioredis writes a pipeline only when it has all its commands. */
function requeue(client: Client, { command, select }: QueuedCommand): void {
  if (select !== client.condition?.select) client.select(select).catch(() => {});
  client.sendCommand(command);
}
