import type { NodeAddress } from '@switchmaster/core';
import { ReplyError, type Reply } from '@switchmaster/core/internal/cli';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

export const killClients: readonly string[][] = ['normal', 'pubsub'].map((type) => [
  'CLIENT',
  'KILL',
  'TYPE',
  type,
]);

/**
 * Turns a master into a replica and disconnects its clients, so paused writes are never acknowledged and clients query
 * the sentinels again. The commands run in one transaction, as they do when Sentinel sends them: a client blocked in
 * `BLPOP` then sees a closed connection instead of `-UNBLOCKED`. Call `rewriteConfig()` to persist the new role.
 *
 * @param queries Run first in the same transaction, whose replies are returned.
 */
export async function demoteAndKillClients(
  connection: ReconnectingConnection,
  { host, port }: NodeAddress,
  ...queries: readonly (readonly string[])[]
): Promise<readonly Reply[]> {
  return await connection.transaction(...queries, ['REPLICAOF', host, port], ...killClients);
}

/** Persists the role and the settings. It is not an error if the node has no config file or the ACL forbids it. */
export async function rewriteConfig(connection: ReconnectingConnection): Promise<void> {
  await connection.request('CONFIG', 'REWRITE').catch((error: unknown) => {
    if (!(error instanceof ReplyError)) throw error;
  });
}
