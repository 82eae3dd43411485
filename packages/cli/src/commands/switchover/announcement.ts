import { sameAddress } from '@switchmaster/core/internal';
import { toAddress, toStrings } from '../../servers/replies.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from '../../servers/poll.ts';
import { isOverdue, replaceLeader } from './takeover.ts';

/**
 * Waits until every reachable sentinel reports the new master. If that times out, one such sentinel is enough. This
 * step comes before the old master's clients are disconnected, because the sentinels would otherwise send them back to
 * the old master.
 */
export async function awaitAnnouncement(context: SwitchoverContext): Promise<string> {
  const { sentinels, candidate, limits, progress } = context;
  const startedAt = performance.now();
  const deadline = startedAt + limits.announcementMs;
  const what = `the sentinels to report ${candidate.label} as the master`;
  // A leader that was replaced before the promotion does not reply. Waiting for it again would use up the write pause.
  const replaced = new Set(progress.leaders.slice(0, -1));
  const queried = sentinels.filter((sentinel) => !replaced.has(sentinel));
  const queryAll = (): Promise<ReportedMaster[]> =>
    Promise.all(queried.map((sentinel) => queryReportedMaster(sentinel, context)));
  const countWhenAllUpdated = async (): Promise<number | undefined> => {
    const all = await queryAll();
    const unreachable = all.filter((reported) => reported === 'unreachable').length;
    const updated = all.filter((reported) => reported === 'new').length;
    // Only the leader announces the promotion. Without it, the other sentinels never learn of the new master.
    if (updated === 0 && (all[0] === 'unreachable' || isOverdue(startedAt))) await replaceLeader(context);
    return updated > 0 && updated + unreachable === all.length ? updated : undefined;
  };
  try {
    const updated = await pollUntil(countWhenAllUpdated, { deadline, intervalMs: 10, what });
    return `${updated} of ${sentinels.length} sentinels report ${candidate.label} as the master`;
  } catch (error) {
    const updated = (await queryAll()).filter((reported) => reported === 'new').length;
    if (updated === 0) throw error;
    // A config epoch only grows, so all sentinels will adopt the highest one.
    return `${updated} of ${sentinels.length} sentinels report ${candidate.label} as the master so far`;
  }
}

/** Throws unless a sentinel reports the new master, and none reports a third node. Some may still report the old one. */
export async function assertNotReplaced(context: SwitchoverContext): Promise<void> {
  const all = await Promise.all(context.sentinels.map((sentinel) => queryReportedMaster(sentinel, context)));
  if (all.includes('other') || (all.includes('old') && !all.includes('new')))
    throw new Error(`the sentinels have replaced ${context.candidate.label} in another failover`);
  if (!all.includes('new'))
    throw new Error(`no sentinel confirms that ${context.candidate.label} is the master`);
}

type ReportedMaster = 'new' | 'old' | 'other' | 'unreachable';

async function queryReportedMaster(
  sentinel: ReconnectingConnection,
  { plan, candidate }: SwitchoverContext,
): Promise<ReportedMaster> {
  try {
    const reply = await sentinel.request('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', plan.name);
    const [host, port] = toStrings(reply);
    const reported = toAddress(host, port);
    if (!reported || sameAddress(reported, plan.master)) return 'old';
    return sameAddress(reported, candidate.address) ? 'new' : 'other';
  } catch {
    return 'unreachable';
  }
}
