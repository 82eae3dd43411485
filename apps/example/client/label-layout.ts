/** The x position of a vertical line, and the row and width of its label. */
export interface Mark {
  readonly x: number;
  readonly row: number;
  readonly width: number;
}

/** Places each label to the right or left of its line, or omits it if it would overlap another in its row. */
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
