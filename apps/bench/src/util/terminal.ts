import { styleText } from 'node:util';
import Table from 'cli-table3';

const styles = ['reset', 'bold', 'dim', 'red', 'green', 'yellow', 'magenta'] as const;

/** Color functions. They return the text unchanged if the output has no color support. */
export type Colors = Readonly<Record<(typeof styles)[number], (text: string) => string>>;

export function createColors(isEnabled: boolean): Colors {
  const paint = (style: keyof Colors) => (text: string) =>
    isEnabled ? styleText(style, text, { validateStream: false }) : text;
  return Object.fromEntries(styles.map((style) => [style, paint(style)])) as Colors;
}

/** Detects color support. Respects `NO_COLOR`, `FORCE_COLOR` and `TERM`. */
export function colorsOf(stream: NodeJS.WriteStream, env: NodeJS.ProcessEnv = process.env): Colors {
  const forced = env['FORCE_COLOR'] !== undefined && env['FORCE_COLOR'] !== '0';
  return createColors(stream.isTTY ? stream.hasColors(env as Record<string, string>) : forced);
}

export interface TableLayout {
  readonly headings: readonly string[];
  /** Number of leading left-aligned columns. The rest are numeric and right-aligned. */
  readonly textColumns: number;
  /** Spaces between columns. */
  readonly gap: number;
  readonly colors: Colors;
}

const borders = [
  'top',
  'top-mid',
  'top-left',
  'top-right',
  'bottom',
  'bottom-mid',
  'bottom-left',
  'bottom-right',
];
const noBorders = Object.fromEntries(
  [...borders, 'left', 'left-mid', 'mid', 'mid-mid', 'right', 'right-mid'].map((name) => [name, '']),
);

/** Renders a table without borders. */
export function renderTable(rows: readonly (readonly string[])[], layout: TableLayout): string {
  const { headings, textColumns, gap, colors } = layout;
  const table = new Table({
    head: headings.map((heading) => colors.bold(heading)),
    colAligns: headings.map((_, column) => (column < textColumns ? 'left' : 'right')),
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
    chars: { ...noBorders, middle: ' '.repeat(gap) },
  });
  table.push(...rows.map((row) => [...row]));
  return table.toString().replaceAll(/ +$/gm, '');
}
