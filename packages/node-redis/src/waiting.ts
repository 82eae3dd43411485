import type { HeldCommands } from '@switchmaster/core';
import type { Chunk } from './socket.ts';

/**
 * node-redis tells the number of its unsent commands, and not their size. So the size is estimated from `kept`,
 * the commands that were given during the hold.
 */
export function waitingOf(commands: number, kept: readonly (readonly Chunk[])[]): HeldCommands | undefined {
  if (commands === 0) return { commands, bytes: 0 };
  if (kept.length === 0) return undefined;
  const bytes = kept.reduce((sum, command) => sum + sizeOf(command), 0);
  return { commands, bytes: Math.round((bytes * commands) / kept.length) };
}

/** On the wire. */
function sizeOf(command: readonly Chunk[]): number {
  const sizes = command.map((part) => {
    const length = Buffer.byteLength(part);
    return `$${length}\r\n`.length + length + '\r\n'.length;
  });
  return sizes.reduce((sum, size) => sum + size, `*${command.length}\r\n`.length);
}
