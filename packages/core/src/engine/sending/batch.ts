import type { History } from '../../topology/replication.ts';
import { ByteRanges } from '../byte-ranges.ts';
import type { Connection } from '../connection.ts';
import { appliedRequest, createExchange, type Batch, type Exchange } from '../exchange.ts';
import { createRequest, type Args, type Request } from '../protocol/request.ts';
import { isResp2Subscriber, nextSession, type Session } from '../session/session.ts';
import type { Engine } from '../state.ts';

/** A batch that is being built. */
export interface Draft {
  readonly engine: Engine;
  readonly connection: Connection;
  readonly batch: Batch;
  exchanges: Exchange[];
  /** The predicted state after the commands so far. */
  session: Session;
}

export const infoReplication: Request = createRequest(['INFO', 'replication']);
/** Matches only on a master. A demoted server would report the offset of the new master. */
const masterOffset = /role:master\r\n[^]*master_replid:(\w+)[^]*master_repl_offset:(\d+)/;

export function beginBatch(engine: Engine, connection: Connection): Draft {
  const batch = { server: connection.peer?.server ?? '', sentAt: engine.now, yielded: undefined };
  return { engine, connection, batch, exchanges: [], session: connection.reader.predict() };
}

export function add(draft: Draft, request: Request, sent: Request = request, localReply?: Buffer): Exchange {
  const exchange = createExchange(request, draft.batch, draft.session, sent);
  exchange.localReply = localReply;
  draft.exchanges.push(exchange);
  draft.session = nextSession(draft.session, appliedRequest(exchange), 'succeeded');
  return exchange;
}

/** Adds one of the engine's own commands. `onReply` gets the raw reply. */
export function addInternal(draft: Draft, command: Args | Request, onReply: (text: string) => void): void {
  add(draft, 'source' in command ? command : createRequest(command)).onReply = onReply;
}

/** Whether the engine's own commands can run here without changing the meaning of the client's. */
export function acceptsInternal({ session }: Pick<Draft, 'session'>): boolean {
  const { transaction, caching, mode } = session;
  return !transaction && !caching && mode !== 'passthrough' && mode !== 'quit' && !isResp2Subscriber(session);
}

/** Adds a query for the replication offset, and returns whether that was possible. */
export function addProbe(draft: Draft, onOffset: (history: History | undefined) => void): boolean {
  if (!canProbe(draft.engine, draft.connection) || !acceptsInternal(draft)) return false;
  addInternal(draft, infoReplication, (text) => onOffset(readOffset(draft.connection, text)));
  return true;
}

export function canProbe(e: Engine, { notes }: Connection): boolean {
  return !notes.has('denied info') && !e.facts.isAlone();
}

/** Reads the reply to {@link infoReplication}, and notes a missing permission. */
export function readOffset({ notes }: Connection, reply: string): History | undefined {
  if (isDenied(reply)) notes.add('denied info');
  const [, id, offset] = masterOffset.exec(reply) ?? [];
  return id === undefined ? undefined : { id, offset: Number(offset) };
}

export function isDenied(reply: string): boolean {
  return /^-(?:NOPERM|ERR unknown)/.test(reply);
}

/** `commands` is how many of the exchanges belong to the client. */
export function writeBatch({ engine, connection, batch, exchanges, session }: Draft, commands: number): void {
  if (exchanges.length === 0) return;
  const output = new ByteRanges();
  let blocker: Exchange | undefined;
  for (const exchange of exchanges) {
    const { source, from, to, tail, command } = exchange.sent;
    output.add(source, from, to);
    if (tail) for (const part of tail) output.add(part);
    if (command.isBlocking && (!blocker || blocker.onReply)) blocker = exchange;
  }
  connection.reader.expect(exchanges, session);
  connection.flow.sent(exchanges.length, batch.sentAt, blocker);
  engine.effects.push({ type: 'write', connection, chunks: output.take(), batch, commands });
}

export function sendInternal(
  e: Engine,
  connection: Connection,
  args: Args,
  onReply: (text: string) => void,
): void {
  const draft = beginBatch(e, connection);
  addInternal(draft, args, onReply);
  writeBatch(draft, 0);
}

/** Queries the replication offset after all commands in flight, if that is possible. */
export function sendProbe(
  e: Engine,
  connection: Connection,
  onOffset: (history: History | undefined) => void,
): void {
  const draft = beginBatch(e, connection);
  addProbe(draft, onOffset);
  writeBatch(draft, 0);
}
