import { addressKey } from '../address.ts';
import { maxTimeoutMs } from '../clock.ts';
import type { SentinelView, SentinelViews } from '../topology/state/consensus.ts';
import { deferToSentinels, wait, type Decision } from './types.ts';
import { isFresh } from './preconditions.ts';
import type { Outage } from './outage.ts';
import { isConnectionRefused } from './queries.ts';

export interface LeaderCandidate {
  readonly key: string;
  readonly id: string;
}

/** How long to wait for an unreachable sentinel before choosing the next. Another guard may be able to reach it. */
const leaderTimeoutMs = 2000;
/**
 * How long it can take until a `REPLICAOF NO ONE`, sent by a leader just before it crashed, is visible in the replica's
 * `INFO`.
 */
const promotionDelayMs = 2000;

/**
 * Chooses the sentinel that should lead the failover. All guards use the same order: by ID, with sentinels on the
 * master's host last, because they may have failed together with it.
 */
export function chooseLeader(
  outage: Outage,
  sentinels: SentinelViews,
  now: number,
): LeaderCandidate | Decision {
  const blocker = unfinishedFailover(outage, sentinels, now) ?? recentlyDeadLeader(outage, sentinels, now);
  if (blocker) return blocker;
  let leaderDeadline = outage.since + leaderTimeoutMs;
  for (const [key, view] of inLeaderOrder(outage, sentinels)) {
    const reply = outage.sentinels.get(key)?.reply;
    const wasRequested = outage.failoverRequests.has(key);
    const isReachable = reply !== undefined && isFresh(reply, now);
    if (wasRequested) {
      // Only a reply to a later query proves that the sentinel is not running the failover.
      const acceptedAt = outage.failoverRequests.get(key) ?? Infinity;
      const hasRepliedSince = reply !== undefined && reply.queriedAt > acceptedAt;
      const mayBeFailingOver = !isDead(view) && !hasRepliedSince;
      const until = outage.since + 2 * (reply?.failoverTimeoutMs ?? maxTimeoutMs);
      if (mayBeFailingOver && now < until) return wait('turn', until);
    } else if (isReachable) {
      if (!reply.isTilted && view.id !== undefined) return { key, id: view.id };
    } else if (!isDead(view)) {
      if (now < leaderDeadline) return wait('turn', leaderDeadline);
      leaderDeadline += leaderTimeoutMs;
    }
  }
  return deferToSentinels('no-sentinel');
}

function inLeaderOrder({ master }: Outage, sentinels: SentinelViews): (readonly [string, SentinelView])[] {
  const rank = ({ address, id = '~' }: SentinelView): string =>
    `${address.host === master.host ? 1 : 0} ${id}`;
  return [...sentinels].sort(([, a], [, b]) => (rank(a) < rank(b) ? -1 : 1));
}

/**
 * Waits if another failover may be in progress: an unreachable leader may have promoted a replica that is also
 * unreachable. Like Sentinel, the guard waits for twice the `failover-timeout`.
 */
function unfinishedFailover(outage: Outage, sentinels: SentinelViews, now: number): Decision | undefined {
  const { ballot, failoverRequests } = outage;
  for (const { reply, votedBefore } of outage.sentinels.values()) {
    const { vote, failoverTimeoutMs } = reply;
    if (vote === undefined || vote.epoch <= votedBefore) continue;
    const [key = '', view] = [...sentinels].find(([, { id }]) => id === vote.id) ?? [];
    const leaderState = outage.sentinels.get(key)?.reply;
    const isReachable = leaderState !== undefined && isFresh(leaderState, now);
    // Ignore votes from this guard's own election, unless the winner is unreachable: another guard may then have sent
    // SENTINEL FAILOVER to the winner.
    const isOwnElection = vote.id === ballot?.id && failoverRequests.size === 0;
    if (isReachable && isOwnElection) continue;
    const isLeaderStateKnown = isReachable || (view && isDead(view));
    if (isLeaderStateKnown && allReplicasReplied(outage, now)) continue;
    const until = outage.since + 2 * failoverTimeoutMs;
    if (now < until) return wait('turn', until);
  }
  return undefined;
}

/** A leader that has just died may have promoted a replica that does not report it yet. */
function recentlyDeadLeader(outage: Outage, sentinels: SentinelViews, now: number): Decision | undefined {
  const elected = [...outage.sentinels.values()].flatMap(({ reply: { vote, configEpoch } }) =>
    vote && vote.epoch > configEpoch ? [vote.id] : [],
  );
  if (outage.ballot) elected.push(outage.ballot.id);
  const dead = [...sentinels.values()].filter((view) => isDead(view) && elected.some((id) => id === view.id));
  const until = Math.max(...dead.map(({ lastSeenAt }) => lastSeenAt + promotionDelayMs));
  return now < until ? wait('turn', until) : undefined;
}

function allReplicasReplied({ sentinels, replicas }: Outage, now: number): boolean {
  const listed = [...sentinels.values()].flatMap(({ reply }) => reply.replicas);
  return listed.every(({ address, priority }) => {
    const replica = replicas.get(addressKey(address));
    return priority === 0 || (replica !== undefined && isFresh(replica, now));
  });
}

/** The sentinel's host refuses connections, so its process is gone. */
function isDead({ state, error }: SentinelView): boolean {
  return state === 'lost' && isConnectionRefused(error);
}
