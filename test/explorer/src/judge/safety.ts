// Nothing runs twice or in the wrong place, and nothing is skipped.

import { endsConnection } from '../programs/compile.ts';
import { errorOf, isList } from '../resp.ts';
import { members } from '../servers/fixtures.ts';
import { hidden, pageOf, type Call } from '../transcript.ts';
import { interruptedRefusal } from './exemptions/failures.ts';
import { keptAfterTimeout } from './exemptions/results.ts';
import { blame, dataOf, ownErrorOf, type Rule } from './outcome.ts';

const writesRunOnce: Rule = (outcome) => {
  // A command runs by itself if the application had already seen its MULTI fail.
  const executedBy = (call: Call): Call => {
    const multi = outcome.transactionOf(call)[0]?.answer;
    const isAlone = multi && ownErrorOf(multi.reply) && multi.step <= (call.sentAt?.step ?? 0);
    return isAlone ? call : (outcome.endOfTransaction(call) ?? call);
  };
  const maxRuns = (call: Call): number =>
    outcome.mayBeResent(call) ? 1 + outcome.interruptedAttempts(executedBy(call)).length : 1;
  const repeated = outcome.calls.find(
    (call) => outcome.timesRun(call) > 1 && outcome.timesRun(call) > maxRuns(call),
  );
  return blame(repeated, (name) => `${name} ran too often`);
};

const writesGoToMasters: Rule = ({ world }) =>
  world.nodes.some(({ isReplica, log }) => isReplica && log.length > 0)
    ? { rule: 'a write was sent to a replica' }
    : undefined;

const errorsAreHonest: Rule = (outcome) =>
  blame(
    outcome.calls.find(
      (call) => ownErrorOf(call.answer?.reply) && !outcome.isInDoubt(call) && outcome.timesRun(call) > 0,
    ),
    () => 'a write ran, but its error is not IN_DOUBT',
  );

const doubtsAreReal: Rule = (outcome) => {
  const isNeedless = (call: Call): boolean =>
    /^IN_DOUBT switchmaster: (?!The pipeline).* took effect is unknown/.test(
      errorOf(call.answer?.reply) ?? '',
    ) && [call, ...outcome.transactionOf(call)].every((one) => outcome.attemptsOf(one).length === 0);
  return blame(
    outcome.calls.find((call) => isNeedless(call) && !interruptedRefusal(outcome, call)),
    (name) => `${name} was never sent, but its error is IN_DOUBT`,
  );
};

/** ioredis' own error for a timeout says that a write has not run, and `IN_DOUBT` that it can. */
const timeoutsAreHonest: Rule = (outcome) => {
  for (const call of outcome.calls) {
    const { command } = call;
    // A library reports the timeout of a whole transaction only for its EXEC.
    const { answer } = (call.answer?.reply === hidden && outcome.endOfTransaction(call)) || call;
    const error = errorOf(answer?.reply) ?? '';
    if (!answer || command.tag === undefined || !error.endsWith('Command timed out')) continue;
    const isPlain = error.includes('Error: ');
    if (!isPlain && (keptAfterTimeout(outcome, call) || interruptedRefusal(outcome, call))) continue;
    const [first] = outcome.attemptsOf(call);
    if (first && first.step > answer.step) return blame(call, (name) => `${name} was sent after its timeout`);
    if (
      outcome.transactionOf(call).length > 0 &&
      outcome.endOfTransaction(call)?.answer?.reply !== answer.reply
    )
      continue;
    if (isPlain && command.name !== 'PUBLISH' && outcome.timesRun(call) > 0)
      return blame(call, (name) => `${name} ran, but its timeout is not IN_DOUBT`);
    if (
      !isPlain &&
      [call, ...outcome.transactionOf(call)].every((one) => outcome.attemptsOf(one).length === 0)
    )
      return blame(call, (name) => `${name} was never sent, but its timeout is IN_DOUBT`);
  }
  return undefined;
};

const readsKeepTheirPlace: Rule = (outcome) => {
  const { calls } = outcome;
  const seesLater = ({ result }: Call, at: number): boolean => {
    const reply = result?.reply;
    if (!isList(reply)) return false;
    // The first attempt of a resent write comes before the second attempt of the read.
    return calls
      .slice(at + 1)
      .some(
        (later) =>
          later.command.tag !== undefined && reply.includes(later.command.tag) && !outcome.mayBeResent(later),
      );
  };
  return blame(calls.find(seesLater), () => 'a read saw a later write');
};

/** The proxy's clients assume that an open connection has lost nothing. */
const closesAfterLoss: Rule = ({ scenario, transcript, calls, lost, ran }) => {
  if (scenario.options.inFlight !== 'close' || transcript.closed || endsConnection(scenario.program))
    return undefined;
  const isLost = ({ command, result }: Call): boolean =>
    typeof result?.reply === 'number' &&
    command.name !== 'PUBLISH' &&
    lost.includes(command.tag ?? '') &&
    !ran.includes(command.tag ?? '');
  return blame(calls.find(isLost), () => 'the stream stayed open after a write was lost');
};

const itemsAreAccountedFor: Rule = ({ scenario, calls, facts, world, mayHaveResent }) => {
  if (!scenario.faults.includes('item') || facts.lostEntries.length > 0) return undefined;
  const replies = calls
    .filter(({ command }) => command.line.startsWith('BLMOVE empty'))
    .map(({ result }) => result?.reply);
  const taken = dataOf(world).filter((line) => line.includes('empty got')).length;
  if (replies.filter((reply) => reply === 'fed').length > taken)
    return { rule: 'an item was returned but not taken' };
  const isEmptyHanded = replies.every((reply) => reply === false || reply === null);
  return isEmptyHanded && taken > 0 && !mayHaveResent
    ? { rule: 'an item was taken but not returned' }
    : undefined;
};

const scansAreComplete: Rule = ({ calls }) => {
  const seenBy = (call: Call | undefined): string[] =>
    call ? [...seenBy(call.previousPage), ...(pageOf(call)?.members ?? [])] : [];
  const skips = (call: Call): boolean =>
    pageOf(call)?.cursor === '0' && new Set(seenBy(call)).size < members.length;
  return blame(calls.find(skips), () => 'a scan skipped members');
};

const messagesArriveOnce: Rule = ({ transcript: { messages } }) => {
  const detail = messages.find((message, at) => !/ t\d+$/.test(message) && messages.indexOf(message) < at);
  return detail === undefined ? undefined : { rule: 'a message arrived twice', detail };
};

export const safetyRules: readonly Rule[] = [
  writesRunOnce,
  writesGoToMasters,
  errorsAreHonest,
  doubtsAreReal,
  timeoutsAreHonest,
  readsKeepTheirPlace,
  closesAfterLoss,
  itemsAreAccountedFor,
  scansAreComplete,
  messagesArriveOnce,
];
