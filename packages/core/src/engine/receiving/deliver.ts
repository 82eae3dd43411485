import { startCutOffTimeout } from '../../connection/reply-check.ts';
import { debug } from '../../debug.ts';
import { isOnAllReplicas, isUnconfirmed, requestConfirmation } from '../confirming.ts';
import { isClosed, type Connection } from '../connection.ts';
import { appliedRequest, errorOf, type Exchange, type Reply } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import type { Request } from '../protocol/request.ts';
import { describeAction } from '../recovery/log.ts';
import { calledScript, recordScript } from '../session/script-use.ts';
import { nextSession } from '../session/session.ts';
import { userOf } from '../session/settings.ts';
import { queuedCommands } from '../session/transaction.ts';
import { isAnsweredWrite } from '../session/unconfirmed-writes.ts';
import { acknowledgesWrite, dependsOnData, mayHaveWritten, repeatsLateWrite } from '../side-effects.ts';
import { mainConnection, replicaConnection, type Engine } from '../state.ts';
import { awaitsNextPart, endPart, maxPartBytes } from './backlog.ts';
import { checkRead, checkReply } from './check-reply.ts';
import { handleRefusal } from './refusals.ts';

/**
 * A larger reply is passed on before it is complete, and its command can then no longer be resent. A strict stream
 * buffers less, because the proxy has thousands of them.
 */
const maxBufferedBytes = { strict: 256 * 1024, usual: 32 * 1024 * 1024 } as const;

/** So is a reply that takes this long to arrive, because the client's socket timeout must see its progress. */
const maxBufferedMs = 25;

/** Moves messages to the output in order, up to the first one that must be held back. */
export function deliverReplies(engine: Engine): void {
  if (!awaitsNextPart(engine)) deliverPart(engine);
  if (engine.lastPartAt === undefined) return;
  keepDeliverable(engine, mainConnection(engine));
  keepDeliverable(engine, replicaConnection(engine));
}

function deliverPart(engine: Engine): void {
  let bytes = 0;
  for (let connection = nextSource(engine); connection; connection = nextSource(engine)) {
    const { messages } = connection.reader;
    const reply = messages.peek();
    if (!reply || !(reply.isKept || passesChecks(engine, connection, reply))) return;
    if (!reply.isComplete) return forwardPartial(engine, connection, reply);
    if (bytes >= maxPartBytes(engine)) return endPart(engine);
    const { exchange } = reply;
    bytes += reply.length;
    messages.shift();
    deliver(engine, reply);
    if (exchange) engine.answered++;
    if (exchange && isOnAllReplicas(connection, exchange)) engine.unconfirmedWrites.replicated();
  }
}

/** Checks the replies that only wait for their part. A later check could fail because of a later failover. */
function keepDeliverable(engine: Engine, connection: Connection | undefined): void {
  if (!connection) return;
  const { messages } = connection.reader;
  while (messages.undecided?.isComplete && passesChecks(engine, connection, messages.undecided))
    messages.keep();
}

function passesChecks(engine: Engine, connection: Connection, reply: Reply): boolean {
  const { exchange } = reply;
  const error = exchange && errorOf(exchange);
  if (exchange && error !== undefined && handleRefusal(engine, connection, exchange, error)) return false;
  return mayDeliver(engine, connection, reply);
}

/** Moves a complete message to the output unconditionally. */
export function deliver(engine: Engine, reply: Reply): void {
  const { exchange } = reply;
  const changed = exchange && changedReply(engine, exchange, reply);
  if (changed) engine.output.add(changed);
  else copy(engine, reply);
  engine.isInsideMessage = false;
  if (exchange) updateSession(engine, exchange, changed ?? reply);
}

/** Outputs a reply of the engine. Call it only when all earlier requests have been answered. */
export function rejectRequest(engine: Engine, request: Request, reply: Buffer): void {
  engine.output.add(reply);
  engine.session = nextSession(engine.session, request, 'rejected');
  if (isAnsweredWrite(request)) engine.unconfirmedWrites.acknowledged(engine.now);
  if (request.command.kind === 'script') noteScript(engine, request, undefined);
}

/** What the client receives, if that is not what the server has sent. */
export function changedReply(engine: Engine, exchange: Exchange, reply: Reply): Buffer | undefined {
  // Libraries such as BullMQ ignore the errors inside the reply to EXEC.
  if (engine.options.durable && reply.header.type === 'refusal')
    return Buffer.from(`-${reply.header.text}\r\n`, 'latin1');
  const failure = engine.options.durable && durabilityFailure(exchange);
  const inPlaceOfError = reply.header.type === 'error' ? exchange.request.retry?.replacesError : undefined;
  if (!failure)
    return exchange.localReply ?? inPlaceOfError ?? exchange.rewriteReply?.(reply.toBuffer(), exchange);
  debug?.(describeAction('reject', exchange.request, 'It ran, but too few replicas confirmed it.'));
  const name = exchange.request.command.name.toUpperCase();
  return errorReply('IN_DOUBT', `${name} ran on the master, but may be lost in a failover: ${failure}.`);
}

