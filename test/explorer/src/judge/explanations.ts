import { commandOf, type Command } from '../programs/compile.ts';
import { errorOf, isList } from '../resp.ts';
import { hidden, type Call } from '../transcript.ts';
import { refusedReadyCheck } from './exemptions/failures.ts';
import {
  errorInResentExec,
  overtakenAuth,
  overtakenResend,
  overtakenWatch,
  selectInHandshake,
  undonePromotion,
} from './exemptions/results.ts';
import { ownErrorOf, serverErrorOf, type Outcome } from './outcome.ts';

/** A command for the reference server. If there is a `call`, the two replies must be alike. */
export interface Step {
  readonly command: Command;
  readonly call?: Call;
}

type Choice = readonly Step[];

/** Has no effect, except that it aborts an open transaction. */
const invalid: Step = { command: commandOf('GET') };
const discard: Step = { command: commandOf('DISCARD') };
/** Can be queued, and fails when it runs. */
const failing: Step = { command: commandOf('LSET none 0 x') };

const blockingTimeoutMs = 1000;

/** Yields each sequence of commands that a single server may have run, given the errors that the client got. */
export function explanations(outcome: Outcome): Iterable<Step[]> {
  const { client, options } = outcome.scenario;
  const handshake = client !== 'stream' && options.resp3 ? [{ command: commandOf('HELLO 3') }] : [];
  return product([[handshake], ...outcome.calls.map((call) => choicesFor(outcome, call))]);
}

function* product(choices: readonly (readonly Choice[])[]): Iterable<Step[]> {
  const count = choices.reduce((total, { length }) => total * length, 1);
  for (let number = 0; number < count; number++) {
    const steps: Step[] = [];
    let rest = number;
    for (const options of choices) {
      steps.push(...(options[rest % options.length] ?? []));
      rest = Math.floor(rest / options.length);
    }
    yield steps;
  }
}

function choicesFor(outcome: Outcome, call: Call): Choice[] {
  const { command, answer } = call;
  const unseen = [{ command }];
  const skipped = [command.name === 'EXEC' ? discard : invalid];
  // Many repeated commands can be in doubt at once, so the data decides which have run.
  if (command.isRepeated && (!answer || errorOf(answer.reply)))
    return [outcome.timesRun(call) > 0 ? unseen : []];
  if (!answer)
    return !hasEffect(command) ? [unseen] : isUnsent(outcome, call) ? [skipped] : [unseen, skipped];
  if (ownErrorOf(answer.reply)) return choicesAfterError(outcome, call, unseen, skipped);
  const isRetried = errorOf(call.result?.reply) && (outcome.mayBeResent(call) || outcome.isInDoubt(call));
  const firstAttempt =
    isRetried || undonePromotion(outcome, call) || selectInHandshake(outcome, call) ? [unseen] : [];
  // The transaction has ended with its connection.
  const discarded = command.name === 'DISCARD' && refusedReadyCheck(outcome, call) ? [unseen] : [];
  if (outcome.isRefusal(serverErrorOf(call.result?.reply) ?? ''))
    return [answer === call.result ? skipped : [failing], ...firstAttempt, ...discarded];
  if (answer.reply === hidden) return [unseen];
  const seen = [{ command, call }];
  if (overtakenWatch(outcome, call) || overtakenResend(outcome, call)) return [seen, []];
  if (errorInResentExec(outcome, call) || overtakenAuth(outcome, call)) return [seen, unseen];
  return mayBeCancelled(outcome, call) ? [seen, skipped, ...firstAttempt] : [seen];
}

function choicesAfterError(outcome: Outcome, call: Call, unseen: Choice, skipped: Choice): Choice[] {
  const { name } = call.command;
  if (name === 'DISCARD') return [unseen];
  const later = outcome.calls.slice(outcome.calls.indexOf(call));
  // A failed SELECT may have applied to the later writes on its connection.
  if (name === 'SELECT' && later.some((one) => outcome.isInDoubt(one))) return [unseen, skipped];
  if (name !== 'MULTI')
    return outcome.isInDoubt(call) ? [unseen, skipped, ...withLostSelect(outcome, call)] : [skipped];
  // The commands that were sent before the client saw the error belong to the transaction, and must not run alone.
  const next = later[1];
  const isFollowed = (next?.sentAt?.step ?? Infinity) < (call.answer?.step ?? 0);
  return [...(outcome.isInDoubt(call) ? [unseen] : []), [...unseen, invalid], ...(isFollowed ? [] : [[]])];
}

/** A failed `SELECT` has applied only to the command, or only from the next connection on. */
function withLostSelect({ calls }: Outcome, call: Call): Choice[] {
  const selects = calls.slice(0, calls.indexOf(call)).filter(({ command }) => command.name === 'SELECT');
  const failed = selects.findLast(({ answer }) => ownErrorOf(answer?.reply))?.command;
  if (!failed) return [];
  const confirmed =
    selects.findLast(({ answer }) => answer?.reply === 'OK')?.command ?? commandOf('SELECT 0');
  return [confirmed, failed].map((next) => [{ command: call.command }, { command: next }]);
}

function hasEffect({ name, tag }: Command): boolean {
  return tag !== undefined || /BLMOVE|EXEC|SELECT|AUTH/.test(name);
}

/** Whether the closed stream claims that the command has not run. */
function isUnsent(outcome: Outcome, call: Call): boolean {
  const { calls, transcript } = outcome;
  return (
    calls.indexOf(call) >= calls.length - (transcript.closed?.unsent ?? 0) && !outcome.endOfTransaction(call)
  );
}

/** Whether the reply is one of the documented ways to say that a command was not run. */
function mayBeCancelled(outcome: Outcome, call: Call): boolean {
  const { sentAt, answer } = call;
  const { name } = call.command;
  if (!answer || isList(answer.reply)) return false;
  const { facts } = outcome;
  if (name === 'WAIT') return answer.reply === 0 && facts.losses.some((step) => step <= answer.step);
  if (name === 'BLMOVE') return !answer.reply && answer.now - (sentAt?.now ?? 0) > blockingTimeoutMs;
  if (name !== 'EXEC') return false;
  // A server may have refused a queued command whose reply the application did not see.
  if (errorOf(answer.reply)) return outcome.wasRefused(call);
  const hasReconnected = facts.disturbedAt <= answer.step || outcome.hadTimeout(answer.step);
  return hasReconnected && outcome.before(call).some(({ command }) => command.name === 'WATCH');
}
