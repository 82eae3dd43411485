import { commandInfo, type CommandInfo } from '../../commands/table.ts';

/** Recently used commands, by a hash of their name. Decoding the name would be most of the cost of parsing. */
const recent = new Map<number, { readonly name: string; readonly command: CommandInfo }>();

/** Looks up the command whose name is the `length` bytes at offset `from`. */
export function commandNamed(source: Buffer, from: number, length: number): CommandInfo {
  let hash = 0;
  for (let at = 0; at < length; at++) hash = (hash * 31 + (source[from + at] ?? 0)) & 0x3ff;
  const known = recent.get(hash);
  if (known?.name.length === length && isAt(source, from, known.name)) return known.command;
  const name = source.toString('latin1', from, from + length);
  const command = commandInfo(name);
  if (command.isKnown) recent.set(hash, { name, command });
  return command;
}

function isAt(source: Buffer, from: number, name: string): boolean {
  for (let at = 0; at < name.length; at++) if (name.charCodeAt(at) !== source[from + at]) return false;
  return true;
}
