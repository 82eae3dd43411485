import { createColors } from 'picocolors';
import type { Context, Stream } from './context.ts';
import { printable, printableJson } from './quote.ts';

/** Columns of help texts, wherever they are shown: the manual has them too. */
export const helpWidth: number = 100;

/** The colours of a stream, or functions that leave the text as it is. */
export type Colors = ReturnType<typeof createColors>;

/** A command's output, as text or as JSON. */
export interface Output {
  readonly format: 'text' | 'json';
  /** Of stdout. */
  readonly colors: Colors;
  /** Columns to lay text out for. */
  readonly width: number;
  /** Rows of the terminal, if stdout is one. */
  readonly height: number | undefined;
  /** Whether stdout is a terminal that can be drawn upon. */
  readonly live: boolean;
  /** The result as text, on stdout; silent with `--json`. */
  text(text: string): void;
  /** The result as one line of JSON, on stdout; silent without `--json`. */
  json(value: unknown): void;
  /** Progress, warnings and questions, always on stderr. */
  note(text: string): void;
  /** What is being done, on a terminal only. The next text or note takes its place. */
  progress(text: string): void;
}

export function createOutput(context: Context, options: { readonly json?: boolean | undefined }): Output {
  const { stdout, stderr, env } = context;
  const format = options.json === true ? 'json' : 'text';
  const translated = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? context.translate(value) : value;
  const live = stdout.isTTY === true && env['TERM'] !== 'dumb';
  let isBusy = false;
  const clear = (): void => {
    if (isBusy) stdout.write('\r\u001B[2K');
    isBusy = false;
  };
  return {
    format,
    colors: createColors(hasColors(stdout, env)),
    width: widthOf(stdout),
    height: stdout.isTTY === true ? stdout.rows : undefined,
    live,
    text: (text) => {
      clear();
      if (format === 'text') stdout.write(`${printable(context.translate(text))}\n`);
    },
    json: (value) =>
      void (format === 'json' && stdout.write(`${printableJson(JSON.stringify(value, translated))}\n`)),
    note: (text) => {
      clear();
      stderr.write(`${printable(context.translate(text))}\n`);
    },
    progress: (text) => {
      if (format !== 'text' || !live) return;
      clear();
      stdout.write(printable(text));
      isBusy = true;
    },
  };
}

/** `NO_COLOR` (https://no-color.org), `FORCE_COLOR` and `TERM` have their usual meaning. */
export function hasColors({ isTTY }: Stream, env: Context['env']): boolean {
  if (env['NO_COLOR']) return false;
  const forced = env['FORCE_COLOR'];
  if (forced !== undefined) return forced !== '0';
  return isTTY === true && env['TERM'] !== 'dumb';
}

/** The last column stays free: some terminals break the line there. Long lines are hard to read anywhere. */
export function widthOf({ isTTY, columns }: Stream): number {
  const available = isTTY ? (columns ?? 80) : 100;
  return Math.max(40, Math.min(available, 110) - 1);
}
