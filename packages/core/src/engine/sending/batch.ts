import { ByteRanges } from '../byte-ranges.ts';
import type { Connection } from '../connection.ts';
import { appliedRequest, createExchange, type Batch, type Exchange } from '../exchange.ts';
import { createRequest, type Args, type Request } from '../protocol/request.ts';
import { isResp2Subscriber, nextSession, type Session } from '../session/session.ts';
import type { Engine } from '../state.ts';

/*
 * The engine sends its own commands, such as `INFO` and `WAIT`, between the client's, and replies are matched by their
 * order alone. So every command goes through a draft, which records one exchange for it, in the order of the bytes. The
 * draft also predicts the state of the connection, because an added command must not land inside a transaction.
 */

/** A batch that is being built. */
export interface Draft {
  readonly engine: Engine;
  readonly connection: Connection;
  readonly batch: Batch;
  exchanges: Exchange[];
  /** The predicted state after the commands so far. */
  session: Session;
}

export function createBatch({ now, facts }: Engine, { peer }: Connection): Batch {
  return { server: peer?.server ?? '', sentAt: now, isLate: now > facts.knownThrough(), yielded: undefined };
}

export function beginBatch(engine: Engine, connection: Connection): Draft {
  const batch = createBatch(engine, connection);
  return { engine, connection, batch, exchanges: [], session: connection.reader.predict() };
}

/**
 * Adds a command. `request` is what the client has sent, and `sent` is what the server gets: a rewritten form, or a
 * substitute whose reply is replaced by `localReply`.
 */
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

export function isDenied(reply: string): boolean {
  return /^-(?:NOPERM|ERR unknown)/.test(reply);
}

/** `commands` is how many of the exchanges belong to the client. */
export function writeBatch({ engine, connection, batch, exchanges, session }: Draft, commands: number): void {
  if (exchanges.length === 0) return;
  const output = new ByteRanges();
  // A client's blocking command takes precedence over the engine's own `WAIT`.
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
  engine: Engine,
  connection: Connection,
  args: Args,
  onReply: (text: string) => void,
): void {
  const draft = beginBatch(engine, connection);
  addInternal(draft, args, onReply);
  writeBatch(draft, 0);
}
