// Splits a file in the syntax of `redis.conf` into directives.

import { glob } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { validate } from '@switchmaster/core/internal';
import { splitInline } from '@switchmaster/core/internal/cli';
import { UsageError } from '../terminal/errors.ts';
import { readText } from './text-file.ts';

export interface Line {
  readonly text: string;
  readonly file: string;
  readonly number: number;
}

/** The arguments of one line. The first is the directive, in lowercase. */
export type Directive = readonly string[];

/**
 * The lines of a file, with those of the files that it includes.
 *
 * @param parents The files that include this one, directly or not.
 */
export async function linesOf(
  content: string,
  file: string,
  parents: readonly string[] = [],
): Promise<Line[]> {
  const parts: Line[][] = [];
  for (const [index, text] of content.split(/\r\n?|\n/).entries()) {
    const [directive, path] = splitArgs(text) ?? [];
    const line = { text, file, number: index + 1 };
    const isInclude = directive === 'include' && path !== undefined;
    parts.push(isInclude ? await includedLines(path, line, [...parents, resolve(file)]) : [line]);
  }
  return parts.flat();
}

async function includedLines(path: string, line: Line, parents: readonly string[]): Promise<Line[]> {
  expectVisible(line);
  const parts: Line[][] = [];
  for (const file of await filesMatching(path, dirname(line.file))) {
    if (parents.includes(file))
      throw new UsageError(`${line.file}: line ${line.number} includes ${file} in itself`);
    parts.push(await linesOf(await readText(file, `${line.file}: \`include\``), file, parents));
  }
  return parts.flat();
}

/** As in Redis 7, the files of a pattern are read in alphabetical order, and it may match none. */
async function filesMatching(path: string, folder: string): Promise<string[]> {
  if (!/[*?[]/.test(path)) return [resolve(folder, path)];
  const entries = await Array.fromAsync(glob(path, { cwd: resolve(folder), withFileTypes: true }));
  return entries
    .filter((entry) => !entry.isDirectory())
    .map(({ parentPath, name }) => resolve(folder, parentPath, name))
    .toSorted();
}

/** @throws UsageError for a line that would be misread. */
export function parseLine(line: Line): Directive {
  const args = splitArgs(line.text);
  if (args === undefined) throw new UsageError(`${line.file}: unbalanced quotes in line ${line.number}`);
  if (args.length > 0) expectVisible(line);
  expectPort(args, line);
  return args;
}

/** Splits a line as Redis does. Returns `undefined` for unbalanced quotes. */
export function splitArgs(line: string): Directive | undefined {
  if (/^\s*(#|$)/.test(line)) return [];
  // Escapes stand for bytes: `ü` is `\xc3\xbc`.
  const bytes = splitInline(Buffer.from(line).toString('latin1'));
  const args = bytes?.map((arg) => Buffer.from(arg, 'latin1').toString());
  return args?.map((arg, i) => (i === 0 ? arg.toLowerCase() : arg));
}

/** Text from a web page has spaces that do not separate arguments. Within quotes, they may belong to a password. */
function expectVisible({ text, file, number }: Line): void {
  const unquoted = text.replaceAll(/"(\\.|[^"\\])*"|'(\\'|[^'])*'/g, '');
  const [character] = /[[\p{Z}\p{Cf}]--[ ]]/v.exec(unquoted) ?? [];
  if (character === undefined) return;
  const code = character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
  const name = character === '\u00A0' ? 'a no-break space' : 'an invisible character';
  throw new UsageError(
    `${file}: line ${number} has ${name} (U+${code}). Retype the line, or quote the value if the character belongs to it`,
  );
}

/** Where the ports that are dialed stand in their lines. */
const portPositions: ReadonlyMap<string, number> = new Map([
  ['port', 1],
  ['tls-port', 1],
  ['sentinel announce-port', 2],
  ['sentinel known-sentinel', 4],
]);

function expectPort(args: Directive, { file, number }: Line): void {
  const [first = '', second = ''] = args;
  const position = portPositions.get(first === 'sentinel' ? `${first} ${second.toLowerCase()}` : first);
  const port = position === undefined ? undefined : (args[position] ?? '');
  if (port === undefined || /^\d+$/.test(port)) return;
  const hint = /[$%{]/.test(port)
    ? '. Variables are not expanded, so pass the file that the sentinel runs with'
    : '';
  throw new UsageError(`${file}: expected a port in line ${number}, got ${validate.show(port)}${hint}`);
}
