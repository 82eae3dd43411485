/** The x position of a vertical line, and the row and width of its label. */
export interface Mark {
  readonly x: number;
  readonly row: number;
  readonly width: number;
}

/** Places each label to the right or left of its line, or omits it if it would come within `spacing` of another in its row. */
export function placeLabels(
  marks: readonly Mark[],
  right: number,
  spacing: number,
): ('left' | 'right' | undefined)[] {
  /** Where the next label may begin, by row. */
  const starts = new Map<number, number>();
  return marks.map(({ x, row, width }, i) => {
    const next = marks.slice(i + 1).find((mark) => mark.row === row);
    const end = next ? next.x - spacing : right;
    const start = starts.get(row) ?? 0;
    const side = x + width <= end ? 'right' : x - width >= start ? 'left' : undefined;
    starts.set(row, (side === 'right' ? x + width : x) + spacing);
    return side;
  });
}
