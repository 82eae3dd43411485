import { addressKey } from '../address.ts';
import { replicaExclusion } from '../replica-selection.ts';
import type { SentinelViews } from '../topology/state/consensus.ts';
import { findBlocker } from './blockers.ts';
import { nextElectionStep } from './election.ts';
import { chooseLeader } from './leader-choice.ts';
import { failoverInProgress } from './next-action.ts';
import type { Outage, Restart } from './outage.ts';
import { freshReports, isFresh, votesNeeded } from './preconditions.ts';
import type { SentinelState } from './queries.ts';
import { isTooLateToReplace, mayReplaceMaster } from './restarted-master.ts';
import { deferToSentinels, type Decision, type GuardSettings } from './types.ts';

/** How long to wait for replies that prove a loss. */
const proofTimeoutMs = 2000;
const failoverTimeoutMs = 10_000;

/** Decides about a master that responds again. `accept` ends the outage, and `poll` waits for more replies. */
export function nextActionAfterRestart(
  outage: Outage,
  sentinels: SentinelViews,
  settings: GuardSettings,
  now: number,
): Decision | 'accept' | 'poll' {
  const { restart } = outage;
  if (!restart || !isFresh(restart, now)) return 'poll';
  if (isTooLate(outage, restart, now)) return 'accept';
  const ahead = replicasAhead(outage, restart, now);
  if (ahead.length === 0) return awaitsReplies(outage, restart, now) ? 'poll' : 'accept';
  const blocker = failoverInProgress(outage, now) ?? findBlocker(outage, now);
  // An operator restores a backup during a pause. That must stand, even if the pause ends a moment later.
  if (blocker) return 'why' in blocker && blocker.why === 'paused' ? 'accept' : blocker;
  const needed = votesNeeded(outage, sentinels);
  if (freshReports(outage, now).length < needed) return deferToSentinels('few-sentinels');
  const leader = chooseLeader(outage, sentinels, now);
  if ('do' in leader) return leader;
  const reply = outage.sentinels.get(leader.key)?.reply;
  const replicaBlocker = reply && checkCandidates(reply, ahead);
  if (replicaBlocker) return replicaBlocker;
  return settings.dryRun ? deferToSentinels('dry-run') : nextElectionStep(outage, leader, needed, now);
}

function isTooLate({ replicas }: Outage, { since, info }: Restart, now: number): boolean {
  const hasSynchronized = replicas.values().some(({ hasLink, queriedAt }) => hasLink && queriedAt >= since);
  return hasSynchronized || now > since + failoverTimeoutMs || isTooLateToReplace(info);
}

function awaitsReplies({ sentinels, replicas }: Outage, { since }: Restart, now: number): boolean {
  const listed = [...sentinels.values()].flatMap(({ reply }) => reply.replicas);
  const haveReplied = listed.every(({ address }) => {
    const reply = replicas.get(addressKey(address));
    return reply !== undefined && reply.queriedAt >= since && isFresh(reply, now);
  });
  return (sentinels.size === 0 || !haveReplied) && now < since + proofTimeoutMs;
}

/** The keys of the replicas that may replace the master. */
function replicasAhead({ replicas, unsavedAt }: Outage, restart: Restart, now: number): string[] {
  return [...replicas]
    .filter(([, reply]) => reply.queriedAt >= restart.since && isFresh(reply, now))
    .filter(([, { info }]) => info && mayReplaceMaster(restart.info, info, unsavedAt))
    .map(([key]) => key);
}

/** There is no time to wait until Sentinel prefers the best replica, so any that is ahead of the master will do. */
function checkCandidates(leader: SentinelState, ahead: readonly string[]): Decision | undefined {
  const eligible = leader.replicas.filter((entry) => !replicaExclusion(entry, leader));
  if (eligible.length === 0) return deferToSentinels('no-replica');
  if (leader.hidden > 0) return deferToSentinels('replica-unseen');
  const areAllAhead = eligible.every(({ address }) => ahead.includes(addressKey(address)));
  return areAllAhead ? undefined : deferToSentinels('replica-behind');
}
