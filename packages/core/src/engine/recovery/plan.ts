import { classifyServerError } from '../../commands/server-errors.ts';
import type { History } from '../../topology/replication.ts';
import type { Batch, Exchange } from '../exchange.ts';
import { acknowledgesWrite } from '../receiving/reply-queue.ts';

/** What is known about a connection that has ended. */
export interface Evidence {
  /** Whether no replica can have been promoted before `readAt`, the time at which a reply was read. */
  isSafe(readAt: number): boolean;
  /** Whether this error reply means that the command should be resent. */
  willResend(exchange: Exchange, error: string): boolean;
  /**
   * The old master stayed connected after the promotion but sent no more replies, so the commands without a reply were
   * not replicated.
   */
  readonly wasSilent: boolean;
  /** The offset in the old master's replication stream at which the new master was promoted. */
  readonly promotedAt: History | undefined;
  /** The old master's offset after all answered commands. */
  readonly finalOffset: History | undefined;
}

/**
 * - `deliver`: the client gets the reply.
 * - `resend`: the command has had no effect on the next server, so it is safe to send again.
 * - `in-doubt`: the command may or may not have taken effect. The `inFlight` option decides whether it is resent.
 * - `reject`: the outcome is unknown, and a resend could return a wrong result. The client gets an `IN_DOUBT` error.
 */
export type Action = 'deliver' | 'resend' | 'in-doubt' | 'reject';

/** Whether the new master has received a command. `too-late`: the old master ran it after the promotion. */
type Replication = 'replicated' | 'too-late' | 'unknown';

interface TransactionState {
  readonly inTransaction: boolean;
  readonly isWatching: boolean;
}

/** Returns one action for each exchange whose reply the client has not yet received. */
export function planRecovery(
  exchanges: readonly Exchange[],
  start: TransactionState,
  evidence: Evidence,
): Action[] {
  const states = transactionStates(exchanges, start);
  const lastWrite = exchanges.findLastIndex(
    (exchange, index) =>
      exchange.reply && acknowledgesWrite(exchange, exchange.reply, states[index]?.inTransaction === true),
  );
  // Replication preserves order, so the offsets of one batch also apply to the commands before or after it.
  const lastReplicated = exchanges.findLastIndex(
    ({ reply, batch }) => reply?.isComplete && wasReplicated(batch, evidence),
  );
  const firstLate = exchanges.findIndex(({ batch }) => ranAfterPromotion(batch, evidence));
  const replicationAt = (index: number): Replication =>
    index <= lastReplicated ? 'replicated' : firstLate !== -1 && index >= firstLate ? 'too-late' : 'unknown';
  let isResending = false;
  let wasDemoted = false;
  return exchanges.map((exchange, index) => {
    const state = states[index] ?? start;
    const error = exchange.reply?.header.type === 'error' ? exchange.reply.header.text : undefined;
    // Resending a refused command after a later write has succeeded would reorder the two.
    const isRefused = error !== undefined && index > lastWrite && evidence.willResend(exchange, error);
    wasDemoted ||= isRefused && classifyServerError(error ?? '') === 'not-master';
    let action = isRefused
      ? 'resend'
      : actionFor(exchange, state, evidence, replicationAt(index), wasDemoted);
    // A later command may depend on a resent command, so resend it too, unless it has already had a side effect.
    if (action === 'deliver' && isResending && !hasSideEffect(exchange, state)) action = 'resend';
    // The WATCH is lost with the connection, so a resent EXEC would return null although the first EXEC may have run.
    if (action === 'in-doubt' && exchange.sent.command.kind === 'exec' && state.isWatching) action = 'reject';
    isResending ||= action === 'resend' || action === 'in-doubt';
    return action;
  });
}

function actionFor(
  exchange: Exchange,
  state: TransactionState,
  evidence: Evidence,
  replication: Replication,
  wasDemoted: boolean,
): Action {
  const { reply, sent } = exchange;
  if (!reply?.isComplete) {
    const isWrite = sent.command.effect === 'write';
    const wasNotRun =
      (!reply && (evidence.wasSilent || (wasDemoted && isWrite))) || (isWrite && replication === 'too-late');
    return wasNotRun || !mayHaveSideEffect(exchange, state) ? 'resend' : 'in-doubt';
  }
  if (!acknowledgesWrite(exchange, reply, state.inTransaction)) return 'deliver';
  if (evidence.isSafe(reply.readAt) || replication === 'replicated') return 'deliver';
  if (replication === 'too-late') return 'resend';
  return exchange.durable ? 'reject' : 'in-doubt';
}

function wasReplicated({ after }: Batch, { promotedAt, finalOffset }: Evidence): boolean {
  const end = after ?? finalOffset;
  return end !== undefined && end.id === promotedAt?.id && end.offset <= promotedAt.offset;
}

function ranAfterPromotion({ before }: Batch, { promotedAt }: Evidence): boolean {
  return before !== undefined && before.id === promotedAt?.id && before.offset >= promotedAt.offset;
}

function mayHaveSideEffect({ sent: { command } }: Exchange, { inTransaction }: TransactionState): boolean {
  if (inTransaction) return command.kind === 'exec';
  return (command.effect === 'write' || command.effect === 'other') && command.kind !== 'client';
}

function hasSideEffect(exchange: Exchange, state: TransactionState): boolean {
  const type = exchange.reply?.header.type;
  const { kind, isBlocking } = exchange.sent.command;
  // A script may have written before it failed.
  if (type === 'error') return kind === 'script' && mayHaveSideEffect(exchange, state);
  return mayHaveSideEffect(exchange, state) && !(type === 'null' && (isBlocking || kind === 'exec'));
}

/** Returns the transaction state before each command. */
function transactionStates(exchanges: readonly Exchange[], start: TransactionState): TransactionState[] {
  let state: TransactionState = { inTransaction: start.inTransaction, isWatching: start.isWatching };
  return exchanges.map(({ sent: { command }, reply }) => {
    const before = state;
    const { kind } = command;
    const ends = kind === 'reset' || (before.inTransaction && (kind === 'exec' || kind === 'discard'));
    if (ends) state = { inTransaction: false, isWatching: false };
    else if (reply?.header.type === 'error' || before.inTransaction) return before;
    else if (kind === 'multi') state = { ...before, inTransaction: true };
    else if (kind === 'watch' || kind === 'unwatch') state = { ...before, isWatching: kind === 'watch' };
    return before;
  });
}
