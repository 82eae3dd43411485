import { ReplyError } from '@switchmaster/core/internal/cli';
import type { SwitchoverContext } from './context.ts';
import { leadsFailover } from './leader.ts';
import { demotionDeadline } from './pause.ts';
import { pollUntil } from '../../servers/poll.ts';
import { queryRole } from '../../servers/role.ts';

/**
 * Waits while neither a sentinel nor the candidate replies, at most until the write pause has expired. Returns whether
 * that is still so. This host is then probably cut off, and the failover has completed without it. A rollback that began
 * just as the network returned would discard writes.
 */
export async function staysCutOff(context: SwitchoverContext): Promise<boolean> {
  const { sentinels, candidate, plan } = context;
  const check = (): Promise<true> =>
    Promise.any(sentinels.map((sentinel) => anyReply(leadsFailover(sentinel, plan.name)))).catch(() =>
      anyReply(queryRole(candidate)),
    );
  return await pollUntil(check, {
    deadline: demotionDeadline(context),
    intervalMs: 100,
    what: 'a reply',
  }).then(
    () => false,
    () => true,
  );
}

async function anyReply(query: Promise<unknown>): Promise<true> {
  try {
    await query;
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
  }
  return true;
}
