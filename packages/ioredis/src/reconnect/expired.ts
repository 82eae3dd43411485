import type { FailoverStream } from '@switchmaster/core';
import {
  offlineQueueOf,
  optionsOf,
  type Client,
  type Command,
  type CommandQueue,
  type QueuedCommand,
} from '../internals.ts';
import { ping } from './transactions.ts';

/*
 * Removes a command that has timed out from the queue in which it waits. In a hold, ioredis stays `ready` and keeps
 * writing, so the last entries of its `commandQueue` are the commands that the stream has queued:
 *
 *   commandQueue: [ sent to a server ... | stream.queued ... ]
 *
 * A command is removed from both or from neither, because replies are matched by their order.
 */

const order: unique symbol = Symbol('switchmaster.order');
let counter = 0;

type Ordered = Command & { [order]?: number };

/** Call this when a command with a timeout is issued, and each time it is written. */
export function recordOrder(command: Ordered): void {
  command[order] = counter++;
}

/**
 * Keeps a command that was written to the client's stream from running, unless it was sent to a server. Returns the
 * commands that will never run: none, this one, or its whole transaction.
 */
export function withdrawFromStream(client: Client, command: Command): Command[] {
  const stream = client.stream as Partial<FailoverStream>;
  const queue = client.commandQueue as CommandQueue;
  const first = queue.length - (stream.queued ?? 0);
  const index = indexIn(queue, first, command);
  const { isCancelled = false, removed = 0 } =
    (index !== undefined && stream.withdraw?.(index - first)) || {};
  if (index === undefined || removed === 0) return isCancelled ? [command] : [];
  const items = remove(queue, index, removed);
  // `socketTimeout` has started with the first write, and would close an idle connection unless a reply follows.
  if (queue.length === 0 && optionsOf(client).socketTimeout !== undefined) {
    Object.assign(command, { name: 'ping', args: [], pipelineIndex: undefined });
    queue.push(items[0] as QueuedCommand);
    stream.write?.(ping);
  }
  return items.map((item) => item.command);
}

export function removeFromOfflineQueue(client: Client, command: Command): void {
  const queue = offlineQueueOf(client);
  const index = indexIn(queue, 0, command);
  if (index !== undefined) remove(queue, index, 1);
}

/** Commands time out in their order, so the search is short. It ends at a command that came later. */
function indexIn(queue: CommandQueue, from: number, command: Ordered): number | undefined {
  for (let index = Math.max(from, 0); index < queue.length; index++) {
    const other: Ordered | undefined = queue.peekAt(index)?.command;
    if (other === command) return index;
    if ((other?.[order] ?? -1) > (command[order] ?? Infinity)) break;
  }
  return undefined;
}

function remove(queue: CommandQueue, index: number, count: number): QueuedCommand[] {
  return Array.from({ length: count }, () => {
    separateFromPipeline(queue, index);
    return queue.removeOne(index) as QueuedCommand;
  });
}

/**
 * The rest of a pipeline becomes single commands. ioredis resends a pipeline only when it has all its commands, and
 * aborts those that follow a gap.
 */
function separateFromPipeline(queue: CommandQueue, index: number): void {
  const pipeline = queue.peekAt(index)?.stream;
  if (!pipeline) return;
  let at = index;
  while (at > 0 && queue.peekAt(at - 1)?.stream === pipeline) at--;
  for (let item = queue.peekAt(at); item?.stream === pipeline; item = queue.peekAt(++at)) {
    Reflect.set(item, 'stream', undefined);
    if (at > index) Reflect.set(item.command, 'pipelineIndex', undefined);
  }
}
