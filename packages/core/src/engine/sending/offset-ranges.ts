import type { CommandKind } from '../../commands/table.ts';
import type { Connection } from '../connection.ts';
import type { Request } from '../protocol/request.ts';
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

/** Decides how to divide a batch that has a write, and records that. Returns `undefined` if it gets no offsets. */
export function planOffsets(
  e: Engine,
  { flow }: Connection,
  requests: readonly Request[],
): OffsetRanges | undefined {
  const { facts, now } = e;
  const isLong = flow.inFlight + requests.length >= longPipeline;
  let ranges: OffsetRanges | undefined;
  if (facts.isPromotionExpected() || now < facts.confirmUntil()) ranges = inFailover;
  else if (isLong && requests.some(({ command }) => command.kind === 'script')) ranges = perScript;
  else if (requests.length >= largeBatch || (flow.needsOffsetsAfterStall(now) && facts.takeOffsetQuota(now)))
    ranges = usual;
  if (ranges) flow.queriedOffsets(now);
  return ranges;
}

/** `length` counts the commands of the current range, including `request`. */
export function endsRange({ commands, kinds }: OffsetRanges, { command }: Request, length: number): boolean {
  return length >= commands || kinds.includes(command.kind);
}
