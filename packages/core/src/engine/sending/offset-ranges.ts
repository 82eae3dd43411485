import type { CommandKind } from '../../commands/table.ts';
import type { Request } from '../protocol/request.ts';
import { largeBatch, type FlowControl } from './flow-control.ts';

/*
 * Queries for the replication offset divide a batch into ranges. After a move, only the writes of the range in which the
 * promotion fell are in doubt. Each query costs about as much as a short script.
 */

export interface OffsetRanges {
  /** A range ends after this many commands, and after each command of these kinds. */
  readonly commands: number;
  readonly kinds: readonly CommandKind[];
}

const inFailover: OffsetRanges = { commands: 16, kinds: ['script', 'exec'] };
const perScript: OffsetRanges = { commands: largeBatch, kinds: ['script'] };
const usual: OffsetRanges = { commands: largeBatch, kinds: [] };

/** Behind this many commands, a script may run only after a promotion of which nothing is known yet. */
export const longPipeline = 1000;

/** How to divide a batch that has a write. `undefined` if it needs no offsets. */
export function offsetRanges(
  flow: FlowControl,
  requests: readonly Request[],
  isPromotionExpected: boolean,
  now: number,
): OffsetRanges | undefined {
  if (isPromotionExpected) return inFailover;
  const isLong = flow.inFlight + requests.length >= longPipeline;
  if (isLong && requests.some(({ command }) => command.kind === 'script')) return perScript;
  return flow.needsOffsets(requests.length, now) ? usual : undefined;
}

/** `length` counts the commands of the current range, including `request`. */
export function endsRange({ commands, kinds }: OffsetRanges, { command }: Request, length: number): boolean {
  return length >= commands || kinds.includes(command.kind);
}
