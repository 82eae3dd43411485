import type { Chunk } from './socket.ts';

interface Name {
  readonly small: string;
  readonly isSpecial: boolean;
}

const special = /^(?:[hsz]?scan|(?:un)?watch|b[lrz].+|xread.*)$/;

/** Each name is read once, since a short command would feel it. */
const known = new Map<Chunk, Name>();
const mostNames = 1000;

/** The name of a command, in small letters. */
export function nameOf(args: readonly Chunk[]): string {
  return read(args[0]).small;
}

/** Whether a command scans, watches or blocks. Almost none does. */
export function isSpecial(args: readonly Chunk[]): boolean {
  return read(args[0]).isSpecial;
}

function read(given: Chunk = ''): Name {
  return known.get(given) ?? learn(given);
}

function learn(given: Chunk): Name {
  const small = String(given).toLowerCase();
  const name = { small, isSpecial: special.test(small) };
  if (typeof given === 'string' && known.size < mostNames) known.set(given, name);
  return name;
}
