import { demotionDeadline } from './pause.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';
import { type NodeAddress, ReplyError } from '@switchmaster/core';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';

/**
 * Makes a master follow another one, and cuts off all that are connected to it: writes that wait there are never
 * answered, and clients ask the sentinels anew. All in one transaction, as sentinels do it, so that a client that
 * waits in `BLPOP` sees a lost connection and no `-UNBLOCKED`.
 */
export async function demoteAndKillClients(
  connection: ReconnectingConnection,
  { host, port }: NodeAddress,
): Promise<void> {
  await connection.transaction(
    ['REPLICAOF', host, port],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['CLIENT', 'KILL', 'TYPE', 'pubsub'],
  );
  await rewriteConfig(connection);
}

/** Saves the role, as sentinels do. That fails without a configuration file, or without the right. */
export async function rewriteConfig(connection: ReconnectingConnection): Promise<void> {
  await connection.request('CONFIG', 'REWRITE').catch((error: unknown) => {
    if (!(error instanceof ReplyError)) throw error;
  });
}

/** The old master follows the new one. */
export async function demote(context: SwitchoverContext): Promise<string> {
  const { master, candidate, progress } = context;
  try {
    await demoteAndKillClients(master, candidate.address);
  } catch (error) {
    await awaitDemotionBySentinels(context, error as Error);
  }
  progress.demotedAt = performance.now();
  return `${master.label} follows ${candidate.label}`;
}

/** The sentinels demote it, too, when the pause is over. */
async function awaitDemotionBySentinels(context: SwitchoverContext, { message }: Error): Promise<void> {
  const isDemoted = async (): Promise<true | undefined> => {
    return (await queryRole(context.master)).kind === 'replica' ? true : undefined;
  };
  const what = `the demotion of ${context.master.label} (${message})`;
  await pollUntil(isDemoted, { deadline: demotionDeadline(context), intervalMs: 50, what });
}
