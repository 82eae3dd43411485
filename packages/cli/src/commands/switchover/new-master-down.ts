import { ReplyError } from '@switchmaster/core/internal/cli';
import { toConnectionFailure } from '../../snapshot/connection-failure.ts';
import { isUnresponsive } from '../../snapshot/snapshot.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import type { SwitchoverContext } from './context.ts';
import type { Report } from './report.ts';

/** Whether a switchover that has failed ends with a new master that does not reply. */
export async function isNewMasterDown(
  { servers, candidate }: SwitchoverContext,
  { verdict, steps }: Report,
): Promise<boolean> {
  // A rollback has no new master, and does not verify it.
  if (verdict === 'switched' || !steps.some(({ action }) => action === 'verify')) return false;
  // The switchover's own connection may have been closed by a role change.
  using node = new ReconnectingConnection(servers, 'node', candidate.address);
  try {
    await node.request('PING');
    return false;
  } catch (error) {
    return !(error instanceof ReplyError) && isUnresponsive({ failure: toConnectionFailure(error) });
  }
}
