// `durable` and WAIT confirm only what a replica has.

import { errorOf } from '../resp.ts';
import type { Call } from '../transcript.ts';
import { tagsIn } from '../world/facts.ts';
import { deniedConfirmation, waitAfterNewWrite } from './exemptions/results.ts';
import { blame, type Outcome, type Rule } from './outcome.ts';

function isAcknowledged({ command, result }: Call): boolean {
  return command.tag !== undefined && command.name !== 'PUBLISH' && typeof result?.reply === 'number';
}

function isConfirmed({ world }: Outcome, { command }: Call, step: number): boolean {
  const confirmed = world.nodes.flatMap(({ log }) => log.filter(({ confirmedAt }) => confirmedAt <= step));
  return tagsIn(confirmed).includes(command.tag ?? '');
}

const durableWritesAreReplicated: Rule = (outcome) => {
  if (!outcome.scenario.options.durable) return undefined;
  return blame(
    outcome.calls.find((call) => isAcknowledged(call) && !isConfirmed(outcome, call, call.result?.step ?? 0)),
    (name) => `durable acknowledged ${name} that no replica has`,
  );
};

const refusedWritesHaveNotRun: Rule = (outcome) => {
  const isRefused = (call: Call): boolean =>
    /^NOREPLICAS .* has not run/.test(errorOf((outcome.endOfTransaction(call) ?? call).answer?.reply) ?? '');
  const ran = tagsIn(outcome.world.nodes.flatMap(({ log }) => log));
  return blame(
    outcome.calls.find((call) => isRefused(call) && ran.includes(call.command.tag ?? '')),
    (name) => `${name} has run, but was refused for lack of replicas`,
  );
};

/** No check precedes a write that follows a refused `MULTI`, or an error of `WAIT`. Nor can one precede a restored `EXEC`. */
const writesNeedAReplica: Rule = (outcome) => {
  const { scenario, facts } = outcome;
  const isUndecided = facts.answered(/^(WAIT|MULTI)$/, /^-/).length > 0;
  if (!scenario.options.durable || !scenario.options.noAcks || isUndecided) return undefined;
  if (scenario.faults.includes('shortage')) return undefined;
  const wasRestored = (call: Call): boolean => outcome.isInTransaction(call) && facts.disturbedAt < Infinity;
  return blame(
    outcome.calls.find(
      (call) => call.command.name !== 'PUBLISH' && outcome.timesRun(call) > 0 && !wasRestored(call),
    ),
    (name) => `${name} ran without a replica`,
  );
};

/** From the first event of a failover on, even a replica that lags behind loses no acknowledged write. */
const announcedFailoversLoseNothing: Rule = (outcome) => {
  const isLost = (call: Call): boolean =>
    outcome.facts.announcedLosses.some(
      ({ warnedAt, entries }) =>
        tagsIn(entries).includes(call.command.tag ?? '') && (call.sentAt?.step ?? 0) > warnedAt,
    );
  const isLostForGood = (call: Call): boolean =>
    isAcknowledged(call) &&
    isLost(call) &&
    outcome.timesRun(call) === 0 &&
    outcome.lost.filter((tag) => tag === call.command.tag).length === 1;
  return blame(
    outcome.calls.find((call) => isLostForGood(call) && !deniedConfirmation(outcome)),
    (name) => `${name} was acknowledged after the first event of a failover, and lost`,
  );
};

const waitCountsReplicas: Rule = (outcome) => {
  for (const [at, wait] of outcome.calls.entries()) {
    const { reply, step = 0 } = wait.answer ?? {};
    if (wait.command.name !== 'WAIT' || typeof reply !== 'number' || reply === 0) continue;
    const earlier = outcome.calls.slice(0, at);
    const missing = earlier.find(
      (write, index) =>
        isAcknowledged(write) &&
        !isConfirmed(outcome, write, step) &&
        !waitAfterNewWrite(outcome, write, earlier.slice(index + 1), wait),
    );
    if (missing) return blame(missing, (name) => `WAIT confirmed ${name} that no replica has`);
  }
  return undefined;
};

export const durabilityRules: readonly Rule[] = [
  durableWritesAreReplicated,
  refusedWritesHaveNotRun,
  writesNeedAReplica,
  announcedFailoversLoseNothing,
  waitCountsReplicas,
];
