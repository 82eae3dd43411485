import wrapAnsi from 'wrap-ansi';

/** Formats items as a list with dashes. */
export function bulletList(items: readonly string[], width: number): string[] {
  return items.flatMap((text) => wrap(text, width - 4).map((line, i) => `  ${i === 0 ? '-' : ' '} ${line}`));
}

/** Wraps text at spaces. A word that is longer than `width` gets its own line. */
export function wrap(text: string, width: number): string[] {
  return wrapAnsi(text, width).split('\n');
}
