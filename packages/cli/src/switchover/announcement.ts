import { sameAddress } from '@switchmaster/core';
import { toAddress, toStrings } from '../replies.ts';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { requestFailover } from './promotion.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';

/**
 * Waits until all sentinels that answer name the new master; at the deadline, most are enough. Clients that were cut
 * off earlier would be sent back to the old master.
 */
export async function awaitAnnouncement(context: SwitchoverContext): Promise<string> {
  const { sentinels, candidate, limits } = context;
  const deadline = performance.now() + limits.announcementMs;
  const what = `the news at every sentinel`;
  const views = (): Promise<View[]> => Promise.all(sentinels.map((sentinel) => viewOf(sentinel, context)));
  const spread = async (): Promise<number | undefined> => {
    const all = await views();
    const silent = all.filter((view) => view === 'silent').length;
    const news = all.filter((view) => view === 'new').length;
    if (news === 0 && isLeaderSilent(all)) await retryWithNextSentinel(context);
    return news > 0 && news + silent === all.length ? news : undefined;
  };
  try {
    const news = await pollUntil(spread, { deadline, intervalMs: 10, what });
    return `${news} of ${sentinels.length} sentinels name ${candidate.label}`;
  } catch (error) {
    const news = (await views()).filter((view) => view === 'new').length;
    if (news === 0) throw error;
    // A config epoch only grows, so all sentinels will adopt the highest one.
    return `${news} of ${sentinels.length} sentinels name ${candidate.label} so far`;
  }
}

type View = 'new' | 'old' | 'silent';

async function viewOf(sentinel: ReconnectingConnection, { plan }: SwitchoverContext): Promise<View> {
  try {
    const reply = await sentinel.request('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', plan.name);
    const [host, port] = toStrings(reply);
    const named = toAddress(host, port);
    return named && sameAddress(named, plan.candidate) ? 'new' : 'old';
  } catch {
    return 'silent';
  }
}

function isLeaderSilent([leader]: readonly View[]): boolean {
  return leader === 'silent';
}

/**
 * A leader that died after the promotion has told nobody. The next sentinel fails over to the same replica, in the
 * ordinary way: a master that has handed over cannot do it again.
 */
async function retryWithNextSentinel(context: SwitchoverContext): Promise<void> {
  const next = context.sentinels.find((sentinel) => !context.progress.leaders.includes(sentinel));
  if (next && context.progress.leaders.length === 1) await requestFailover(next, context, false);
}
