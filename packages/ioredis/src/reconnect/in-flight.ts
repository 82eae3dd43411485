import { SwitchmasterError, type FailoverStream } from '@switchmaster/core';
import { queueFirst, type Client, type QueuedCommand } from '../internals.ts';

/**
 * With `autoResendUnfulfilledCommands: false`, ioredis drops or rejects every in-flight command when a connection
 * closes. This function requeues the commands that never reached a server, and rejects the others with `IN_DOUBT`.
 */
export function settleInFlight(client: Client): void {
  const { options, stream, prevCommandQueue: queue } = client;
  if (!queue || Reflect.get(options, 'autoResendUnfulfilledCommands') !== false) return;
  const { unsent = 0 } = stream as Partial<FailoverStream>;
  queueFirst(client, () => {
    for (let item = queue.shift(); item; item = queue.shift()) {
      if (queue.length < unsent || isSubscription(item) || item.command.name === 'quit')
        requeue(client, item);
      else item.command.reject(inDoubt(item));
    }
  });
}

/** A subscription ends with its connection, so it is safe to resend. */
export function isSubscription({ command, stream }: QueuedCommand): boolean {
  return !stream && /^[ps]?subscribe$/.test(command.name);
}

function requeue(client: Client, { command, stream, select }: QueuedCommand): void {
  if (select !== client.condition?.select) client.select(select).catch(() => {});
  client.sendCommand(command, stream);
}

function inDoubt({ command }: QueuedCommand): Error {
  const message = `The connection was lost, so whether ${command.name.toUpperCase()} took effect is unknown. Check before you retry it.`;
  return new SwitchmasterError('IN_DOUBT', message);
}
