import type { Socket } from 'node:net';
import { ScanCursors } from '@switchmaster/core';
import { cursorPosition } from '@switchmaster/core/adapter';
import type { Command } from '../command.ts';
import { refuse, type Rule } from './rule.ts';

const known = new WeakMap<object, ScanCursors>();

/** `SCAN` begins again where its cursor comes from another server. */
export function scanRule(command: Command): Rule {
  const position = cursorPosition(command.name) ?? 0;
  const given = String(command.args[position]);
  const resolve = command.resolve.bind(command);
  return (connection) => {
    const cursors = cursorsOf(connection as Socket);
    try {
      command.args[position] = cursors.toServer(given);
    } catch (error) {
      return refuse(command, error as Error);
    }
    command.resolve = (reply) => resolve(withCursor(reply, (next) => cursors.toClient(next, given)));
    return undefined;
  };
}

function cursorsOf(connection: Socket): ScanCursors {
  const cursors = known.get(connection) ?? new ScanCursors(connection);
  known.set(connection, cursors);
  return cursors;
}

/** ioredis gets bytes, and turns them into text if that is asked for. */
function withCursor(reply: unknown, change: (cursor: string) => string): unknown {
  if (!Array.isArray(reply)) return reply;
  const [cursor, ...page] = reply as unknown[];
  const changed = change(String(cursor));
  return [typeof cursor === 'string' ? changed : Buffer.from(changed), ...page];
}
