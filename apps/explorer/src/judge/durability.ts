// `durable` and WAIT confirm only what a replica has.

import { errorOf, type Value } from '../resp.ts';
import type { Call } from '../transcript.ts';
import { tagsIn, transientRefusal } from '../world/facts.ts';
import { refusedResend } from './exemptions.ts';
import { blame, ownErrorOf, type Outcome, type Rule } from './outcome.ts';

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

const waitCountsReplicas: Rule = (outcome) => {
  for (const [at, wait] of outcome.calls.entries()) {
    const { reply, step = 0 } = wait.answer ?? {};
    if (wait.command.name !== 'WAIT' || typeof reply !== 'number' || reply === 0) continue;
    const earlier = outcome.calls.slice(0, at);
    const missing = earlier.find(
      (write, index) =>
        isAcknowledged(write) &&
        !isConfirmed(outcome, write, step) &&
        !isBeyondLimit(outcome, write, earlier.slice(index + 1), wait),
    );
    if (missing) return blame(missing, (name) => `WAIT confirmed ${name} that no replica has`);
  }
  return undefined;
};

/** The documented limit: after a loss, a WAIT covers the earlier writes only until the client writes or waits again. */
function isBeyondLimit(outcome: Outcome, write: Call, between: readonly Call[], wait: Call): boolean {
  const { facts } = outcome;
  const waitSentAt = wait.sentAt?.step ?? 0;
  // A library may keep a command in its own queue until it has reconnected.
  const writtenAt = (call: Call): number => outcome.attemptsOf(call)[0]?.step ?? call.sentAt?.step ?? 0;
  const isLater = (call: Call, loss: number): boolean =>
    call.command.name === 'WAIT' || writtenAt(call) > loss;
  const endsCover = (call: Call, loss: number): boolean =>
    /WAIT|RPUSH|SADD|EVAL|FCALL|BLMOVE|EXEC|LSET|NOPE/.test(call.command.name) &&
    (call.answer?.step ?? 0) > loss &&
    (isLater(call, loss) || isFromServer(call.answer?.reply) || mayBeRefusedResend(outcome, call));
  return (
    (write.result?.step ?? 0) < waitSentAt &&
    facts.losses.some((loss) => loss < waitSentAt && between.some((call) => endsCover(call, loss)))
  );
}

/** A library reports the refusal of its resend as `IN_DOUBT`. */
function mayBeRefusedResend(outcome: Outcome, call: Call): boolean {
  return outcome.scenario.client !== 'stream' && outcome.mayBeResent(call) && refusedResend(outcome, call);
}

/** A pipeline of node-redis wraps a server's refusal in an error of its own. */
function isFromServer(reply: Value | undefined): boolean {
  return !ownErrorOf(reply) || transientRefusal.test(errorOf(reply) ?? '');
}

export const durabilityRules: readonly Rule[] = [durableWritesAreReplicated, waitCountsReplicas];
