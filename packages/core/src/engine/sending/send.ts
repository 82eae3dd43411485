import { confirmableCount, wantsConfirmation } from '../confirming.ts';
import { isDrained, isIdle, type Connection } from '../connection.ts';
import type { Request } from '../protocol/request.ts';
import { isSentAlone } from '../recovery/resend-limits.ts';
import { replicaConnection, type Engine, type Reads } from '../state.ts';
import { sendCommands } from './commands.ts';
import { goesToReplica, isIndependent, passesWriteHold } from './routing.ts';

/** The offsets around a batch cannot tell which of its commands a new master has, so batches are kept small. */
const maxBatch = { commands: 1000, bytes: 1024 * 1024 } as const;

/** Before `AUTH`, servers accept at most 10 arguments of 16 KiB. */
const maxUnauthenticatedBytes = 11 * 16_384;

/** Sends one batch of the queued commands, to the master or the replica. */
export function sendQueued(e: Engine): void {
  const first = e.requests.peek();
  if (!first) return enforceLimitBeforeAuth(e);
  const hasSent = e.reads && goesToReplica(e, first) ? sendToReplica(e, e.reads) : sendToMaster(e);
  if (hasSent && e.requests.bytes > 0) e.effects.push({ type: 'continue' });
}

/** Sends all requests regardless of flow control, before the connection is half-closed. */
export function sendAll(e: Engine, connection: Connection): void {
  while (acceptsCommands(e, connection) && sendBatch(e, connection, maxBatch.commands, undefined));
}

function sendToMaster(e: Engine): boolean {
  if (e.state.kind !== 'ready') return false;
  const { connection } = e.state;
  // Later commands would block behind the WAIT anyway, so they stay queued and share the next one.
  if (connection.lastDurable?.confirmation.status === 'pending' && !isIdle(connection)) return false;
  if (connection.confirming.wait === 'pending') return false;
  const replica = replicaConnection(e);
  if (!replica || isDrained(replica)) return sendBatch(e, connection, capacityOf(e, connection), undefined);
  return acceptsCommands(e, replica) && sendBatch(e, connection, capacityOf(e, connection), isIndependent);
}

function sendToReplica(e: Engine, { state, barrier }: Reads): boolean {
  if (state.kind !== 'ready' || state.settings !== e.session.settings || e.answered < barrier) return false;
  return sendBatch(e, state.connection, capacityOf(e, state.connection), (request) =>
    goesToReplica(e, request),
  );
}

function acceptsCommands(e: Engine, { dial, status, traffic, isAbandoned, reader }: Connection): boolean {
  const isFlowing =
    traffic === 'flowing' || (traffic === 'held' && dial.role === 'master' && e.facts.allowsReads());
  return status === 'open' && isFlowing && !isAbandoned && reader.predict().mode !== 'quit';
}

function capacityOf(e: Engine, connection: Connection): number {
  if (!acceptsCommands(e, connection) || !e.facts.mayWrite(connection)) return 0;
  const { reader, flow } = connection;
  // Replies cannot be counted in this mode.
  if (reader.predict().mode === 'passthrough') return maxBatch.commands;
  return Math.min(
    maxBatch.commands,
    flow.capacity(reader.inFlightBytes, e.session.isStrict, e.facts.isPromotionExpected()),
  );
}

function sendBatch(
  e: Engine,
  connection: Connection,
  capacity: number,
  accepts: ((request: Request) => boolean) | undefined,
): boolean {
  const requests: Request[] = [];
  for (let bytes = 0; requests.length < capacity && bytes < maxBatch.bytes;) {
    const request = e.requests.peek();
    if (!request || accepts?.(request) === false) break;
    if (connection.traffic === 'held' && !passesWriteHold(request)) break;
    const isAlone = isSentAlone(request);
    if (isAlone && (requests.length > 0 || !isIdle(connection))) break;
    e.requests.shift();
    requests.push(request);
    bytes += request.size;
    if (isAlone || request.command.kind === 'quit') break;
  }
  if (wantsConfirmation(e, connection))
    e.requests.requeue(requests.splice(confirmableCount(connection, requests)));
  if (requests.length === 0) return false;
  sendCommands(e, connection, requests);
  if (e.reads && connection.dial.role === 'master') orderReadsAfter(e, e.reads, requests);
  return true;
}

function orderReadsAfter(e: Engine, reads: Reads, requests: readonly Request[]): void {
  if (!requests.every(isIndependent)) reads.barrier = e.sent;
  const after = requests.length - 1 - requests.findLastIndex(({ command }) => command.effect === 'write');
  if (after === requests.length) return;
  reads.writes ??= { end: 0, done: reads.recentWrites.write() };
  reads.writes.end = e.sent - after;
}

/** Forwards the beginning of a command that is too large before `AUTH`, so that the server refuses it at once. */
function enforceLimitBeforeAuth(e: Engine): void {
  if (e.state.kind !== 'ready' || e.requests.bytes === 0) return;
  const { requiresAuth, reader } = e.state.connection;
  if (!requiresAuth || reader.predict().settings.auth) return;
  e.requests.forwardIfLarger(maxUnauthenticatedBytes);
  if (e.requests.peek()) sendQueued(e);
}
