// Nothing hangs, and nothing fails or closes without a reason.

import { isClosedByShutdown } from '../programs/compile.ts';
import { isList } from '../resp.ts';
import { recoveryMs } from '../traffic.ts';
import type { Call, Moment } from '../transcript.ts';
import { transientRefusal, type Attempt } from '../world/facts.ts';
import * as exempt from './exemptions/failures.ts';
import { blame, hasSideEffect, ownErrorOf, serverErrorOf, type Outcome, type Rule } from './outcome.ts';

/** How often a command may be written without any time passing. */
const maxAttemptsAtOnce = 6;

const nothingIsThrown: Rule = ({ transcript: { complaints } }) => {
  const [detail] = complaints;
  return detail === undefined ? undefined : { rule: detail.replace(/(: [^\n]{0,50})[^]*/, '$1'), detail };
};

const errorsAreKnown: Rule = ({ calls }) =>
  blame(
    calls.find(({ answer }) => JSON.stringify(answer?.reply ?? null).includes('"UNKNOWN ')),
    () => 'a command got an unknown error',
  );

const resendsAreLimited: Rule = (outcome) => {
  const { calls, facts } = outcome;
  if (facts.isResendingForever) return { rule: 'a command was resent without a limit' };
  const oversized = calls.filter((call) => exempt.oversizedReply(outcome, call));
  const isHasty = ({ now }: Attempt, at: number, all: readonly Attempt[]): boolean =>
    now - (all[at - maxAttemptsAtOnce * oversized.length]?.now ?? -Infinity) < 1;
  return blame(
    oversized.find((call) => outcome.attemptsOf(call).some(isHasty)),
    (name) => `${name} was resent without a pause`,
  );
};

const nothingHangs: Rule = ({ isComplete, calls, transcript }) => {
  if (isComplete) return undefined;
  const waiting = calls.find(({ answer }) => !answer);
  const rule = transcript.pending > 0 ? 'the client never finished closing' : 'the client never became ready';
  return blame(waiting, (name) => `no reply to ${name}`) ?? { rule };
};

const shutdownIsComplete: Rule = ({ scenario, facts, isConnected, closingSince }) => {
  const { shutdown } = scenario.options;
  if (isClosedByShutdown(scenario.options) && isConnected)
    return { rule: 'a closed client kept a connection' };
  // node-redis refuses `destroy()` once it is closing.
  if (scenario.client === 'node-redis' && closingSince && closingSince.step <= facts.shutdownAt)
    return undefined;
  // ioredis' `disconnect()` only half-closes its socket.
  const isLate = ({ step }: Attempt): boolean => step > facts.shutdownAt;
  return shutdown?.kind === 'destroy' && scenario.client !== 'ioredis' && facts.attempts.some(isLate)
    ? { rule: 'a destroyed client sent a command' }
    : undefined;
};

const closesForAReason: Rule = (outcome) => {
  const { closed } = outcome.transcript;
  return closed && !mayClose(outcome, closed) ? { rule: 'the stream closed without a reason' } : undefined;
};

function mayClose(outcome: Outcome, closed: Moment): boolean {
  const { scenario, facts, calls, closingSince } = outcome;
  const { inFlight, reconnect } = scenario.options;
  const mayStayUnanswered = (call: Call): boolean =>
    call.answer !== undefined || exempt.closingClient(outcome, call) || exempt.blockedAtEnd(outcome, call);
  if (closingSince && closingSince.step <= closed.step && calls.every(mayStayUnanswered)) return true;
  if (outcome.wasDestroyed(closed.step) || exempt.closedResolver(outcome, closed.step)) return true;
  if (!reconnect && outcome.wasInterrupted('lost', closed.step)) return true;
  if (inFlight !== 'close') return false;
  if (outcome.hasTimedOut(closed)) return true;
  const hasWritten = calls.some((call) => hasSideEffect(call) && outcome.attemptsOf(call).length > 0);
  if (hasWritten && facts.lossyMoves.some((step) => step <= closed.step)) return true;
  const last = calls.at(-1);
  if (last && exempt.immovableStream(outcome, last)) return facts.disturbedAt <= closed.step;
  const isInDoubt = (call: Call): boolean =>
    (!call.answer || outcome.isInDoubt(call)) && outcome.mayBeInDoubt(call);
  return calls.some((call) => hasSideEffect(call) && isInDoubt(call));
}

