import { SwitchmasterError } from '@switchmaster/core';
import { commandInfo, isDroppedOnTimeout } from '@switchmaster/core/internal';
import type { Client, Command } from '../internals.ts';
import { reportOnce } from '../rejections.ts';
import { recordOrder, removeFromOfflineQueue, withdrawFromStream } from './expired.ts';
import { hasSettled, mayHaveRun } from './in-flight.ts';
import { logDecision } from './log-decision.ts';
import { ping } from './transactions.ts';

/*
 * When `commandTimeout` or `blockingTimeout` expires, ioredis settles the command, but leaves it in its queue and sends
 * it later. Its caller has given up by then, so `expired.ts` removes it. If ioredis still resends it, `PING` is written
 * in its place. That keeps the pipelines of ioredis complete, and the replies in their order.
 */

/** Shared by the commands of a pipelined transaction, so that it is dropped as a whole. */
interface Deadline {
  hasExpired: boolean;
}

interface Owner {
  readonly options?: { readonly commandTimeout?: unknown; readonly blockingTimeout?: unknown };
}

const timeoutMessage = 'Command timed out';

/** The commands that were withdrawn together with the `MULTI` of their transaction. */
const withdrawn = new WeakSet<Command>();

/** The deadline of the pipelined transaction that a client is issuing. */
const openTransactions = new WeakMap<Owner, Deadline>();

/**
 * Keeps a command from running after its timeout. A write that has been sent by then gets the code `IN_DOUBT`.
 * Call this once for each command. `owner` is the client, or an application's Proxy, which can have its own timeout.
 */
export function enforceTimeout(client: Client, command: Command, owner: Owner): void {
  const { commandTimeout, blockingTimeout } = owner.options ?? {};
  if (typeof commandTimeout !== 'number' && !blockingTimeout) return;
  const { kind, effect, isBlocking } = commandInfo(command.name);
  const transaction =
    command.inTransaction || kind === 'exec' ? transactionDeadline(owner, command) : undefined;
  const deadline = transaction ?? { hasExpired: false };
  const isDropped = transaction !== undefined || isDroppedOnTimeout(kind);
  const [reject, toWritable] = [command.reject.bind(command), command.toWritable.bind(command)];
  let stream: object | undefined;
  recordOrder(command);
  command.toWritable = (connection) => {
    if (deadline.hasExpired) return drop(command);
    stream = connection;
    recordOrder(command);
    return toWritable(connection);
  };
  command.reject = (error) => {
    if (error.message !== timeoutMessage) return reject(error);
    deadline.hasExpired = isDropped;
    if (isDropped && !stream) removeFromOfflineQueue(client, command);
    const wasSent = stream !== undefined && !withdraw(client, command, stream);
    const isInDoubt = effect === 'write' && (wasSent || mayHaveRun(command));
    const reason = isInDoubt ? new SwitchmasterError('IN_DOUBT', timeoutMessage) : error;
    reportOnce(client.options, command, reason);
    reject(reason);
  };
  if (isBlocking && !transaction) expireOnResolve(command, deadline);
}

/** Returns whether a command that was written to `stream` is certain not to run there, unless it {@link mayHaveRun}. */
function withdraw(client: Client, command: Command, stream: object): boolean {
  if (withdrawn.has(command) || hasSettled(stream)) return true;
  const [first, ...others] = stream === client.stream ? withdrawFromStream(client, command) : [];
  if (first) logDecision('skip', command, 'it has timed out');
  for (const other of others) {
    withdrawn.add(other);
    other.reject(new Error(timeoutMessage));
  }
  return first !== undefined;
}

function drop(command: Command): string {
  logDecision('skip', command, 'it has timed out');
  // The timer of a transaction's last command may not have fired yet.
  command.reject(new Error(timeoutMessage));
  return ping;
}

/** ioredis does not mark the `EXEC` of a pipeline as `inTransaction`. */
function transactionDeadline(client: Owner, { inTransaction }: Command): Deadline | undefined {
  const deadline = openTransactions.get(client) ?? (inTransaction ? { hasExpired: false } : undefined);
  if (deadline && inTransaction) openTransactions.set(client, deadline);
  else openTransactions.delete(client);
  return deadline;
}

/** `blockingTimeout` resolves a command with `null`. If it ran later, it would take an item that nobody receives. */
function expireOnResolve(command: Command, deadline: Deadline): void {
  const resolve = command.resolve.bind(command);
  command.resolve = (reply) => {
    deadline.hasExpired = true;
    resolve(reply);
  };
}
