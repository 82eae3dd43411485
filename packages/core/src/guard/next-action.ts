import { sameAddress } from '../address.ts';
import type { SentinelViews } from '../judgement/consensus.ts';
import { abstention } from './abstention.ts';
import { misjudgement } from './misjudgement.ts';
import { leave, type Decision } from './decision.ts';
import { election } from './election.ts';
import { missingProof, isFresh, neededFor, testimonies } from './proof.ts';
import type { GuardSettings } from './options.ts';
import type { Outage } from './outage.ts';
import { nominee } from './nominee.ts';

/** What to do about a master that does not answer. The first rule that gives a decision counts. */
export function nextAction(
  outage: Outage,
  sentinels: SentinelViews,
  settings: GuardSettings,
  now: number,
): Decision {
  const needed = neededFor(outage, sentinels);
  return (
    underWay(outage, now) ??
    abstention(outage, now) ??
    missingProof(outage, needed, settings, now) ??
    failover(outage, sentinels, needed, settings, now)
  );
}

function underWay(outage: Outage, now: number): Decision | undefined {
  const answers = [...outage.sentinels.values()]
    .map(({ answer }) => answer)
    .filter((answer) => isFresh(answer, now));
  if (answers.some((answer) => answer.isFailingOver)) return leave('failover');
  const epoch = Math.max(0, ...testimonies(outage, now).map(([, { answer }]) => answer.configEpoch));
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
  const next = nominee(outage, sentinels, now);
  if ('do' in next) return next;
  const answer = outage.sentinels.get(next.key)?.answer;
  const wrong = answer && misjudgement(outage, answer, now);
  if (wrong) return wrong;
  return settings.dryRun ? leave('dry-run') : election(outage, next, needed, now);
}
