import { sameAddress } from '../address.ts';
import type { SentinelViews } from '../topology/state/consensus.ts';
import { findBlocker } from './blockers.ts';
import { checkReplicaChoice } from './replica-choice.ts';
import { deferToSentinels, type Decision, type GuardSettings } from './types.ts';
import { nextElectionStep } from './election.ts';
import { unmetPrecondition, isFresh, votesNeeded, freshReports } from './preconditions.ts';
import type { Outage } from './outage.ts';
import { chooseLeader } from './leader-choice.ts';

/** Decides what to do about an unreachable master. The first rule that returns a decision wins. */
export function nextAction(
  outage: Outage,
  sentinels: SentinelViews,
  settings: GuardSettings,
  now: number,
): Decision {
  const needed = votesNeeded(outage, sentinels);
  return (
    failoverInProgress(outage, now) ??
    findBlocker(outage, now) ??
    unmetPrecondition(outage, needed, settings, now) ??
    failover(outage, sentinels, needed, settings, now)
  );
}

export function failoverInProgress(outage: Outage, now: number): Decision | undefined {
  const replies = [...outage.sentinels.values()]
    .map(({ reply }) => reply)
    .filter((reply) => isFresh(reply, now));
  if (replies.some((reply) => reply.isFailingOver)) return deferToSentinels('failover');
  const epoch = Math.max(0, ...freshReports(outage, now).map(([, { reply }]) => reply.configEpoch));
  const isReplaced = replies.some(
    ({ master, configEpoch }) => master && !sameAddress(master, outage.master) && configEpoch >= epoch,
  );
  const isPromoted = outage.replicas.values().some((reply) => reply.isMaster && isFresh(reply, now));
  return isReplaced || isPromoted ? deferToSentinels('promoted') : undefined;
}

function failover(
  outage: Outage,
  sentinels: SentinelViews,
  needed: number,
  settings: GuardSettings,
  now: number,
): Decision {
  const leader = chooseLeader(outage, sentinels, now);
  if ('do' in leader) return leader;
  const reply = outage.sentinels.get(leader.key)?.reply;
  const replicaBlocker = reply && checkReplicaChoice(outage, reply, now);
  if (replicaBlocker) return replicaBlocker;
  return settings.dryRun ? deferToSentinels('dry-run') : nextElectionStep(outage, leader, needed, now);
}

/** Long enough for a promotion on a busy machine. Sentinel itself gives up only after `failover-timeout`. */
const promotionTimeoutMs = 5000;

/** The sentinels that were sent `SENTINEL FAILOVER`, and then gave up or are overdue without promoting a replica. */
export function failedLeaders(outage: Outage, now: number): string[] {
  if (outage.replicas.values().some(({ isMaster }) => isMaster)) return [];
  return freshReports(outage, now).flatMap(([sentinel, { reply }]) => {
    const repliedAt = outage.failoverRequests.get(sentinel);
    if (repliedAt === undefined || reply.queriedAt <= repliedAt) return [];
    return !reply.isFailingOver || reply.queriedAt > repliedAt + promotionTimeoutMs ? [sentinel] : [];
  });
}

const fastPollMs = 50;
const slowPollMs = 250;
/** After this long, an outage is polled at the slow rate. */
const fastPollForMs = 5000;

/** When to poll all servers again. A `wait` decision needs fresh replies right after its deadline. */
export function nextPollAt({ since }: Outage, decision: Decision | undefined, now: number): number {
  const latest = now + (now - since < fastPollForMs ? fastPollMs : slowPollMs);
  return decision?.do === 'wait' && decision.until > now ? Math.min(latest, decision.until) : latest;
}
