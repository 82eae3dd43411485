import { setTimeout as sleep } from 'node:timers/promises';
import { isRowOf } from '../doctor/snapshot.ts';
import { toNumber, toRows } from '../replies.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';

/**
 * During a failover, a sentinel learns of the promotion from the candidate's `INFO`, one second after the last `INFO`.
 * The promotion comes within 300 ms of `SENTINEL FAILOVER`. A failover that is ordered this long after an `INFO` is
 * announced after half a second instead of 1.2 s. After `latest`, the next `INFO` may miss the promotion.
 */
const ordinary = {
  bestAgeMs: 650,
  latestAgeMs: 700,
  detail: 'the leader is about to ask the candidate how it is',
};
/** A master that hands over waits until the candidate acknowledges the last byte, which it does once a second. */
const coordinated = {
  bestAgeMs: 0,
  latestAgeMs: 100,
  detail: 'the leader asks the candidate how it is a second from now',
};

/**
 * Waits for the moment that makes the pause short. Missing the moment is an error only if the promotion would be
 * undone.
 */
export async function awaitBestTiming(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const deadline = performance.now() + context.limits.momentMs;
  const what = 'a moment that keeps the pause short';
  const { bestAgeMs, latestAgeMs, detail } = context.plan.coordinated ? coordinated : ordinary;
  try {
    const youngAge = async (): Promise<number | undefined> => {
      if (await isStillSeenAsMaster(context)) return undefined;
      const ageMs = await infoAge(context);
      return ageMs !== undefined && ageMs <= latestAgeMs ? ageMs : undefined;
    };
    const ageMs = await pollUntil(youngAge, { deadline, intervalMs: 25, what, signal });
    await sleep(Math.max(0, bestAgeMs - ageMs), undefined, { signal });
    return detail;
  } catch (error) {
    signal.throwIfAborted();
    if (await isStillSeenAsMaster(context)) {
      const { label } = context.candidate;
      throw new Error(`a sentinel has yet to hear that ${label} is a replica, and would demote it again`, {
        cause: error,
      });
    }
    return `${(error as Error).message}; writes will wait about a second`;
  }
}

/**
 * Whether a sentinel last saw the candidate as a master, before an earlier failover. It would take the new master for the
 * old one, and demote it. By default it asks every ten seconds.
 */
async function isStillSeenAsMaster({ sentinels, plan }: SwitchoverContext): Promise<boolean> {
  const views = await Promise.allSettled(
    sentinels.map(async (sentinel) => toRows(await sentinel.request('SENTINEL', 'REPLICAS', plan.name))),
  );
  return views
    .flatMap((view) => (view.status === 'fulfilled' ? view.value : []))
    .some((row) => isRowOf(row, plan.candidate) && row.get('role-reported') === 'master');
}

/** How long ago the leader has heard from the candidate, in milliseconds. */
async function infoAge({ leader, plan }: SwitchoverContext): Promise<number | undefined> {
  const rows = toRows(await leader.request('SENTINEL', 'REPLICAS', plan.name));
  return toNumber(rows.find((row) => isRowOf(row, plan.candidate))?.get('info-refresh'));
}
