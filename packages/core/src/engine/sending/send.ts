import { confirmableCount, wantsConfirmation } from '../confirming.ts';
import { isDrained, isIdle, type Connection } from '../connection.ts';
import { beginCheck, countBeforeCheck } from '../durable/check-replicas.ts';
import { repeatsWaits } from '../durable/confirm-writes.ts';
import type { Request } from '../protocol/request.ts';
import { isSentAlone } from '../recovery/resend-limits.ts';
import { replicaConnection, type Engine, type Reads } from '../state.ts';
import { sendCommands } from './commands.ts';
import { awaitsSubscribers } from './publish-delay.ts';
import { goesToReplica, isIndependent, passesWriteHold } from './routing.ts';
import { awaitsReply, needsReply, waitForReply } from './silence.ts';
import { awaitsEvents } from './unread-events.ts';

/** The offsets around a batch cannot tell which of its commands a new master has, so batches are kept small. */
const maxBatch = { commands: 1000, bytes: 1024 * 1024 } as const;

/** Before `AUTH`, servers accept at most 10 arguments of 16 KiB. */
const maxUnauthenticatedBytes = 11 * 16_384;

/** Sends one batch of the queued commands, to the master or the replica. */
export function sendQueued(engine: Engine): void {
  const first = engine.requests.peek();
  if (!first) return enforceLimitBeforeAuth(engine);
  const hasSent =
    engine.reads && goesToReplica(engine, first) ? sendToReplica(engine, engine.reads) : sendToMaster(engine);
  if (hasSent && engine.requests.bytes > 0) engine.effects.push({ type: 'continue' });
}

/** Sends all requests regardless of flow control, before the connection is half-closed or the process exits. */
export function sendAll(engine: Engine, connection: Connection): void {
  const take = (): Request[] => takeBatch(engine, connection, maxBatch.commands, undefined);
  while (acceptsCommands(engine, connection) && sendBatch(engine, connection, take()));
}

function sendToMaster(engine: Engine): boolean {
  if (engine.state.kind !== 'ready') return false;
  const { connection } = engine.state;
  // Later commands would block behind the WAIT anyway, so they stay queued and share the next one.
  if (connection.lastDurable?.confirmation.status === 'pending' && !isIdle(connection)) return false;
  if (connection.durability.kind === 'checking') return false;
  if (connection.confirming.wait === 'pending' || awaitsReply(engine, connection)) return false;
  const replica = replicaConnection(engine);
  const hasReads = replica !== undefined && !isDrained(replica);
  if (hasReads && !acceptsCommands(engine, replica)) return false;
  const capacity = capacityOf(engine, connection);
  const requests = takeBatch(engine, connection, capacity, hasReads ? isIndependent : undefined);
  if (deferUnchecked(engine, connection, requests)) return false;
  const isStalled = awaitsEvents(engine, connection, requests);
  if (!isStalled && !needsReply(engine, connection, requests)) return sendBatch(engine, connection, requests);
  engine.requests.requeue(requests);
  if (!isStalled) waitForReply(engine, connection);
  return false;
}

/** Moves the requests that must wait for a check of the replicas back to the queue. Returns whether that check has begun. */
function deferUnchecked(engine: Engine, connection: Connection, requests: Request[]): boolean {
  const { durable } = engine.options;
  if (!durable || engine.facts.mayExitSoon()) return false;
  const count = countBeforeCheck(connection, requests);
  if (count === requests.length) return false;
  const deferred = requests.splice(count);
  engine.requests.requeue(deferred);
  if (count === 0) beginCheck(engine, connection, durable, deferred);
  return count === 0;
}

function sendToReplica(engine: Engine, { state, barrier }: Reads): boolean {
  if (state.kind !== 'ready' || state.settings !== engine.session.settings || engine.answered < barrier)
    return false;
  const { connection } = state;
  const accepts = (request: Request): boolean => goesToReplica(engine, request);
  return sendBatch(
    engine,
    connection,
    takeBatch(engine, connection, capacityOf(engine, connection), accepts),
  );
}

function acceptsCommands(
  engine: Engine,
  { dial, status, traffic, isAbandoned, reader }: Connection,
): boolean {
  const isFlowing =
    traffic === 'flowing' || (traffic === 'held' && dial.role === 'master' && engine.facts.allowsReads());
  return status === 'open' && isFlowing && !isAbandoned && reader.predict().mode !== 'quit';
}

function capacityOf(engine: Engine, connection: Connection): number {
  if (!acceptsCommands(engine, connection) || !engine.facts.mayWrite(connection)) return 0;
  const { reader, flow } = connection;
  // Replies cannot be counted in this mode.
  if (reader.predict().mode === 'passthrough') return maxBatch.commands;
  return Math.min(
    maxBatch.commands,
    flow.capacity(reader.inFlightBytes, engine.session.isStrict, engine.facts.isPromotionExpected()),
  );
}

function takeBatch(
  engine: Engine,
  connection: Connection,
  capacity: number,
  accepts: ((request: Request) => boolean) | undefined,
): Request[] {
  const requests: Request[] = [];
  for (let bytes = 0; requests.length < capacity && bytes < maxBatch.bytes;) {
    const request = engine.requests.peek();
    if (!request || accepts?.(request) === false) break;
    if (connection.traffic === 'held' && !passesWriteHold(request)) break;
    if (awaitsSubscribers(engine, request)) {
      engine.requests.backdateBlocking();
      break;
    }
    const isAlone = isSentAlone(request);
    if (isAlone && (requests.length > 0 || !isIdle(connection))) break;
    engine.requests.shift();
    requests.push(request);
    bytes += request.size;
    if (isAlone || request.command.kind === 'quit') break;
  }
  const isConfirming = wantsConfirmation(engine, connection);
  if (isConfirming || repeatsWaits(engine, connection)) {
    const count = confirmableCount(connection, requests, isConfirming && !isDrained(connection));
    engine.requests.requeue(requests.splice(count));
  }
  return requests;
}

/** Returns whether there was anything to send. */
function sendBatch(engine: Engine, connection: Connection, requests: readonly Request[]): boolean {
  if (requests.length === 0) return false;
  connection.silentSince = undefined;
  sendCommands(engine, connection, requests);
  if (engine.reads && connection.dial.role === 'master') orderReadsAfter(engine, engine.reads, requests);
  return true;
}

function orderReadsAfter(engine: Engine, reads: Reads, requests: readonly Request[]): void {
  if (!requests.every(isIndependent)) reads.barrier = engine.sent;
  const after = requests.length - 1 - requests.findLastIndex(({ command }) => command.effect === 'write');
  if (after === requests.length) return;
  reads.writes ??= { end: 0, done: reads.recentWrites.write() };
  reads.writes.end = engine.sent - after;
}

/** Forwards the beginning of a command that is too large before `AUTH`, so that the server refuses it at once. */
function enforceLimitBeforeAuth(engine: Engine): void {
  if (engine.state.kind !== 'ready' || engine.requests.bytes === 0) return;
  const { requiresAuth, reader } = engine.state.connection;
  if (!requiresAuth || reader.predict().settings.auth) return;
  engine.requests.forwardIfLarger(maxUnauthenticatedBytes);
  if (engine.requests.peek()) sendQueued(engine);
}
