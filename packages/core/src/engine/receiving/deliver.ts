import { isOnAllReplicas, isUnconfirmed, requestConfirmation } from '../confirming.ts';
import type { Connection } from '../connection.ts';
import { appliedRequest, errorOf, type Exchange, type Reply } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import type { Request } from '../protocol/request.ts';
import { calledScript, recordScript } from '../session/script-use.ts';
import { nextSession } from '../session/session.ts';
import { userOf } from '../session/settings.ts';
import { queuedCommands } from '../session/transaction.ts';
import { isAnsweredWrite } from '../session/unconfirmed-writes.ts';
import { acknowledgesWrite, mayHaveWritten, repeatsLateWrite } from '../side-effects.ts';
import { mainConnection, replicaConnection, type Engine } from '../state.ts';
import { checkReply } from './check-reply.ts';
import { handleRefusal } from './refusals.ts';

/**
 * A larger reply is passed on before it is complete, and its command can then no longer be resent. A strict stream
 * buffers less, because the proxy has thousands of them.
 */
const maxBufferedBytes = { strict: 256 * 1024, usual: 32 * 1024 * 1024 } as const;

/** So is a reply that takes this long to arrive, because the client's socket timeout must see its progress. */
const maxBufferedMs = 25;

/** Moves messages to the output in order, up to the first one that must be held back. */
export function deliverReplies(e: Engine): void {
  for (let connection = nextSource(e); connection; connection = nextSource(e)) {
    const { messages } = connection.reader;
    const reply = messages.peek();
    if (!reply) return;
    const { exchange, header } = reply;
    if (exchange && header.type === 'error' && handleRefusal(e, connection, exchange, header.text)) return;
    if (!checkWrite(e, connection, reply)) return;
    if (!reply.isComplete) return forwardPartial(e, reply);
    messages.shift();
    deliver(e, reply);
    if (exchange) e.answered++;
    if (exchange && isOnAllReplicas(connection, exchange)) e.unconfirmedWrites.replicated();
  }
}

/** Moves a complete message to the output unconditionally. */
export function deliver(e: Engine, reply: Reply): void {
  const { exchange } = reply;
  const changed = exchange && changedReply(e, exchange, reply);
  if (changed) e.output.add(changed);
  else copy(e, reply);
  if (exchange) updateSession(e, exchange, changed ?? reply);
}

/** Outputs a reply of the engine. Call it only when all earlier requests have been answered. */
export function rejectRequest(e: Engine, request: Request, reply: Buffer): void {
  e.output.add(reply);
  e.session = nextSession(e.session, request, 'rejected');
  if (isAnsweredWrite(request)) e.unconfirmedWrites.acknowledged(e.now);
  if (request.command.kind === 'script') noteScript(e, request, undefined);
}

/** What the client receives, if that is not what the server has sent. */
export function changedReply(e: Engine, exchange: Exchange, reply: Reply): Buffer | undefined {
  const failure = e.options.durable && durabilityFailure(exchange);
  const inPlaceOfError = reply.header.type === 'error' ? exchange.request.retry?.replacesError : undefined;
  if (!failure)
    return exchange.localReply ?? inPlaceOfError ?? exchange.rewriteReply?.(reply.toBuffer(), exchange);
  const name = exchange.request.command.name.toUpperCase();
  return errorReply('IN_DOUBT', `${name} ran on the master, but may be lost in a failover: ${failure}.`);
}

/** The connection whose first message is the next one for the client. */
function nextSource(e: Engine): Connection | undefined {
  const main = mainConnection(e);
  const replica = replicaConnection(e);
  if (!replica) return main;
  const { messages } = replica.reader;
  while (messages.peek()?.isComplete && !messages.peek()?.exchange) messages.shift();
  const fromMain = main?.reader.messages.peek();
  const fromReplica = messages.peek();
  const isMainNext = fromMain && (!fromMain.exchange || fromMain.exchange.sequence === e.answered);
  if (isMainNext && !fromReplica?.isStreaming) return main;
  return fromReplica?.exchange?.sequence === e.answered ? replica : undefined;
}

