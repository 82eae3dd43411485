// Nothing hangs, and nothing fails or closes without a reason.

import { endsConnection } from '../programs/compile.ts';
import { errorOf, isList } from '../resp.ts';
import type { Call, Moment } from '../transcript.ts';
import { transientRefusal } from '../world/facts.ts';
import { blame, ownErrorOf, serverErrorOf, type Outcome, type Rule } from './outcome.ts';

const nothingIsThrown: Rule = ({ transcript: { complaints } }) => {
  const [detail] = complaints;
  return detail === undefined ? undefined : { rule: detail.replace(/(: [^\n]{0,30})[^]*/, '$1'), detail };
};

const nothingHangs: Rule = ({ isComplete, calls }) => {
  if (isComplete) return undefined;
  const waiting = calls.find(({ answer }) => !answer);
  return blame(waiting, (name) => `no reply to ${name}`) ?? { rule: 'the client never became ready' };
};

const closesForAReason: Rule = (outcome) => {
  const { closed } = outcome.transcript;
  return closed && !mayClose(outcome, closed) ? { rule: 'the stream closed' } : undefined;
};

function mayClose(outcome: Outcome, closed: Moment): boolean {
  const { scenario, facts, world } = outcome;
  const { inFlight, reconnect } = scenario.options;
  if (endsConnection(scenario.program)) return true;
  const isDisturbed = facts.disturbedAt <= closed.step;
  if (inFlight === 'close') return isDisturbed || outcome.hasTimedOut(closed);
  // A server that refuses to restore the session ends it.
  if (facts.refusals.size > 0 && (isDisturbed || outcome.hasTimedOut(closed))) return true;
  // A demotion closes the connections that are blocked.
  return !reconnect && (facts.losses.length > 0 || world.nodes.some(({ state }) => state === 'demoted'));
}

const failsForAReason: Rule = (outcome) =>
  blame(
    outcome.calls.find((call) => ownErrorOf(call.answer?.reply) !== undefined && !mayFail(outcome, call)),
    (name) => `${name} failed without a reason`,
  );

function mayFail(outcome: Outcome, call: Call): boolean {
  const { scenario, facts } = outcome;
  const { answer, command, isProbe } = call;
  if (!answer || mayBeUnconfirmed(outcome)) return true;
  if (isProbe) return false;
  if (outcome.hasTimedOut(answer) || facts.losses.some((step) => step <= answer.step)) return true;
  const failsAsGroup = scenario.client === 'node-redis' && scenario.options.pipelines === true;
  if (failsAsGroup && transientRefusal.test(errorOf(answer.reply) ?? '')) return true;
  // ioredis closes a connection whose ready check is refused, and then rejects a queued EXEC.
  if (facts.refusals.has('BUSY') && errorOf(answer.reply)?.endsWith('aborted due to connection close'))
    return true;
  if (facts.disturbedAt > answer.step) return false;
  // A planned failover may fail only those writes that were sent to the former master.
  if (command.tag === undefined || failsAsGroup || outcome.isInTransaction(call)) return true;
  return facts.firstDeliveries.get(command.tag)?.node.wasReplaced === true;
}

/** `durable` cannot confirm a write if `WAIT` fails, or if the write runs at once because its `MULTI` was refused. */
function mayBeUnconfirmed({ scenario, facts, calls }: Outcome): boolean {
  const isRefusedMulti = ({ command, answer }: Call): boolean =>
    command.name === 'MULTI' && serverErrorOf(answer?.reply)?.startsWith('NOPERM') === true;
  return (
    scenario.options.durable === true &&
    (facts.hasFailedWait || facts.refusals.size > 0 || calls.some(isRefusedMulti))
  );
}

/** An open transaction may be restored during a hold, because its commands are only queued. */
const holdsTraffic: Rule = (outcome) =>
  blame(
    outcome.calls.find(
      (call) =>
        outcome.facts.sentDuringHold.includes(call.command.tag ?? '') && !outcome.isInTransaction(call),
    ),
    (name) => `${name} was sent during a hold`,
  );

/** What a former master or a replica refuses goes to the master, and so does what a new master cannot accept yet. */
const hidesRefusals: Rule = ({ scenario, calls, facts }) => {
  // Such a stream cannot move, so it passes the errors on until it closes.
  if (scenario.options.inFlight === 'close' && scenario.program.includes('TRACKING')) return undefined;
  for (const call of calls) {
    const { reply = null, lackedReplicas } = call.answer ?? {};
    for (const error of isList(reply) ? reply.map(serverErrorOf) : [serverErrorOf(reply)]) {
      if (error === undefined) continue;
      const former = /\b(READONLY|UNBLOCKED|WAIT cannot)\b/.exec(error)?.[1];
      // The documented limit: inside the reply to EXEC, the error of a script is passed on.
      if (former && !isList(reply))
        return blame(call, () => `${former} from a former master reached the client`);
      const code = transientRefusal.exec(error)?.[1];
      if (code && !facts.refusals.has(code))
        return blame(call, () => `${code} from a replica reached the client`);
      if (code === 'NOREPLICAS' && lackedReplicas && !isList(reply) && !precedesPossibleWrite(calls, call))
        return blame(call, () => 'NOREPLICAS from a new master reached the client');
    }
  }
  return undefined;
};

/** A script or transaction that ran behind `call` may have written, so a resend would change their order. */
function precedesPossibleWrite(calls: readonly Call[], call: Call): boolean {
  const hasRun = ({ command, sentAt, result }: Call): boolean =>
    /^(?:EVAL|FCALL|EXEC)/.test(command.name) &&
    (sentAt?.step ?? Infinity) < (call.answer?.step ?? 0) &&
    !transientRefusal.test(errorOf(result?.reply) ?? '');
  return calls.slice(calls.indexOf(call) + 1).some(hasRun);
}

export const availabilityRules: readonly Rule[] = [
  nothingIsThrown,
  nothingHangs,
  closesForAReason,
  failsForAReason,
  holdsTraffic,
  hidesRefusals,
];
