import type { Reply } from '@switchmaster/core';

/** What sentinels run on a node in a failover. */
const needed = ['SLAVEOF', 'CONFIG', 'CLIENT', 'MULTI', 'EXEC', 'PUBLISH', 'SUBSCRIBE'] as const;

export const questionOfNames: readonly [string, ...string[]] = ['COMMAND', 'INFO', ...needed];

/** The needed commands that `rename-command` has hidden. */
export function renamedOf(reply: Reply): string[] {
  return Array.isArray(reply) && reply.length === needed.length
    ? needed.filter((_, i) => reply[i] === null)
    : [];
}
