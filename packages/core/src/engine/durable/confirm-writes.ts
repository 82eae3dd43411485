import { defaultDurableTimeoutMs, type ParsedDurable } from '../../options/client.ts';
import type { Connection } from '../connection.ts';
import { createExchange, type Confirmation, type Exchange } from '../exchange.ts';
import type { Request } from '../protocol/request.ts';
import type { Draft } from '../sending/batch.ts';
import { canPrecedeWait, isClientWrite, noOpFailure, replicatedNoOp } from '../sending/waits.ts';
import { receivesPushes } from '../session/session.ts';
import { acknowledgesWrite } from '../side-effects.ts';
import type { Engine } from '../state.ts';
import {
  adviceFor,
  canRepeat,
  nextWait,
  repeat,
  shortWaitMs,
  type RepeatedWait,
  type TimedOut,
  type WaitOutcome,
} from './repeated-wait.ts';
import type { Durability } from './state.ts';

/* A `WAIT` follows the writes of a durable client, and their replies are held back until it has decided. */

/** A client that has ended its side may be gone, and must not keep its connection for a long timeout. */
const maxWaitAfterEndMs = 60_000;

/** The writes that share a `WAIT`. */
interface Group extends RepeatedWait {
  readonly writes: readonly Exchange[];
  /** An object of its own, because the connection keeps it, and must not keep the writes. */
  readonly result: { confirmation: Confirmation };
}

/** Whether the next `WAIT` is a short one. Nothing may then be sent behind it. */
export function repeatsWaits({ options: { durable } }: Engine, { durability }: Connection): boolean {
  return (
    durable !== undefined && (durable.timeoutMs > defaultDurableTimeoutMs || durability.kind !== 'confirmed')
  );
}

/** Inserts the fewest `WAIT` commands that cover all writes of a batch. */
export function addDurableWaits(draft: Draft, durable: ParsedDurable): void {
  if (draft.session.mode === 'passthrough') return;
  const { exchanges } = draft;
  const lastOutside = draft.session.transaction
    ? exchanges.findLastIndex(({ session }) => !session.transaction)
    : -1;
  let writes: Exchange[] = [];
  const confirm = (): void => {
    if (writes.length > 0) addWait(draft, writes, durable);
    writes = [];
  };
  draft.exchanges = [];
  for (const [index, exchange] of exchanges.entries()) {
    const { kind, isBlocking } = exchange.sent.command;
    const isOutside = !exchange.session.transaction;
    if (isOutside && (index === lastOutside || isBlocking || !canPrecedeWait(exchange.sent))) confirm();
    draft.exchanges.push(exchange);
    if (isClientWrite(exchange) && (isOutside || kind === 'exec')) writes.push(exchange);
  }
  confirm();
}

function addWait(draft: Draft, writes: readonly Exchange[], options: ParsedDurable): void {
  const { engine, connection } = draft;
  const group: Group = {
    engine,
    connection,
    options,
    writes,
    result: { confirmation: { status: 'pending' } },
    waitedMs: 0,
    onOutcome: (outcome) => onOutcome(group, outcome),
  };
  for (const write of writes) write.durable = group.result;
  connection.lastDurable = group.result;
  const need = needForNoOp(draft, writes);
  if (need !== 'none')
    insert(draft, replicatedNoOp, (text) => {
      const reason = noOpFailure(draft, text);
      if (reason !== undefined && need === 'required')
        group.result.confirmation = { status: 'failed', reason };
    });
  const maxMs = repeatsWaits(engine, connection) ? shortWaitMs : Infinity;
  insert(draft, ...nextWait(group, Math.min(maxMs, options.timeoutMs)));
}

function onOutcome(group: Group, outcome: WaitOutcome): void {
  const { engine, connection, result } = group;
  if (engine.inherited === 'writes in doubt') engine.inherited = 'session';
  connection.durability = durabilityAfter(group, outcome);
  if (result.confirmation.status !== 'pending') return;
  if (outcome.kind === 'confirmed') result.confirmation = { status: 'confirmed' };
  else if (outcome.kind === 'failed')
    result.confirmation = { status: 'failed', reason: `WAIT failed: ${outcome.error}` };
  else afterTimeout(group, outcome);
}

function durabilityAfter({ connection: { durability }, writes }: Group, outcome: WaitOutcome): Durability {
  if (outcome.kind === 'failed' || durability.kind === 'checking') return durability;
  if (outcome.kind === 'confirmed') return { kind: 'confirmed' };
  // While the master refuses the writes itself, the rest of the queue needs no further check.
  return durability.kind === 'unknown' && !writes.some(acknowledgesWrite) ? durability : { kind: 'lacking' };
}

function afterTimeout(group: Group, { count, wanted, shortage }: TimedOut): void {
  const { engine, writes, result, waitedMs } = group;
  const hasWritten = writes.some(acknowledgesWrite);
  const leftMs = limitOf(group) - waitedMs;
  if (hasWritten && leftMs > 0 && canRepeat(group)) return repeat(group, shortage, leftMs);
  if (hasWritten) shortage.rejectedAt = engine.now;
  const reason = `${count} of ${wanted} replicas confirmed it within ${waitedMs} ms. ${adviceFor(engine)}`;
  result.confirmation = { status: 'failed', reason };
}

function limitOf({ engine, connection, options: { timeoutMs } }: Group): number {
  // Messages and invalidations queue behind the reply of a write.
  if (timeoutMs === Infinity && receivesPushes(connection.reader.predict())) return defaultDurableTimeoutMs;
  return engine.input === 'ended' ? Math.min(timeoutMs, maxWaitAfterEndMs) : timeoutMs;
}

/** `optional`: the application may be retrying a write that was in doubt on any other connection. */
function needForNoOp(
  { engine, connection }: Draft,
  writes: readonly Exchange[],
): 'required' | 'optional' | 'none' {
  if (writes.some(({ sent }) => sent.command.isBlocking)) return 'required';
  const mayHaveRun =
    engine.inherited === 'writes in doubt' || writes.some(({ request }) => request.retry?.attempts);
  if (mayHaveRun) return 'required';
  return connection.denied.has('publish') ? 'none' : 'optional';
}

/** Unlike `addInternal()`, this does not affect the prediction, which is already past this position. */
function insert(draft: Draft, request: Request, onReply: (text: string) => void): void {
  const session = draft.exchanges.at(-1)?.session ?? draft.session;
  draft.exchanges.push({ ...createExchange(request, draft.batch, session), onReply });
}
