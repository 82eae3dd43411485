import { defaultDurableTimeoutMs, type ParsedDurable } from '../../options/client.ts';
import type { Connection } from '../connection.ts';
import { createExchange, type Confirmation, type Exchange } from '../exchange.ts';
import { createRequest, type Request } from '../protocol/request.ts';
import { acknowledgesWrite } from '../side-effects.ts';
import { servingConnection, type Engine } from '../state.ts';
import { acceptsInternal, addInternal, beginBatch, writeBatch, type Draft } from './batch.ts';
import { canPrecedeWait, isClientWrite, noOpFailure, replicatedNoOp } from './waits.ts';

/*
 * A `WAIT` follows the writes of a durable client. It blocks the connection even if they are refused, and its number of
 * replicas cannot change. So if it could block for long, a short one is sent, and repeated while a write needs it.
 */

/**
 * A repetition is long, because before Redis 7.2 it also waits for later writes of other clients. A lagging replica would
 * never satisfy a series of short ones.
 */
const repeatedWaitMs = { first: 100, later: defaultDurableTimeoutMs } as const;

/** A client that has ended its side may be gone, and must not keep its connection for a long timeout. */
const maxWaitAfterEndMs = 60_000;

/** The writes that share a `WAIT`. */
interface Group {
  readonly writes: readonly Exchange[];
  readonly options: ParsedDurable;
  /** An object of its own, because the connection keeps it, and must not keep the writes. */
  readonly result: { confirmation: Confirmation };
  waitedMs: number;
}

/** Whether the next `WAIT` is a short one. Nothing may then be sent behind it. */
export function repeatsWaits({ options: { durable } }: Engine, { hasWaitTimedOut }: Connection): boolean {
  return durable !== undefined && (durable.timeoutMs > defaultDurableTimeoutMs || hasWaitTimedOut);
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
  const group: Group = { writes, options, result: { confirmation: { status: 'pending' } }, waitedMs: 0 };
  for (const write of writes) write.durable = group.result;
  connection.lastDurable = group.result;
  const need = needForNoOp(draft, writes);
  if (need !== 'none')
    insert(draft, replicatedNoOp, (text) => {
      const reason = noOpFailure(draft, text);
      if (reason !== undefined && need === 'required')
        group.result.confirmation = { status: 'failed', reason };
    });
  const maxMs = repeatsWaits(engine, connection) ? repeatedWaitMs.first : Infinity;
  insert(draft, ...nextWait(draft, group, maxMs));
}

/** Returns a `WAIT`, and the function for its reply. */
function nextWait(draft: Draft, group: Group, maxMs: number): [Request, (text: string) => void] {
  const { engine, connection } = draft;
  const { replicas: wanted, timeoutMs } = group.options;
  const replicas = wanted === 'all' ? Math.max(1, engine.facts.topology().promotableReplicas ?? 1) : wanted;
  const waitMs = Math.ceil(Math.min(maxMs, timeoutMs - group.waitedMs));
  const fail = (reason: string): void => void (group.result.confirmation = { status: 'failed', reason });
  const onReply = (text: string): void => {
    if (engine.inherited === 'writes in doubt') engine.inherited = 'session';
    const count = Number(text.slice(1));
    connection.hasWaitTimedOut = count < replicas;
    group.waitedMs += waitMs;
    if (group.result.confirmation.status !== 'pending') return;
    if (text.startsWith('-')) return fail(`WAIT failed: ${text.slice(1).trim()}`);
    if (count >= replicas) return void (group.result.confirmation = { status: 'confirmed' });
    const reason = `${count} of ${replicas} replicas confirmed it within ${group.waitedMs} ms. Check the replicas and the \`durable\` option`;
    if (keepsWaiting(draft, group)) repeatWait(beginBatch(engine, connection), group, reason);
    else fail(reason);
  };
  return [createRequest(['WAIT', `${replicas}`, `${waitMs}`]), onReply];
}

function keepsWaiting({ engine, connection }: Draft, { writes, options, waitedMs }: Group): boolean {
  return (
    waitedMs < Math.min(options.timeoutMs, engine.input === 'ended' ? maxWaitAfterEndMs : Infinity) &&
    writes.some(acknowledgesWrite) &&
    connection === servingConnection(engine) &&
    connection.status === 'open' &&
    acceptsInternal({ session: connection.reader.predict() })
  );
}

function repeatWait(draft: Draft, group: Group, reason: string): void {
  // No error will tell the application why its client has stopped.
  if (group.options.timeoutMs === Infinity && group.waitedMs === repeatedWaitMs.first + repeatedWaitMs.later)
    draft.engine.effects.push({ type: 'long-wait', reason });
  addInternal(draft, ...nextWait(draft, group, repeatedWaitMs.later));
  writeBatch(draft, 0);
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
