import { ReplyError, type Servers } from '@switchmaster/core';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
import type { Plan } from './plan.ts';

/** Commands that a switchover needs, and that a node does not know: `rename-command` has hidden them. */
export async function findRenamed(
  servers: Servers,
  { master, candidate, preferences }: Plan,
): Promise<string[]> {
  const needs = [
    { address: master, commands: ['CLIENT', 'REPLICAOF', 'MULTI', 'EXEC'] },
    { address: candidate, commands: ['REPLICAOF'] },
    ...preferences.map(({ address }) => ({ address, commands: ['CONFIG'] })),
  ];
  const found = await Promise.all(
    needs.map(async ({ address, commands }) => {
      using connection = new ReconnectingConnection(servers, 'node', address);
      const unknown = await unknownAt(connection, commands);
      return unknown.map(
        (command) => `${connection.label} does not know ${command}: "rename-command" hides it`,
      );
    }),
  );
  return found.flat();
}

async function unknownAt(
  connection: ReconnectingConnection,
  commands: readonly string[],
): Promise<readonly string[]> {
  try {
    const known = await connection.request('COMMAND', 'INFO', ...commands);
    return Array.isArray(known) ? commands.filter((_, i) => known[i] === null) : [];
  } catch (error) {
    // Without the right to ask, a missing command shows later, and the switchover is undone.
    if (error instanceof ReplyError) return [];
    throw error;
  }
}