/** The connection whose first message is the next one for the client. */
function nextSource(engine: Engine): Connection | undefined {
  const main = mainConnection(engine);
  const replica = replicaConnection(engine);
  if (!replica) return main;
  const { messages } = replica.reader;
  while (messages.peek()?.isComplete && !messages.peek()?.exchange) messages.shift();
  const fromMain = main?.reader.messages.peek();
  const fromReplica = messages.peek();
  const isMainNext = fromMain && (!fromMain.exchange || fromMain.exchange.sequence === engine.answered);
  if (isMainNext && !fromReplica?.isStreaming) return main;
  return fromReplica?.exchange?.sequence === engine.answered ? replica : undefined;
}

/** Returns `false` if the reply must be held back, because a failover could lose its write, or may have made it stale. */
function mayDeliver(engine: Engine, connection: Connection, { exchange, readAt }: Reply): boolean {
  // Any message in passthrough mode may be the acknowledgement of a write.
  if (!exchange)
    return connection.reader.confirmed.mode !== 'passthrough' || checkReply(engine, connection, readAt);
  if (!mayHaveWritten(exchange) && !repeatsLateWrite(exchange))
    return !dependsOnData(exchange) || checkRead(engine, connection, exchange.batch);
  if (!checkReply(engine, connection, readAt) || exchange.durable?.confirmation.status === 'pending')
    return false;
  if (!isUnconfirmed(connection, exchange)) return true;
  startCutOffTimeout(engine.facts, readAt);
  requestConfirmation(engine, connection);
  return false;
}

function forwardPartial(engine: Engine, connection: Connection, reply: Reply): void {
  // The rest cannot arrive on a connection that has closed, or that the engine is closing.
  if (!reply.isStreaming && (isClosed(connection) || engine.state.kind === 'verifying')) return;
  const { exchange } = reply;
  const needsAll =
    exchange?.localReply ?? exchange?.rewriteReply ?? exchange?.session.transaction?.hasSettings;
  if (
    needsAll ||
    reply.header.type === 'refusal' ||
    (engine.options.durable && exchange?.sent.command.effect === 'write' && durabilityFailure(exchange))
  )
    return;
  const maxBytes = maxBufferedBytes[engine.session.isStrict ? 'strict' : 'usual'];
  if (!reply.isStreaming && reply.length < maxBytes && reply.lastReadAt - reply.readAt < maxBufferedMs)
    return;
  copy(engine, reply);
  reply.markStreamed();
  engine.isInsideMessage = true;
}

function copy({ output }: Engine, { earlier, chunk, from, to }: Reply): void {
  if (earlier) for (const part of earlier) output.add(part);
  output.add(chunk, from, to);
}

function durabilityFailure(exchange: Exchange): string | undefined {
  const confirmation = exchange.durable?.confirmation;
  if (confirmation?.status === 'confirmed' || !acknowledgesWrite(exchange)) return undefined;
  if (!confirmation)
    return 'the preceding MULTI failed, so the write ran outside the transaction and without WAIT';
  return confirmation.status === 'failed'
    ? confirmation.reason
    : 'the connection ended before replicas confirmed it';
}

function updateSession(engine: Engine, exchange: Exchange, reply: Reply | Buffer): void {
  const { request, result = 'succeeded', session } = exchange;
  const { kind, effect, isBlocking } = request.command;
  if (isBlocking) engine.unblockedAt = engine.now;
  engine.session = nextSession(engine.session, appliedRequest(exchange), result);
  if (effect === 'write' && (request.retry?.reply ?? (result !== 'failed' && !exchange.localReply)))
    engine.unconfirmedWrites.acknowledged(engine.now, exchange.offsets);
  if (kind === 'wait' && !session.transaction)
    engine.unconfirmedWrites.waited(request, Buffer.isBuffer(reply) ? reply : reply.toBuffer());
  if (kind === 'script' || kind === 'exec') updateScripts(engine, exchange);
}

function updateScripts(engine: Engine, exchange: Exchange): void {
  const { request, sent, session, batch, result, localReply } = exchange;
  const error = errorOf(exchange) ?? '';
  const ranOn = result === 'failed' || localReply ? undefined : batch.server;
  if (request.command.kind === 'exec') {
    const queued =
      ranOn === undefined || !session.transaction?.hasScripts ? [] : queuedCommands(session.transaction);
    return queued.forEach((one) => one.command.kind === 'script' && noteScript(engine, one, ranOn));
  }
  // The script was flushed or evicted, or this user may not restore it. The client can load it again.
  const isGone = error.startsWith('NOSCRIPT') || (error.startsWith('NOPERM') && sent !== request);
  const script = isGone && calledScript(engine.scripts, request);
  if (script) engine.scripts.delete(script);
  // A client without permissions must not fill the process's script cache.
  else if (!/^NO(?:AUTH|PERM)/.test(error))
    noteScript(engine, request, session.transaction ? undefined : ranOn);
}

/** Remembers the script that a request contains. `ranOn` is the server that has it now, if any. */
export function noteScript(engine: Engine, request: Request, ranOn: string | undefined): void {
  const isKnown = recordScript(engine.scripts, {
    request,
    ranOn,
    user: userOf(engine.session.settings.auth),
  });
  if (!isKnown && engine.session.tiedTo !== 'server')
    engine.session = { ...engine.session, tiedTo: 'server' };
}
