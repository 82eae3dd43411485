import { ReplyError } from '@switchmaster/core/internal/cli';
import { hasFlag } from '../../snapshot/snapshot.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { toRow } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';

/** Sends `SENTINEL FAILOVER`. The sentinel starts the failover immediately, without an election. */
export async function requestFailover(
  leader: ReconnectingConnection,
  { plan, progress }: SwitchoverContext,
): Promise<string> {
  progress.leaders.push(leader);
  try {
    await leader.request('SENTINEL', 'FAILOVER', plan.name);
    return `sentinel ${leader.label} started a failover`;
  } catch (error) {
    // The sentinel rejected the command. If it is running a failover, someone else started it, so a rollback must not
    // abort it.
    if (error instanceof ReplyError) progress.leaders.pop();
    throw error;
  }
}

export async function leadsFailover(sentinel: ReconnectingConnection, name: string): Promise<boolean> {
  return hasFlag(toRow(await sentinel.request('SENTINEL', 'MASTER', name)), 'failover_in_progress');
}
