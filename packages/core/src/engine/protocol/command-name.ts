import { commandInfo, type CommandInfo } from '../../commands/table.ts';

const slots = 256;
const recent = Array.from<{ readonly name: string; readonly info: CommandInfo } | undefined>({
  length: slots,
});

/** Looks up the command whose name is at `from`. Recent names are compared in place, which is faster than decoding them. */
export function commandAt(source: Buffer, from: number, length: number): CommandInfo {
  let slot = 0;
  for (let at = from; at < from + length; at++) slot = (slot * 31 + (source[at] ?? 0)) % slots;
  const cached = recent[slot];
  if (cached?.name.length === length && isAt(source, from, cached.name)) return cached.info;
  const name = source.toString('latin1', from, from + length);
  const info = commandInfo(name);
  // An unknown command may be added to the table later.
  if (info.isKnown) recent[slot] = { name, info };
  return info;
}

function isAt(source: Buffer, from: number, name: string): boolean {
  for (let at = 0; at < name.length; at++) if (source[from + at] !== name.charCodeAt(at)) return false;
  return true;
}