/** Returns `false` if the reply must be held back, because a failover could lose its write. */
function checkWrite(e: Engine, connection: Connection, { exchange, readAt }: Reply): boolean {
  // Any message in passthrough mode may be the acknowledgement of a write.
  if (!exchange)
    return connection.reader.confirmed.mode !== 'passthrough' || checkReply(e, connection, readAt);
  if (!mayHaveWritten(exchange) && !repeatsLateWrite(exchange)) return true;
  if (!checkReply(e, connection, readAt) || exchange.durable?.confirmation.status === 'pending') return false;
  if (!isUnconfirmed(connection, exchange)) return true;
  requestConfirmation(e, connection);
  return false;
}

function forwardPartial(e: Engine, reply: Reply): void {
  const { exchange } = reply;
  const needsAll =
    exchange?.localReply ?? exchange?.rewriteReply ?? exchange?.session.transaction?.hasSettings;
  if (
    needsAll ||
    (e.options.durable && exchange?.sent.command.effect === 'write' && durabilityFailure(exchange))
  )
    return;
  const maxBytes = maxBufferedBytes[e.session.isStrict ? 'strict' : 'usual'];
  if (!reply.isStreaming && reply.length < maxBytes && reply.lastReadAt - reply.readAt < maxBufferedMs)
    return;
  copy(e, reply);
  reply.markStreamed();
}

function copy({ output }: Engine, { earlier, chunk, from, to }: Reply): void {
  if (earlier) for (const part of earlier) output.add(part);
  output.add(chunk, from, to);
}

function durabilityFailure(exchange: Exchange): string | undefined {
  if (!acknowledgesWrite(exchange)) return undefined;
  const confirmation = exchange.durable?.confirmation;
  if (!confirmation)
    return 'the preceding MULTI failed, so the write ran outside the transaction and without WAIT';
  if (confirmation.status === 'failed') return confirmation.reason;
  return confirmation.status === 'pending' ? 'the connection ended before replicas confirmed it' : undefined;
}

function updateSession(e: Engine, exchange: Exchange, reply: Reply | Buffer): void {
  const { request, result = 'succeeded', session } = exchange;
  const { kind, effect, isBlocking } = request.command;
  if (isBlocking) e.unblockedAt = e.now;
  e.session = nextSession(e.session, appliedRequest(exchange), result);
  if (effect === 'write' && (result !== 'failed' || request.retry?.reply))
    e.unconfirmedWrites.acknowledged(e.now);
  if (kind === 'wait' && !session.transaction)
    e.unconfirmedWrites.waited(request, Buffer.isBuffer(reply) ? reply : reply.toBuffer());
  if (kind === 'script' || kind === 'exec') updateScripts(e, exchange);
}

function updateScripts(e: Engine, exchange: Exchange): void {
  const { request, sent, session, batch, result, localReply } = exchange;
  const error = errorOf(exchange) ?? '';
  const ranOn = result === 'failed' || localReply ? undefined : batch.server;
  if (request.command.kind === 'exec') {
    const queued =
      ranOn === undefined || !session.transaction?.hasScripts ? [] : queuedCommands(session.transaction);
    return queued.forEach((one) => one.command.kind === 'script' && noteScript(e, one, ranOn));
  }
  // The script was flushed or evicted, or this user may not restore it. The client can load it again.
  const isGone = error.startsWith('NOSCRIPT') || (error.startsWith('NOPERM') && sent !== request);
  const script = isGone && calledScript(e.scripts, request);
  if (script) e.scripts.delete(script);
  // A client without permissions must not fill the process's script cache.
  else if (!/^NO(?:AUTH|PERM)/.test(error)) noteScript(e, request, session.transaction ? undefined : ranOn);
}

function noteScript(e: Engine, request: Request, ranOn: string | undefined): void {
  const isKnown = recordScript(e.scripts, { request, ranOn, user: userOf(e.session.settings.auth) });
  if (!isKnown && e.session.tiedTo !== 'server') e.session = { ...e.session, tiedTo: 'server' };
}
