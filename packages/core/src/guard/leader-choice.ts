import { addressKey } from '../address.ts';
import { maxTimeoutMs } from '../clock.ts';
import type { SentinelView, SentinelViews } from '../topology/consensus.ts';
import { leave, wait, type Decision } from './types.ts';
import { isFresh } from './preconditions.ts';
import type { Outage } from './outage.ts';
import { isConnectionRefused } from './queries.ts';

export interface LeaderCandidate {
  readonly key: string;
  readonly id: string;
}

/** How long to wait for a sentinel that does not answer this guard: another guard may reach it. */
const leaderTimeoutMs = 2000;
/** How long a dead leader's `SLAVEOF NO ONE` may take to arrive, and to show in the answers of the replica. */
const promotionDelayMs = 2000;

/**
 * The sentinel that is to fail over. All guards give sentinels their turns in the same order: by id, but sentinels on
 * the master's host last, since they may be lost with the master.
 */
export function chooseLeader(
  outage: Outage,
  sentinels: SentinelViews,
  now: number,
): LeaderCandidate | Decision {
  const before = unfinishedFailover(outage, sentinels, now) ?? recentlyDeadLeader(outage, sentinels, now);
  if (before) return before;
  let leaderDeadline = outage.since + leaderTimeoutMs;
  for (const [key, view] of inLeaderOrder(outage, sentinels)) {
    const answer = outage.sentinels.get(key)?.answer;
    if (outage.failoverRequests.has(key)) {
      // Only an answer from after the order shows that the sentinel has begun no failover.
      const acceptedAt = outage.failoverRequests.get(key) ?? Infinity;
      const until = outage.since + 2 * (answer?.failoverTimeoutMs ?? maxTimeoutMs);
      if (!isDead(view) && !(answer && answer.askedAt > acceptedAt) && now < until)
        return wait('turn', until);
    } else if (answer && isFresh(answer, now)) {
      if (!answer.isTilted && view.id !== undefined) return { key, id: view.id };
    } else if (!isDead(view)) {
      if (now < leaderDeadline) return wait('turn', leaderDeadline);
      leaderDeadline += leaderTimeoutMs;
    }
  }
  return leave('no-sentinel');
}

function inLeaderOrder({ master }: Outage, sentinels: SentinelViews): (readonly [string, SentinelView])[] {
  const rank = ({ address, id = '~' }: SentinelView): string =>
    `${address.host === master.host ? 1 : 0} ${id}`;
  return [...sentinels].sort(([, a], [, b]) => (rank(a) < rank(b) ? -1 : 1));
}

/**
 * An elected sentinel that cannot be reached may have promoted a replica that cannot be reached either. The other
 * sentinels wait for twice the `failover-timeout` then, and so does the guard.
 */
function unfinishedFailover(outage: Outage, sentinels: SentinelViews, now: number): Decision | undefined {
  const { ballot, failoverRequests } = outage;
  for (const { answer, votedBefore } of outage.sentinels.values()) {
    const { vote, failoverTimeoutMs } = answer;
    if (vote === undefined || vote.epoch <= votedBefore) continue;
    const [key = '', view] = [...sentinels].find(([, { id }]) => id === vote.id) ?? [];
    const leaderState = outage.sentinels.get(key)?.answer;
    const answers = leaderState !== undefined && isFresh(leaderState, now);
    // This guard's own election. A nominee that does not answer may have got the order from another guard.
    if (answers && vote.id === ballot?.id && failoverRequests.size === 0) continue;
    const isKnown = answers || (view && isDead(view));
    if (isKnown && allReplicasReplied(outage, now)) continue;
    const until = outage.since + 2 * failoverTimeoutMs;
    if (now < until) return wait('turn', until);
  }
  return undefined;
}

/** An elected sentinel that has just died may have promoted a replica that does not say so yet. */
function recentlyDeadLeader(outage: Outage, sentinels: SentinelViews, now: number): Decision | undefined {
  const elected = [...outage.sentinels.values()].flatMap(({ answer: { vote, configEpoch } }) =>
    vote && vote.epoch > configEpoch ? [vote.id] : [],
  );
  if (outage.ballot) elected.push(outage.ballot.id);
  const dead = [...sentinels.values()].filter((view) => isDead(view) && elected.some((id) => id === view.id));
  const until = Math.max(...dead.map(({ lastSeenAt }) => lastSeenAt + promotionDelayMs));
  return now < until ? wait('turn', until) : undefined;
}

function allReplicasReplied({ sentinels, replicas }: Outage, now: number): boolean {
  const listed = [...sentinels.values()].flatMap(({ answer }) => answer.replicas);
  return listed.every(({ address, priority }) => {
    const replica = replicas.get(addressKey(address));
    return priority === 0 || (replica !== undefined && isFresh(replica, now));
  });
}

/** The sentinel's host refuses connections, so its process is gone. */
function isDead({ state, error }: SentinelView): boolean {
  return state === 'lost' && isConnectionRefused(error);
}
