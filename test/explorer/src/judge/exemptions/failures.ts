// When a command may fail, or a stream may close, against a rule. The README gives the reason for each.

import { errorOf, isList } from '../../resp.ts';
import type { Call } from '../../transcript.ts';
import { transientRefusal, type Attempt } from '../../world/facts.ts';
import { hasSideEffect, ownErrorOf, serverErrorOf, type Outcome } from '../outcome.ts';

export type Exemption = (outcome: Outcome, call: Call) => boolean;

/** ioredis' default `maxRetriesPerRequest`. */
const maxRetries = 20;
/** The shortest time for which a client that is closing waits for a master. It must outlast the wait for an announcement. */
const closeTimeoutMs = { usual: 500, inLongHold: 2000 } as const;

export const unconfirmedWrite: Exemption = (outcome, call) => {
  if (!outcome.scenario.options.durable || !hasSideEffect(call)) return false;
  const [first] = outcome.attemptsOf(call);
  const hasFailed = ({ step, reply }: Attempt): boolean =>
    step >= (first?.step ?? Infinity) && (reply?.step ?? Infinity) <= outcome.settledAt(call);
  const markers = outcome.facts.answered(/^PUBLISH$/, /^-/).filter(({ args }) => args[1] !== 'a');
  return [...outcome.facts.answered(/^WAIT/, /^(-|:0)/), ...markers].some(hasFailed);
};

export const refusedWithoutReplica: Exemption = (outcome, { answer }) =>
  /replicas confirm writes/.test(errorOf(answer?.reply) ?? '') && outcome.hadShortage(answer?.step ?? 0);

export const interruptedRefusal: Exemption = (outcome, call) => {
  const { sentAt, answer } = call;
  // The engine sends PING in place of a refused write, and a GET without a key before a refused EXEC.
  const isUnread = ({ args, step, readAt = Infinity, link }: Attempt): boolean =>
    /^(PING|GET)$/.test(args.join()) &&
    step >= (sentAt?.step ?? 0) &&
    step <= (answer?.step ?? 0) &&
    outcome.hadShortage(step) &&
    readAt >= Math.min(answer?.step ?? 0, link.interruptions[0]?.step ?? Infinity);
  return hasSideEffect(call) && outcome.facts.attempts.some(isUnread);
};

export const uncoveredWait: Exemption = (outcome, call) =>
  call.command.name === 'WAIT' &&
  outcome.facts
    .answered(/^PUBLISH$/, transientRefusal)
    .some(({ step }) => outcome.attemptsOf(call).some((wait) => wait.step === step));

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
  const { closingSince, facts, scenario, transcript } = outcome;
  const end = call.answer ?? transcript.closed;
  if (!end || !closingSince || end.step < closingSince.step) return false;
  const isLongHold = scenario.faults.join() === 'longHold' && scenario.options.timeoutMs === undefined;
  const timeoutMs = closeTimeoutMs[isLongHold ? 'inLongHold' : 'usual'];
  const isDelayed = facts.firstFaultAt <= end.step || outcome.hadShortage(end.step);
  const hasWaited = isDelayed && end.now - closingSince.now >= timeoutMs - 1;
  return hasWaited || outcome.hasReconnected(call, end.step) || outcome.mayBeInDoubt(call);
};

export const blockedAtEnd: Exemption = (outcome, call) =>
  outcome.closingSince !== undefined &&
  outcome.calls.some(
    ({ command, answer }) =>
      command.name === 'BLMOVE' && (answer?.step ?? Infinity) >= (call.answer?.step ?? Infinity),
  );

export const cancelledAtEnd: Exemption = (outcome, call) =>
  outcome.scenario.client === 'stream' &&
  call.command.name === 'BLMOVE' &&
  outcome.isInDoubt(call) &&
  outcome.calls.every(({ command }) => command.name !== 'QUIT') &&
  (outcome.transcript.endedAt?.step ?? Infinity) <= outcome.settledAt(call);

export function closedResolver({ scenario, facts }: Outcome, step: number): boolean {
  const { shutdown, cold } = scenario.options;
  const needsConnection = cold === true || Math.min(facts.firstFaultAt, facts.disturbedAt) <= step;
  return shutdown?.kind === 'resolver' && facts.shutdownAt <= step && needsConnection;
}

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

export const abortedPipeline: Exemption = (outcome, call) =>
  outcome.hasReconnected(call) && /AbortError: Command aborted/.test(errorOf(call.answer?.reply) ?? '');

export const oversizedReply: Exemption = (_, { args }) => args[1] === 'huge';

