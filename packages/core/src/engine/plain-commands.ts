import { MessageCounter } from '../wire/resp/message-counter.ts';
import { isDrained, type Connection, type PlainBatch } from './connection.ts';
import { createExchange, type Exchange } from './exchange.ts';
import { parseRequest, type Request } from './protocol/request.ts';
import { checkReply } from './receiving/check-reply.ts';
import { receivesPushes } from './session/session.ts';
import type { Engine } from './state.ts';

/*
 * The short path of the state `ready`. Commands that change nothing about the connection are written as they are, and
 * their replies are only counted. As soon as anything else happens, they become exchanges like all others.
 */

const maxCommands = 1000;
const maxBatchBytes = 64 * 1024;
const errorMarker = 0x2d;

/** Between two calls, this is always at the end of a message. */
let counter = new MessageCounter();

/** Sends the client's input on the short path, and returns whether that was possible. */
export function sendPlain(e: Engine, connection: Connection): boolean {
  const source = e.requests.onlyChunk;
  if (!source || source.length > maxBatchBytes || !allowsPlain(e, connection)) return false;
  let commands = 0;
  let hasWrite = false;
  for (let at = 0; at < source.length; commands++) {
    const request = plainRequestAt(source, at);
    if (!request) return false;
    hasWrite ||= request.command.effect === 'write';
    at = request.to;
  }
  if ((hasWrite && connection.flow.needsOffsets(commands, e.now)) || !e.facts.mayWrite(connection))
    return false;
  const batch = { server: connection.peer?.server ?? '', sentAt: e.now, yielded: undefined };
  e.requests.dropOnlyChunk();
  e.sent += commands;
  if (hasWrite) connection.notes.add('has written');
  connection.plain.push({ batch, source, commands, answered: 0, hasWrite });
  connection.flow.sent(commands, e.now, undefined);
  e.effects.push({ type: 'write', connection, chunks: [source], batch, commands });
  return true;
}

/** Delivers a chunk that has only complete replies and no error, if it passes the reply check. Returns whether it did. */
export function receivePlain(e: Engine, connection: Connection, bytes: Buffer): boolean {
  const { plain, reader, flow } = connection;
  const first = plain.peek();
  const replies = first ? countReplies(bytes) : 0;
  if (!first || replies === 0 || replies > e.sent - e.answered) return false;
  const mayHaveWrite = first.hasWrite || plain.length > 1;
  if (mayHaveWrite && (e.now < e.facts.confirmUntil() || !checkReply(e, connection, e.now))) return false;
  for (let left = replies, next = plain.peek(); next && left > 0; next = plain.peek()) {
    const answered = Math.min(left, next.commands - next.answered);
    left -= answered;
    next.answered += answered;
    if (next.hasWrite) e.unconfirmedWrites.acknowledged(e.now);
    if (next.answered === next.commands) plain.shift();
  }
  e.answered += replies;
  reader.answered += replies;
  connection.lastReadAt = connection.progressAt = e.now;
  flow.received(reader.answered, e.now, first.batch.sentAt, e.facts.msSinceLastPoll);
  e.effects.push({ type: 'deliver', chunks: [bytes] });
  return true;
}

/** Leaves the short path: records the commands that are in flight on it as exchanges. */
export function leavePlain(e: Engine, { plain, reader }: Connection): void {
  if (plain.length === 0) return;
  const exchanges = plain.takeAll().flatMap((one) => unanswered(e, one));
  for (const [at, exchange] of exchanges.entries()) exchange.sequence = e.answered + at;
  reader.expect(exchanges, e.session);
}

function allowsPlain(e: Engine, connection: Connection): boolean {
  if (connection.traffic !== 'flowing') return false;
  if (e.sent - e.answered >= maxCommands || e.facts.isPromotionExpected() || e.now < e.facts.confirmUntil())
    return false;
  if (connection.plain.length > 0) return true;
  const { session, reads, options, input, unconfirmedWrites } = e;
  if (reads || options.durable || input !== 'open' || unconfirmedWrites.isLatestLost) return false;
  const isPlain = !session.transaction && !session.caching && !receivesPushes(connection.reader.confirmed);
  return isPlain && isDrained(connection) && connection.reader.isBetweenMessages;
}

function plainRequestAt(source: Buffer, at: number): Request | undefined {
  const request = parseRequest(source, at);
  if (!request || !('command' in request)) return undefined;
  const { kind, isKnown, isBlocking } = request.command;
  return kind === 'data' && isKnown && !isBlocking ? request : undefined;
}

/** Returns 0 unless the chunk consists of complete replies, none of them an error. */
function countReplies(bytes: Buffer): number {
  const before = counter.total;
  let messages = 0;
  let at = 0;
  for (; at < bytes.length && bytes[at] !== errorMarker; messages++) at = counter.readOne(bytes, at);
  if (!counter.isBetween) counter = new MessageCounter();
  else if (at === bytes.length && counter.total - before === messages) return messages;
  return 0;
}

function unanswered({ session }: Engine, { source, batch, answered }: PlainBatch): Exchange[] {
  const exchanges: Exchange[] = [];
  for (let request = plainRequestAt(source, 0); request; request = plainRequestAt(source, request.to))
    exchanges.push(createExchange(request, batch, session));
  return exchanges.slice(answered);
}
