import { isDeepStrictEqual } from 'node:util';
import { endsConnection } from '../programs/compile.ts';
import { errorOf } from '../resp.ts';
import type { Transcript } from '../transcript.ts';
import { availabilityRules } from './availability.ts';
import { durabilityRules } from './durability.ts';
import { refusedResubscribe } from './exemptions/results.ts';
import { explanations, type Step } from './explanations.ts';
import { dataOf, type Outcome, type Verdict } from './outcome.ts';
import type { Expectation, Reference } from './reference.ts';
import { safetyRules } from './safety.ts';
import { Shapes } from './shapes.ts';

const rules = [...availabilityRules, ...safetyRules, ...durabilityRules];

/** Returns what is wrong with an outcome, if anything. */
export async function judge(outcome: Outcome, reference: Reference): Promise<Verdict | undefined> {
  for (const rule of rules) {
    const verdict = rule(outcome);
    if (verdict) return verdict;
  }
  return await compareWithReference(outcome, reference);
}

/** Looks for one explanation of all replies, data and subscriptions. Without one, reports how the closest differs. */
async function compareWithReference(outcome: Outcome, reference: Reference): Promise<Verdict | undefined> {
  const shapes = new Shapes(outcome);
  let closest: Verdict[] | undefined;
  for (const steps of explanations(outcome)) {
    const expected = await reference.run(steps.map(({ command }) => command));
    const differences = [
      ...dataDifferences(outcome, expected, shapes),
      ...replyDifferences(outcome, steps, expected, shapes),
      ...subscriptionDifferences(outcome, expected),
    ];
    if (differences.length === 0) return undefined;
    if (!closest || differences.length < closest.length) closest = differences;
  }
  return closest?.[0];
}

function dataDifferences({ world }: Outcome, expected: Expectation, shapes: Shapes): Verdict[] {
  const data = dataOf(world);
  return shapes.ofData(data) === shapes.ofData(expected.data)
    ? []
    : [difference('wrong data', data, expected.data)];
}

function replyDifferences(
  outcome: Outcome,
  steps: readonly Step[],
  expected: Expectation,
  shapes: Shapes,
): Verdict[] {
  const { calls } = expected.transcript;
  return steps.flatMap(({ call, command }, at) => {
    const right = calls[at];
    if (!call || isDeepStrictEqual(call.answer?.reply, right?.answer?.reply)) return [];
    if (right && shapes.ofReply(outcome.calls, call) === shapes.ofReply(calls, right)) return [];
    const code = errorOf(call.answer?.reply)?.split(' ')[0];
    const rule = code ? `${code} reached the client` : `wrong reply to ${command.name}`;
    return [difference(rule, call.answer?.reply, right?.answer?.reply)];
  });
}

function subscriptionDifferences(outcome: Outcome, expected: Expectation): Verdict[] {
  const { scenario, transcript } = outcome;
  if (transcript.closed || endsConnection(scenario.program) || scenario.options.shutdown) return [];
  const [actual, right] = [probesOf(transcript), probesOf(expected.transcript)];
  if (refusedResubscribe(outcome) && actual.every((probe) => right.includes(probe))) return [];
  return actual.join() === right.join() ? [] : [difference('wrong subscriptions', actual, right)];
}

function probesOf({ messages }: Transcript): string[] {
  return messages.filter((message) => message.endsWith(' probe')).sort();
}

function difference(rule: string, actual: unknown, right: unknown): Verdict {
  return { rule, detail: `${JSON.stringify(actual)} instead of ${JSON.stringify(right)}` };
}
