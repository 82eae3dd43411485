import { learnCommand } from '../../commands/table.ts';
import type { Connection } from '../connection.ts';
import type { Request } from '../protocol/request.ts';
import { acceptsInternal, addInternal, type Draft } from './batch.ts';

/** Bounds the memory for a client that sends ever new command names. */
const maxLookups = 200;

/** Whether the table lacks the command, and this connection has yet to ask its server about it. */
export function needsLookup({ lookedUpCommands }: Connection, { command }: Request): boolean {
  return !command.isKnown && !lookedUpCommands.has(command.name) && lookedUpCommands.size < maxLookups;
}

export function lookUp(draft: Draft, request: Request): void {
  if (!needsLookup(draft.connection, request) || !acceptsInternal(draft)) return;
  const { name } = request.command;
  draft.connection.lookedUpCommands.add(name);
  addInternal(draft, ['COMMAND', 'INFO', name], (text) => learnCommand(name, text));
}
