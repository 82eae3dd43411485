// The situations in which a rule does not apply. docs/explorer.md lists each by its name, with the reason.

import { errorOf, isList } from '../resp.ts';
import type { Call } from '../transcript.ts';
import { transientRefusal, type Attempt } from '../world/facts.ts';
import { hasSideEffect, serverErrorOf, type Outcome } from './outcome.ts';

export type Exemption = (outcome: Outcome, call: Call) => boolean;

/** ioredis' default `maxRetriesPerRequest`. */
const maxRetries = 20;
/** The shortest time for which a client that is closing waits for a master. */
const closeTimeoutMs = 500;

export const unconfirmedWrite: Exemption = (outcome, call) => {
  if (!outcome.scenario.options.durable || !hasSideEffect(call)) return false;
  const [first] = outcome.attemptsOf(call);
  const hasFailed = ({ step, reply }: Attempt): boolean =>
    step >= (first?.step ?? Infinity) && (reply?.step ?? Infinity) <= outcome.settledAt(call);
  return outcome.facts.answered(/^WAIT/, /^(-|:0)/).some(hasFailed);
};

export const refusedMulti: Exemption = (outcome, call) => {
  const multi = outcome.before(call).findLast(({ command }) => /^(MULTI|EXEC|DISCARD)$/.test(command.name));
  return (
    outcome.scenario.options.durable === true &&
    hasSideEffect(call) &&
    multi?.command.name === 'MULTI' &&
    serverErrorOf(multi.answer?.reply)?.startsWith('NOPERM') === true
  );
};

export const retryLimit: Exemption = ({ world }, { answer }) =>
  /MaxRetriesPerRequestError/.test(errorOf(answer?.reply) ?? '') && world.resolver.refusedDials >= maxRetries;

export const closingClient: Exemption = (outcome, call) => {
  const { closingSince, facts } = outcome;
  const { answer } = call;
  if (!answer || !closingSince || answer.step < Math.max(closingSince.step, facts.firstFaultAt)) return false;
  return outcome.hasReconnected(call) || answer.now - closingSince.now >= closeTimeoutMs - 1;
};

export const interruptedTransaction: Exemption = (outcome, call) => {
  const [multi] = outcome.transactionOf(call);
  if (!multi || outcome.scenario.client === 'stream') return false;
  const isInterrupted = ({ link }: Attempt): boolean =>
    link.interruptions.some(({ step }) => step <= outcome.settledAt(call) && outcome.hasReconnected(call));
  return outcome.attemptsOf(multi).some(isInterrupted);
};

export const failedPipeline: Exemption = ({ scenario }, { answer }) =>
  scenario.client === 'node-redis' &&
  /The pipeline failed: /.test(errorOf(answer?.reply) ?? '') &&
  transientRefusal.test(errorOf(answer?.reply) ?? '');

export const readBeforeWrite: Exemption = (outcome, call) =>
  outcome.after(call).some((later) => hasSideEffect(later) && outcome.wasInFlight(later));

export const readAfterLoss: Exemption = (outcome, call) => {
  const { client, options } = outcome.scenario;
  return client === 'node-redis' && options.inFlight === 'reject' && outcome.hasReconnected(call);
};

export const oversizedReply: Exemption = (_, { args }) => args[1] === 'huge';

export const watchedTransaction: Exemption = (outcome, call) =>
  outcome.transactionOf(call).length > 0 &&
  outcome.before(call).some(({ command }) => command.name === 'WATCH');

export const durableReply: Exemption = (outcome, call) =>
  outcome.scenario.options.durable === true &&
  outcome.attemptsOf(call).some(({ readAt }) => readAt !== undefined);

export const refusedResend: Exemption = (outcome, call) =>
  [call, ...outcome.transactionOf(call)].some((one) =>
    outcome.attemptsOf(one).some(({ reply }) => transientRefusal.test(reply?.text ?? '')),
  );

export const immovableStream: Exemption = (outcome, call) =>
  outcome.scenario.options.inFlight === 'close' &&
  [...outcome.before(call), call].some(({ command }) => command.line === 'CLIENT TRACKING on');

export const refusalInsideExec: Exemption = (_, { answer }) => isList(answer?.reply);

export const refusalBeforeWrite: Exemption = (outcome, call) =>
  outcome
    .after(call)
    .some(
      ({ command, sentAt, result }) =>
        /^(?:EVAL|FCALL|EXEC)/.test(command.name) &&
        (sentAt?.step ?? Infinity) < (call.answer?.step ?? 0) &&
        !transientRefusal.test(errorOf(result?.reply) ?? ''),
    );

export const refusedSelect: Exemption = (outcome, call) => {
  const { attempts } = outcome.facts;
  const isInHandshake = (select: Attempt): boolean =>
    attempts[attempts.indexOf(select) + 1]?.args[1] === 'SETINFO';
  const refused = outcome.facts.answered(/^SELECT$/, /^-/).filter(isInHandshake);
  return (
    outcome.scenario.client === 'node-redis' &&
    outcome.attemptsOf(call).some(({ link }) => refused.some((select) => select.link === link))
  );
};

export function refusedResubscribe({ scenario, facts }: Outcome): boolean {
  const refused = facts.answered(/^P?SUBSCRIBE$/, transientRefusal);
  return (
    scenario.client === 'ioredis' && refused.some(({ step }) => facts.losses.some((loss) => loss < step))
  );
}
