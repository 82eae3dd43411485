import type { CommandKind } from '../../commands/table.ts';
import type { Connection } from '../connection.ts';
import type { Batch } from '../exchange.ts';
import type { Request } from '../protocol/request.ts';
import { checkLateRead } from '../receiving/check-reply.ts';
import type { Engine } from '../state.ts';

/*
 * Queries for the replication offset divide a batch into ranges. After a move, only the writes of the range in which the
 * promotion fell are in doubt. Each query costs about as much as a short script.
 */

export interface OffsetRanges {
  /** A range ends after this many commands, and after each command of these kinds. */
  readonly commands: number;
  readonly kinds: readonly CommandKind[];
}

/** With this many commands, the cost of a query is negligible. */
const largeBatch = 200;

const inFailover: OffsetRanges = { commands: 16, kinds: ['script', 'exec'] };
const perScript: OffsetRanges = { commands: largeBatch, kinds: ['script'] };
const usual: OffsetRanges = { commands: largeBatch, kinds: [] };

/** Behind this many commands, a script may run only after a promotion of which nothing is known yet. */
const longPipeline = 1000;

/** For this long after a stall, another one is expected, which may keep replies unread until after a promotion. */
const stallMemoryMs = 10_000;

export function hasStalledRecently({ now, facts }: Engine, { flow }: Connection): boolean {
  return now - Math.max(flow.stalledAt, facts.lastStallAt(now)) < stallMemoryMs;
}

/** To be called for each batch of the client, before {@link planOffsets}. */
export function recordLateRead(connection: Connection, batch: Batch, requests: readonly Request[]): void {
  if (batch.isLate && requests.some(({ command }) => command.readsData)) connection.lateReadAt = batch.sentAt;
}

/** Decides how to divide a batch that has a write. Returns `undefined` if it gets no offsets. */
export function planOffsets(
  engine: Engine,
  connection: Connection,
  requests: readonly Request[],
): OffsetRanges | undefined {
  if (engine.facts.isPromotionExpected() || engine.now < engine.facts.confirmUntil()) return inFailover;
  const isLong = connection.flow.inFlight + requests.length >= longPipeline;
  if (isLong && requests.some(({ command }) => command.kind === 'script')) return perScript;
  // A write in doubt would leave an unchecked read in front of it in doubt too.
  const followsLateRead = !checkLateRead(engine, connection, connection.lateReadAt);
  return requests.length >= largeBatch || followsLateRead || hasStalledRecently(engine, connection)
    ? usual
    : undefined;
}

/** `length` counts the commands of the current range, including `request`. */
export function endsRange({ commands, kinds }: OffsetRanges, { command }: Request, length: number): boolean {
  return length >= commands || kinds.includes(command.kind);
}
