import type { Window } from '../scenario/gap.ts';

/** What happened to an acknowledged write. `stale`: a replaced master accepted it, so it will be lost. */
export type WriteOutcome = 'persisted' | 'stale' | 'lost';

/** One column of a strip chart: its worst write outcome, `noReply` if it has none, or `future`. */
export type Cell = WriteOutcome | 'noReply' | 'future';

/** An acknowledged write. */
export interface Mark {
  readonly at: number;
  readonly outcome: WriteOutcome;
}

const severity: Readonly<Record<Cell, number>> = { future: 0, noReply: 0, persisted: 1, stale: 2, lost: 3 };

/**
 * Buckets a client's writes into `width` cells. One lost write marks its whole cell as lost.
 *
 * @param now Empty cells that end after this time are `future`. Default: the run is over.
 */
export function strip(marks: readonly Mark[], window: Window, width: number, now: number = Infinity): Cell[] {
  const endOf = (column: number): number => window.from + ((column + 1) / width) * (window.to - window.from);
  const cells = Array.from({ length: width }, (_, column): Cell =>
    endOf(column) <= now ? 'noReply' : 'future',
  );
  for (const { at, outcome } of marks) {
    const column = columnOf(at, window, width);
    const cell = cells[column];
    if (cell !== undefined && severity[outcome] > severity[cell]) cells[column] = outcome;
  }
  return cells;
}

/** The column for a timestamp. Out of range if the timestamp is outside the window. */
export function columnOf(at: number, { from, to }: Window, width: number): number {
  return Math.floor(((at - from) / (to - from)) * width);
}
