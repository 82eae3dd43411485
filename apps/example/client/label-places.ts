/** Where a line stands, the row of its label, and the label's width. */
export interface Mark {
  readonly x: number;
  readonly row: number;
  readonly width: number;
}

/**
 * Puts each label to the right or the left of its line. A label is left out where it would cover another
 * one of its row.
 */
export function placeLabels(marks: readonly Mark[], right: number): ('left' | 'right' | undefined)[] {
  /** Where the previous label ends, by row. */
  const ends = new Map<number, number>();
  return marks.map(({ x, row, width }, i) => {
    const next = marks.slice(i + 1).find((mark) => mark.row === row)?.x ?? right;
    const previous = ends.get(row) ?? 0;
    const side = x + width <= next ? 'right' : x - width >= previous ? 'left' : undefined;
    ends.set(row, side === 'right' ? x + width : x);
    return side;
  });
}
