import type { History } from '../topology/replication.ts';
import { hasEnded, isDrained, type Connection } from './connection.ts';
import { waitUntil } from './effects.ts';
import type { Exchange } from './exchange.ts';
import type { Request } from './protocol/request.ts';
import { acceptsInternal, addInternal, addProbe, beginBatch, isDenied, writeBatch } from './sending/batch.ts';
import { canPrecedeWait } from './sending/waits.ts';
import { servingConnection, type Engine } from './state.ts';

/*
 * The reply check assumes that replication keeps up. From the first event of a failover, that is verified: the reply to
 * a write is held back until `WAIT` reports it on every replica that could be promoted. Nothing is sent behind that
 * `WAIT`, so at the move every command has its reply, and offsets show which of the unconfirmed writes are replicated.
 */

/** If the failover is aborted, a slow replica blocks the connection for at most this long. */
const waitTimeoutMs = 250;

/** Without the offsets, each write that is unconfirmed at the move would be in doubt. */
export function wantsConfirmation(e: Engine, { dial, status, notes }: Connection): boolean {
  const isExpected = e.now < e.facts.confirmUntil() && dial.role === 'master' && status === 'open';
  return isExpected && !notes.has('denied wait') && !notes.has('denied info');
}

/** The reply check alone decides while `WAIT` cannot follow what was sent before the first event, such as `BLPOP`. */
export function updateConfirming(e: Engine): void {
  const connection = servingConnection(e);
  if (!connection || hasEnded(connection)) return;
  const { confirming, reader } = connection;
  const isWanted = wantsConfirmation(e, connection);
  if (!isWanted && confirming.wait === 'failed') confirming.wait = 'none';
  confirming.isActive =
    isWanted && reader.blockingInFlight === 0 && acceptsInternal({ session: reader.predict() });
}

export function isUnconfirmed({ confirming }: Connection, { sequence, reply }: Exchange): boolean {
  return confirming.isActive && sequence >= confirming.through && !reply?.isStreaming;
}

/** Whether every promotable replica has this write, and therefore all earlier ones. `WAIT` ignores a write that changed nothing. */
export function isOnAllReplicas({ confirming }: Connection, { sequence, offsets }: Exchange): boolean {
  const hasChanged = (offsets?.after?.offset ?? 0) > (offsets?.before?.offset ?? Infinity);
  return hasChanged && sequence < confirming.through;
}

/** Sends `WAIT` for all commands so far, unless one is pending. */
export function requestConfirmation(e: Engine, connection: Connection): void {
  const { confirming, notes } = connection;
  if (connection !== servingConnection(e) || hasEnded(connection)) return;
  waitUntil(e, e.facts.confirmUntil());
  if (confirming.wait !== 'none') return;
  confirming.wait = 'pending';
  const through = e.sent;
  const replicas = Math.max(1, e.facts.topology().promotableReplicas ?? 1);
  const draft = beginBatch(e, connection);
  addProbe(draft, (offset) => recordOffset(connection, offset));
  addInternal(draft, ['WAIT', `${replicas}`, `${waitTimeoutMs}`], (text) => {
    const isError = text.startsWith('-');
    confirming.wait = isError && !isDenied(text) ? 'failed' : 'none';
    if (isDenied(text)) notes.add('denied wait');
    if (!isError && Number(text.slice(1)) >= replicas) confirming.through = through;
    // More commands may follow.
    if (connection.traffic !== 'moved') connection.finalOffset = undefined;
  });
  writeBatch(draft, 0);
}

/** Commands from before the first event keep the first offset that follows them, because `WAIT` itself advances it. */
function recordOffset(connection: Connection, offset: History | undefined): void {
  connection.finalOffset = offset;
  for (const { exchange } of connection.reader.messages.toArray())
    if (exchange) exchange.offsets ??= { before: undefined, after: offset };
}

/** Whether only the engine's `WAIT` has no reply. It does not return once a replica has been promoted. */
export function isOnlyWaiting({ confirming, reader }: Connection): boolean {
  return confirming.wait === 'pending' && reader.inFlight.length === 1;
}

/** How many of the requests can be sent, so that no blocking command or open transaction keeps `WAIT` from a write. */
export function confirmableCount(connection: Connection, requests: readonly Request[]): number {
  let hasWrites = !isDrained(connection);
  let isInTransaction = connection.reader.predict().transaction !== undefined;
  let count = 0;
  for (const [at, request] of requests.entries()) {
    const { kind, effect, isBlocking } = request.command;
    if (hasWrites && (isBlocking || !canPrecedeWait(request))) break;
    if (kind === 'multi' || kind === 'exec' || kind === 'discard') isInTransaction = kind === 'multi';
    hasWrites ||= effect === 'write' && !isInTransaction;
    if (!hasWrites || !isInTransaction) count = at + 1;
  }
  return count;
}