export const sharedResendLimit: Exemption = (outcome, call) => {
  const isAtLimit = /was lost \d+ times/.test(errorOf(call.answer?.reply) ?? '');
  // ioredis keeps a command that has timed out in its queue.
  const endsWithCall = (other: Call): boolean =>
    other.answer?.step === call.answer?.step || (isAtLimit && outcome.settledAt(other) === Infinity);
  return (
    outcome.scenario.client !== 'stream' &&
    outcome.calls.some(
      (other) =>
        other !== call &&
        oversizedReply(outcome, other) &&
        endsWithCall(other) &&
        ownErrorOf(other.answer?.reply) !== undefined,
    )
  );
};

export const watchedTransaction: Exemption = (outcome, call) =>
  (outcome.transactionOf(call).length > 0 ||
    /The pipeline failed: /.test(errorOf(call.answer?.reply) ?? '')) &&
  outcome.before(call).some(({ command }) => command.name === 'WATCH');

export const durableReply: Exemption = (outcome, call) =>
  outcome.scenario.options.durable === true &&
  outcome.attemptsOf(call).some(({ readAt }) => readAt !== undefined);

export const refusedResend: Exemption = (outcome, call) => outcome.wasRefused(call);

export const immovableStream: Exemption = (outcome, call) =>
  outcome.scenario.options.inFlight === 'close' &&
  [...outcome.before(call), call].some(({ command }) => command.line === 'CLIENT TRACKING on');

export const refusalInsideExec: Exemption = (outcome, call) => {
  const reply = call.answer?.reply;
  const queued = outcome.transactionOf(call).slice(1, -1);
  const hasOnlyScripts = queued.every(({ command }) => command.name.startsWith('EVAL'));
  return isList(reply) && !(hasOnlyScripts && /READONLY|NOREPLICAS/.test(errorOf(reply[0]) ?? ''));
};

export const refusalBeforeWrite: Exemption = (outcome, call) =>
  outcome
    .after(call)
    .some(
      ({ command, sentAt, result }) =>
        /^(?:EVAL|FCALL|EXEC)/.test(command.name) &&
        (sentAt?.step ?? Infinity) < (call.answer?.step ?? 0) &&
        !transientRefusal.test(errorOf(result?.reply) ?? ''),
    );

export const refusedReadyCheck: Exemption = (outcome, call) =>
  outcome.scenario.client === 'ioredis' &&
  outcome.facts
    .answered(/^INFO$/, /^-BUSY/)
    .some(({ args, readAt }) => args.length === 1 && readAt === call.answer?.step);

export const refusedHandshake: Exemption = (outcome, call) =>
  outcome.scenario.client === 'node-redis' &&
  outcome.facts
    .answered(/^(SELECT|P?SUBSCRIBE)$/, transientRefusal)
    .some(({ readAt }) => readAt === call.answer?.step);

export const blockedConnection: Exemption = ({ scenario, facts }, { sentAt, answer }) =>
  scenario.client !== 'stream' &&
  facts.attempts.some(
    ({ name, step, reply, link }) =>
      /^(WAIT|BLMOVE)$/.test(name) &&
      link.interruptions.length === 0 &&
      step <= (answer?.step ?? 0) &&
      (reply?.step ?? Infinity) > (sentAt?.step ?? 0),
  );

export const interruptedHandshake: Exemption = (outcome, call) => {
  const { command, sentAt, answer } = call;
  if (outcome.scenario.client !== 'ioredis' || !errorOf(answer?.reply)?.endsWith('Connection is closed.'))
    return false;
  const isBeforeReady = (step: number, link?: Attempt['link']): boolean => {
    const check = outcome.facts.attempts.findLast(
      (one) => one.args.join() === 'info' && one.step <= step && (!link || one.link === link),
    );
    return (
      check !== undefined && ((check.readAt ?? Infinity) > step || /loading:1/.test(check.reply?.text ?? ''))
    );
  };
  const attempts = outcome.attemptsOf(call);
  if (attempts.length > 0) return attempts.some(({ step, link }) => isBeforeReady(step, link));
  // These bypass the library's queue, and may end with the stream before they reach a server.
  return /^(AUTH|HELLO|SELECT|CLIENT)$/.test(command.name) && isBeforeReady(sentAt?.step ?? 0);
};

export const handshakeTimeout: Exemption = ({ scenario, facts }, { answer }) =>
  scenario.client === 'ioredis' &&
  answer !== undefined &&
  errorOf(answer.reply)?.endsWith('Command timed out') === true &&
  facts.attempts.some(
    ({ args, now, readAt = Infinity }) =>
      /^(hello|info|client SETINFO)/.test(args.join(' ')) &&
      readAt >= answer.step &&
      Math.abs(answer.now - now - (scenario.options.timeoutMs ?? Infinity)) < 2,
  );
