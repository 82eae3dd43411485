import type { Chunk } from './socket.ts';

export interface Name {
  readonly small: string;
  readonly isSpecial: boolean;
  /** Whether the command is a write that may be answered a minute later. */
  readonly isSlowWrite: boolean;
}

const slowWrite = /^(?:b[lrz]|xreadgroup)/;
const special = /^(?:[hsz]?scan|(?:un)?watch|b[lrz].+|xread.*)$/;

/** Each name is read once, since a short command would feel it. */
const known = new Map<Chunk, Name>();
const mostNames = 1000;

/** The name of a command, in small letters. */
export function nameOf(args: readonly Chunk[]): string {
  return readName(args[0]).small;
}

/** Whether a command scans, watches or blocks. Almost none does. */
export function isSpecial(args: readonly Chunk[]): boolean {
  return readName(args[0]).isSpecial;
}

export function readName(given: Chunk = ''): Name {
  return known.get(given) ?? learn(given);
}

function learn(given: Chunk): Name {
  const small = String(given).toLowerCase();
  const name = { small, isSpecial: special.test(small), isSlowWrite: slowWrite.test(small) };
  if (typeof given === 'string' && known.size < mostNames) known.set(given, name);
  return name;
}
