import { setTimeout as sleep } from 'node:timers/promises';
import { withoutPeriod } from '../../terminal/format.ts';
import { isRowOf } from '../../snapshot/snapshot.ts';
import { toNumber, toRows } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from '../../servers/poll.ts';
import { secondAddressProblem } from '../../diagnosis/second-address.ts';

/**
 * During a failover, the leader polls the candidate's `INFO` once a second, and learns of the promotion that way. The
 * promotion happens within 300 ms of `SENTINEL FAILOVER`. If the failover starts `bestAgeMs` after a poll, the sentinel
 * announces the new master within 0.5 s instead of 1.2 s. If it starts more than `latestAgeMs` after a poll, the
 * promotion may come too late for the next poll.
 */
const bestAgeMs = 650;
const latestAgeMs = 700;

export async function awaitBestTiming(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const { leader, candidate, plan } = context;
  const detail = await awaitLeaderPoll(context, signal);
  // A former master gets its second address up to ten seconds after its demotion, so the plan may have missed it.
  const replicas = toRows(await leader.request('SENTINEL', 'REPLICAS', plan.name));
  const problem = secondAddressProblem([replicas], candidate.address);
  if (problem !== undefined) throw new Error(`${candidate.label} ${problem}`);
  return detail;
}

/**
 * Waits for the point in the leader's polling cycle that keeps the write pause shortest. A timeout is only an
 * error if a sentinel would undo the promotion.
 */
async function awaitLeaderPoll(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const deadline = performance.now() + context.limits.timingMs;
  const what = 'the next poll of the leading sentinel';
  try {
    const recentPollAge = async (): Promise<number | undefined> => {
      if (await isStillSeenAsMaster(context)) return undefined;
      const ageMs = await infoAge(context);
      return ageMs !== undefined && ageMs <= latestAgeMs ? ageMs : undefined;
    };
    const ageMs = await pollUntil(recentPollAge, { deadline, intervalMs: 25, what, signal });
    await sleep(Math.max(0, bestAgeMs - ageMs), undefined, { signal });
    return 'the leading sentinel is about to poll the replica';
  } catch (error) {
    signal.throwIfAborted();
    if (await isStillSeenAsMaster(context)) {
      const { label } = context.candidate;
      throw new Error(
        `a sentinel still lists ${label} as a master and would undo its promotion; retry in 10 s`,
        {
          cause: error,
        },
      );
    }
    return `${withoutPeriod((error as Error).message)}; writes will be paused for about a second`;
  }
}

/**
 * Whether a sentinel still lists the candidate as a master, from before an earlier failover. That sentinel would
 * mistake the new master for the old one and demote it. Sentinels refresh roles every ten seconds by default.
 */
async function isStillSeenAsMaster({ sentinels, plan }: SwitchoverContext): Promise<boolean> {
  const views = await Promise.allSettled(
    sentinels.map(async (sentinel) => toRows(await sentinel.request('SENTINEL', 'REPLICAS', plan.name))),
  );
  return views
    .flatMap((view) => (view.status === 'fulfilled' ? view.value : []))
    .some((row) => isRowOf(row, plan.candidate) && row.get('role-reported') === 'master');
}

/** The age of the leader's last `INFO` from the candidate, in milliseconds. */
async function infoAge({ leader, plan }: SwitchoverContext): Promise<number | undefined> {
  const rows = toRows(await leader.request('SENTINEL', 'REPLICAS', plan.name));
  return toNumber(rows.find((row) => isRowOf(row, plan.candidate))?.get('info-refresh'));
}