const failsForAReason: Rule = (outcome) => {
  const failed = outcome.calls.filter((call) => ownErrorOf(call.answer?.reply) !== undefined);
  const call = failed.find((member) => !outcome.batchOf(member).some((one) => mayFail(outcome, one)));
  if (!call || !outcome.wasInFlight(call)) return blame(call, (name) => `${name} failed without a reason`);
  return blame(
    call,
    (name) => `${name} was rejected instead of being ${outcome.mayBeInDoubt(call) ? 'resent' : 'answered'}`,
  );
};

const mayFailAnywhere = [
  exempt.unconfirmedWrite,
  exempt.refusedWithoutReplica,
  exempt.interruptedRefusal,
  exempt.uncoveredWait,
  exempt.refusedMulti,
  exempt.retryLimit,
  exempt.sharedResendLimit,
  exempt.handshakeTimeout,
  exempt.interruptedHandshake,
  exempt.closingClient,
  exempt.cancelledAtEnd,
  exempt.interruptedTransaction,
  exempt.failedPipeline,
];
const mayFailInsteadOfResend = [
  exempt.oversizedReply,
  exempt.watchedTransaction,
  exempt.durableReply,
  exempt.refusedResend,
  exempt.abortedPipeline,
  exempt.readBeforeWrite,
  exempt.readAfterLoss,
];

function mayFail(outcome: Outcome, call: Call): boolean {
  const { scenario, facts } = outcome;
  const { answer, sentAt } = call;
  if (!answer || !sentAt) return false;
  const applies = (exemption: exempt.Exemption): boolean => exemption(outcome, call);
  if (outcome.wasDestroyed(answer.step) || exempt.closedResolver(outcome, answer.step)) return true;
  if (mayFailAnywhere.some(applies)) return true;
  if (outcome.hasTimedOut(answer))
    return (
      sentAt.now < facts.faultsEndedAt + recoveryMs ||
      [exempt.blockedConnection, exempt.oversizedReply].some(applies)
    );
  // A transaction fails as a whole.
  const earlier = outcome.transactionOf(call).filter((one) => outcome.before(call).includes(one));
  if (earlier.some((one) => ownErrorOf(one.answer?.reply))) return true;
  if (!outcome.mayBeInDoubt(call)) return false;
  const isWrite = [call, ...outcome.transactionOf(call)].some(hasSideEffect);
  return (isWrite && scenario.options.inFlight !== 'resend') || mayFailInsteadOfResend.some(applies);
}

/** An open transaction may be restored during a hold, because its commands are only queued. */
const holdsTraffic: Rule = (outcome) =>
  blame(
    outcome.calls.find(
      (call) =>
        call.command.tag !== undefined &&
        outcome.attemptsOf(call).some(({ wasHeld }) => wasHeld) &&
        !outcome.isInTransaction(call),
    ),
    (name) => `${name} was sent during a hold`,
  );

/** What a former master or a replica refuses goes to the master, and so does what a new master cannot accept yet. */
const hidesRefusals: Rule = (outcome) => {
  for (const call of outcome.calls) {
    const { reply = null } = call.answer ?? {};
    for (const error of isList(reply) ? reply.map(serverErrorOf) : [serverErrorOf(reply)]) {
      const refusal = error === undefined ? undefined : refusalToHide(outcome, call, error);
      if (refusal) return blame(call, () => `${refusal} reached the client`);
    }
  }
  return undefined;
};

function refusalToHide(outcome: Outcome, call: Call, error: string): string | undefined {
  if (/replicas confirm writes/.test(error))
    return exempt.refusedWithoutReplica(outcome, call) ? undefined : 'NOREPLICAS in spite of a replica';
  const code = transientRefusal.exec(error)?.[1];
  if (code && !outcome.facts.refusals.has(code)) return `${code} from a replica`;
  const isFromHandshake = exempt.refusedReadyCheck(outcome, call) || exempt.refusedHandshake(outcome, call);
  if (code && !outcome.wasRefused(call) && !isFromHandshake) return `${code} for another command`;
  if (exempt.immovableStream(outcome, call) || exempt.refusalInsideExec(outcome, call)) return undefined;
  const former = /\b(READONLY|UNBLOCKED|WAIT cannot)\b/.exec(error)?.[1];
  if (former) return `${former} from a former master`;
  return code === 'NOREPLICAS' && call.answer?.lackedReplicas && !exempt.refusalBeforeWrite(outcome, call)
    ? 'NOREPLICAS from a new master'
    : undefined;
}

export const availabilityRules: readonly Rule[] = [
  nothingIsThrown,
  errorsAreKnown,
  resendsAreLimited,
  nothingHangs,
  shutdownIsComplete,
  closesForAReason,
  failsForAReason,
  holdsTraffic,
  hidesRefusals,
];
