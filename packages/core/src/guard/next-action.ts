import { sameAddress } from '../address.ts';
import type { SentinelViews } from '../topology/consensus.ts';
import { findBlocker } from './blockers.ts';
import { checkReplicaChoice } from './replica-choice.ts';
import { leave, type Decision, type GuardSettings } from './types.ts';
import { election } from './election.ts';
import { unmetPrecondition, isFresh, votesNeeded, freshReports } from './preconditions.ts';
import type { Outage } from './outage.ts';
import { chooseLeader } from './leader-choice.ts';

/** What to do about a master that does not answer. The first rule that gives a decision counts. */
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

function failoverInProgress(outage: Outage, now: number): Decision | undefined {
  const answers = [...outage.sentinels.values()]
    .map(({ answer }) => answer)
    .filter((answer) => isFresh(answer, now));
  if (answers.some((answer) => answer.isFailingOver)) return leave('failover');
  const epoch = Math.max(0, ...freshReports(outage, now).map(([, { answer }]) => answer.configEpoch));
  const isReplaced = answers.some(
    ({ master, configEpoch }) => master && !sameAddress(master, outage.master) && configEpoch >= epoch,
  );
  const isPromoted = [...outage.replicas.values()].some((answer) => answer.isMaster && isFresh(answer, now));
  return isReplaced || isPromoted ? leave('promoted') : undefined;
}

function failover(
  outage: Outage,
  sentinels: SentinelViews,
  needed: number,
  settings: GuardSettings,
  now: number,
): Decision {
  const next = chooseLeader(outage, sentinels, now);
  if ('do' in next) return next;
  const answer = outage.sentinels.get(next.key)?.answer;
  const wrong = answer && checkReplicaChoice(outage, answer, now);
  if (wrong) return wrong;
  return settings.dryRun ? leave('dry-run') : election(outage, next, needed, now);
}

const fastPollMs = 50;
const slowPollMs = 250;
/** An outage that lasts longer is looked at less often. */
const fastPollForMs = 5000;

/** When to ask all servers again. A decision that waits for a moment needs answers from right after that moment. */
export function nextPollAt({ since }: Outage, decision: Decision | undefined, now: number): number {
  const latest = now + (now - since < fastPollForMs ? fastPollMs : slowPollMs);
  return decision?.do === 'wait' && decision.until > now ? Math.min(latest, decision.until) : latest;
}
