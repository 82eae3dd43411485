import { sameAddress } from '@switchmaster/core';
import { toAddress, toStrings } from '../replies.ts';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { requestFailover } from './promotion.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';

/**
 * Waits until every reachable sentinel reports the new master. If that times out, one such sentinel is enough. This
 * step comes before the old master's clients are disconnected, because the sentinels would otherwise send them back to
 * the old master.
 */
export async function awaitAnnouncement(context: SwitchoverContext): Promise<string> {
  const { sentinels, candidate, limits } = context;
  const deadline = performance.now() + limits.announcementMs;
  const what = `the sentinels to report ${candidate.label} as the master`;
  const queryAll = (): Promise<ReportedMaster[]> =>
    Promise.all(sentinels.map((sentinel) => queryReportedMaster(sentinel, context)));
  const countWhenAllUpdated = async (): Promise<number | undefined> => {
    const all = await queryAll();
    const unreachable = all.filter((reported) => reported === 'unreachable').length;
    const updated = all.filter((reported) => reported === 'new').length;
    if (updated === 0 && all[0] === 'unreachable') await retryWithNextSentinel(context);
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

/**
 * If the leader dies after the promotion, the other sentinels never learn of it. So the next sentinel fails over to the
 * same replica, without `COORDINATED`: the old master has already run its part of a coordinated failover, and cannot
 * repeat it.
 */
async function retryWithNextSentinel(context: SwitchoverContext): Promise<void> {
  const next = context.sentinels.find((sentinel) => !context.progress.leaders.includes(sentinel));
  if (next && context.progress.leaders.length === 1) await requestFailover(next, context, false);
}
