import type { ReplicationPosition } from '../../topology/replies/replication.ts';
import { isBlocked, type Connection } from '../connection.ts';
import type { Engine } from '../state.ts';
import { beginBatch, writeBatch, type Draft } from './batch.ts';
import { addOffsetQuery } from './offset-queries.ts';
import { hasStalledRecently } from './offset-ranges.ts';

/*
 * A healthy process sends its writes without offsets. If such a write is still unacknowledged when a failover or a stall
 * becomes known, any later offset that the new master has reached proves it to be replicated. Other clients, hello
 * messages and `WAIT` keep advancing the offset, so it is queried at once, and each write keeps the first that follows it.
 */

/** Queries the offset as soon as a write needs one. */
export function coverPendingWrites(engine: Engine, connection: Connection): void {
  if (connection.offsetQueries.lastUncoveredWrite < engine.answered) return;
  const isFailover =
    connection.traffic === 'moved' ||
    engine.now < engine.facts.confirmUntil() ||
    engine.facts.awaitsPromotion();
  if (isFailover || hasStalledRecently(engine, connection)) sendLateOffsetQuery(engine, connection);
}

/** A blocked command gets its offset when it returns. Most stay blocked through the failover, and need none. */
export function sendLateOffsetQuery(engine: Engine, connection: Connection): void {
  if (connection.status !== 'open' || isBlocked(connection)) return;
  const draft = beginBatch(engine, connection);
  addLateOffsetQuery(draft);
  writeBatch(draft, 0);
}

/** Adds nothing if every pending write has an offset, or is about to get one. */
export function addLateOffsetQuery(draft: Draft): void {
  const { engine, connection } = draft;
  const { lastUncoveredWrite, hasFailed } = connection.offsetQueries;
  if (lastUncoveredWrite >= engine.answered || hasFailed)
    addOffsetQuery(draft, (position) => recordOffset(connection, position));
}

function recordOffset({ reader }: Connection, position: ReplicationPosition | undefined): void {
  for (const { exchange } of reader.messages.toArray()) {
    if (!exchange) continue;
    exchange.offsets ??= { before: undefined, after: undefined };
    exchange.offsets.after ??= position;
  }
}
