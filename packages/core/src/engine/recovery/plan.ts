import { classifyServerError } from '../../commands/server-errors.ts';
import type { History } from '../../topology/replication.ts';
import type { Batch, Exchange } from '../exchange.ts';
import { acknowledgesWrite } from '../receiving/reply-queue.ts';

/** What is known about a connection that has ended. */
export interface Evidence {
  /** Whether a reply that was read then precedes any promotion. */
  isSafe(readAt: number): boolean;
  /** Whether the server's refusal of this command is a reason to resend it. */
  willResend(exchange: Exchange, error: string): boolean;
  /** The old master stayed alive and silent well after the promotion. It has replicated no unanswered command. */
  readonly wasSilent: boolean;
  /** How much of the old master's replication stream the new master had at its promotion. */
  readonly promotedAt: History | undefined;
  /** The old master's offset after all answered commands. */
  readonly finalOffset: History | undefined;
}

/**
 * - `deliver`: the client gets the reply.
 * - `resend`: the command has had no effect that the next server knows of.
 * - `in-doubt`: it may or may not have taken effect. The client's policy decides.
 * - `reject`: the same, but resending it could give a wrong answer.
 */
export type Action = 'deliver' | 'resend' | 'in-doubt' | 'reject';

interface TransactionState {
  readonly inTransaction: boolean;
  readonly isWatching: boolean;
}

/** Decides what becomes of each exchange whose reply the client has not received, in order. */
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
  let isResending = false;
  let wasDemoted = false;
  return exchanges.map((exchange, index) => {
    const state = states[index] ?? start;
    const error = exchange.reply?.header.type === 'error' ? exchange.reply.header.text : undefined;
    // Resending a refused command after a later write has succeeded would reorder the two.
    const isRefused = error !== undefined && index > lastWrite && evidence.willResend(exchange, error);
    wasDemoted ||= isRefused && classifyServerError(error ?? '') === 'not-master';
    let action = isRefused ? 'resend' : actionFor(exchange, state, evidence, wasDemoted);
    // Later commands may depend on a resent one. Those with side effects cannot run again.
    if (action === 'deliver' && isResending && !hasSideEffect(exchange, state)) action = 'resend';
    // Without its WATCH, a resent EXEC would report that nothing has run.
    if (action === 'in-doubt' && exchange.sent.command.kind === 'exec' && state.isWatching) action = 'reject';
    isResending ||= action === 'resend' || action === 'in-doubt';
    return action;
  });
}

function actionFor(
  exchange: Exchange,
  state: TransactionState,
  evidence: Evidence,
  wasDemoted: boolean,
): Action {
  const { reply, batch, sent } = exchange;
  if (!reply?.isComplete) {
    const isWrite = sent.command.effect === 'write';
    const wasNotRun =
      (!reply && (evidence.wasSilent || (wasDemoted && isWrite))) ||
      (isWrite && cameTooLate(batch, evidence));
    return wasNotRun || !mayHaveSideEffect(exchange, state) ? 'resend' : 'in-doubt';
  }
  if (!acknowledgesWrite(exchange, reply, state.inTransaction)) return 'deliver';
  if (evidence.isSafe(reply.readAt) || wasReplicated(batch, evidence)) return 'deliver';
  if (cameTooLate(batch, evidence)) return 'resend';
  return exchange.durable ? 'reject' : 'in-doubt';
}

function wasReplicated({ after }: Batch, { promotedAt, finalOffset }: Evidence): boolean {
  const end = after ?? finalOffset;
  return end !== undefined && end.id === promotedAt?.id && end.offset <= promotedAt.offset;
}

function cameTooLate({ before }: Batch, { promotedAt }: Evidence): boolean {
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

/** The state in which each command runs. */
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
