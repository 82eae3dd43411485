// When a reply or the data may differ from those of one server. The README gives the reason for each.

import { errorOf, isList, type Value } from '../../resp.ts';
import type { Call } from '../../transcript.ts';
import { tagsIn, transientRefusal } from '../../world/facts.ts';
import { ownErrorOf, type Outcome } from '../outcome.ts';
import type { Exemption } from './failures.ts';

export function refusedResubscribe({ scenario, facts }: Outcome): boolean {
  const refused = facts.answered(/^P?SUBSCRIBE$/, transientRefusal);
  return (
    scenario.client === 'ioredis' && refused.some(({ step }) => facts.losses.some((loss) => loss < step))
  );
}

export function deniedConfirmation({ facts }: Outcome): boolean {
  return facts.answered(/^(INFO|WAIT)$/, /^-NOPERM/).length > 0;
}

export const afterResolverClosed: Exemption = (outcome, call) => {
  const { scenario, facts, world } = outcome;
  const isUnchecked =
    scenario.options.shutdown?.kind === 'resolver' && facts.shutdownAt <= (call.result?.step ?? 0);
  return (
    isUnchecked &&
    outcome.attemptsOf(call).some(({ link }) => link.node !== world.master) &&
    outcome.timesRun(call) === 0
  );
};

export const selectInHandshake: Exemption = (outcome, call) =>
  outcome.scenario.client === 'ioredis' && call.command.name === 'SELECT' && outcome.hasReconnected(call);

export const overtakenAuth: Exemption = (outcome, call) => {
  const ranLater = (earlier: Call): boolean =>
    earlier.command.name === 'AUTH' &&
    outcome.settledAt(earlier) === Infinity &&
    outcome.attemptsOf(earlier).some(({ step }) => step > outcome.settledAt(call));
  return outcome.scenario.client === 'ioredis' && outcome.before(call).some(ranLater);
};

export const keptAfterTimeout: Exemption = (outcome, call) => {
  if (outcome.scenario.client !== 'ioredis') return false;
  const transaction = outcome.transactionOf(call);
  const batch = transaction.length > 0 ? transaction : pipelineOf(outcome, call);
  const wasSent = (one: Call): boolean =>
    outcome.attemptsOf(one).some(({ step }) => step <= (call.answer?.step ?? 0));
  return batch.some(wasSent) || batch.some(setsState) || isPartOfState(outcome, transaction);
};

function pipelineOf({ scenario, calls }: Outcome, call: Call): readonly Call[] {
  return scenario.options.pipelines
    ? calls.filter(({ sentAt }) => sentAt?.step === call.sentAt?.step)
    : [call];
}

function setsState({ command }: Call): boolean {
  return /^(SELECT|AUTH|HELLO|CLIENT|RESET|DISCARD|QUIT|(UN)?WATCH|\w*SUBSCRIBE)$/.test(command.name);
}

/** Whether a transaction is sent command by command, or ends a `WATCH`. */
function isPartOfState(outcome: Outcome, transaction: readonly Call[]): boolean {
  const [multi] = transaction;
  if (!multi) return false;
  const last = transaction.at(-1);
  const isWhole = last?.command.name === 'EXEC' && last.sentAt?.step === multi.sentAt?.step;
  const previous = outcome
    .before(multi)
    .findLast(({ command }) => /WATCH|EXEC|DISCARD|RESET/.test(command.name));
  return !isWhole || previous?.command.name === 'WATCH';
}

export const overtakenWatch: Exemption = (outcome, call) => {
  const hasFailed = (later: Call): boolean =>
    errorOf(later.answer?.reply) !== undefined && outcome.mayBeResent(later);
  return call.command.name === 'WATCH' && outcome.wasInFlight(call) && outcome.after(call).some(hasFailed);
};

export const overtakenResend: Exemption = (outcome, call) => {
  const positionOf = ({ command }: Call): number => outcome.ran.indexOf(command.tag ?? '');
  const ranFirst = (later: Call): boolean =>
    outcome.mayBeInDoubt(later) && positionOf(later) >= 0 && positionOf(later) < positionOf(call);
  return outcome.mayBeResent(call) && outcome.wasRefused(call) && outcome.after(call).some(ranFirst);
};

export const errorInResentExec: Exemption = (outcome, call) => {
  const reply = call.answer?.reply;
  return isList(reply) && reply.some((one) => errorOf(one)) && outcome.mayBeResent(call);
};

export const undonePromotion: Exemption = (outcome, call) => {
  const { restoredEntries, losses } = outcome.facts;
  if (restoredEntries.length === 0 || !losses.some((step) => step > (call.answer?.step ?? Infinity)))
    return false;
  const writes = [call, ...outcome.calls.filter((one) => outcome.endOfTransaction(one) === call)];
  return writes.some(({ command }) => tagsIn(restoredEntries).includes(command.tag ?? ''));
};

export function waitAfterNewWrite(
  outcome: Outcome,
  write: Call,
  between: readonly Call[],
  wait: Call,
): boolean {
  const { facts } = outcome;
  const waitSentAt = wait.sentAt?.step ?? 0;
  // A library may keep a command in its own queue until it has reconnected.
  const writtenAt = (call: Call): number => outcome.attemptsOf(call)[0]?.step ?? call.sentAt?.step ?? 0;
  const isLater = (call: Call, loss: number): boolean =>
    call.command.name === 'WAIT' || writtenAt(call) > loss;
  const isResent = (call: Call, loss: number): boolean =>
    outcome.scenario.client !== 'stream' && outcome.attemptsOf(call).some(({ step }) => step > loss);
  const endsCover = (call: Call, loss: number): boolean =>
    /WAIT|RPUSH|SADD|EVAL|FCALL|BLMOVE|EXEC|LSET|NOPE/.test(call.command.name) &&
    outcome.settledAt(call) > loss &&
    (isLater(call, loss) || isFromServer(call.answer?.reply) || isResent(call, loss));
  return (
    (write.result?.step ?? 0) < waitSentAt &&
    facts.losses.some((loss) => loss < waitSentAt && between.some((call) => endsCover(call, loss)))
  );
}

/** A pipeline of node-redis wraps a server's refusal in an error of its own. */
function isFromServer(reply: Value | undefined): boolean {
  return !ownErrorOf(reply) || transientRefusal.test(errorOf(reply) ?? '');
}
