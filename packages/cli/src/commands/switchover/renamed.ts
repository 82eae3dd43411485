import { ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import type { Plan } from './plan.ts';

/** Finds commands that a switchover needs but that `rename-command` has removed from a node. */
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
      return unknown.map((command) => describeRenamed(connection.label, command));
    }),
  );
  return found.flat();
}

export function describeRenamed(node: string, command: string): string {
  return `${node} does not accept ${command}: it is renamed or disabled by rename-command`;
}

async function unknownAt(
  connection: ReconnectingConnection,
  commands: readonly string[],
): Promise<readonly string[]> {
  try {
    const known = await connection.request('COMMAND', 'INFO', ...commands);
    return Array.isArray(known) ? commands.filter((_, i) => known[i] === null) : [];
  } catch (error) {
    // If `COMMAND` is not allowed, `findMissingPermissions()` or a later step finds a missing command.
    if (error instanceof ReplyError) return [];
    throw error;
  }
}
